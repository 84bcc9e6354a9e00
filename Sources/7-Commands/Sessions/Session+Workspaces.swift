import CommandSupport
import Dashboard

// Moves among the open clusters and lessons, and closes one when there are too many.
extension Session {
  /// Keeps the shown workspace to go back to, before a new one is shown. Returns false, and asks the
  /// user, if that would close a cluster in which they acted and which can't be saved.
  func keepWorkspace() -> Bool {
    let victim = leftWorkspaces.surplusCluster(keeping: workspace)
    if let victim, victim.hasUserActed {
      do throws(Failure) {
        let outcome = keepsProgress ? try save(victim) : nil
        closingNote = Message(
          .note, "Closed \(victim.title) to make room" + (outcome.map { "; \($0)" } ?? "."))
      } catch {
        let entry = victim.entry(as: .other)
        if let runningCommand {
          state.overlays.append(.closing(entry, because: error.message, for: runningCommand))
        }
        say(.error, "Nothing was opened: \(victim.title) can't be saved.")
        return false
      }
    }
    leftWorkspaces.push(workspace)
    for closed in [victim, leftWorkspaces.surplusLesson].compactMap(\.self) { close(closed) }
    return true
  }

  /// Lets a cluster close unsaved, by forgetting that the user acted in it.
  func discardCluster(_ number: Int) {
    (leftWorkspaces.workspaces + [workspace]).first { $0.number == number }?.hasUserActed = false
  }

  /// Tells the user if opening one more cluster would close one in which they acted.
  func warnOfClosing() {
    guard let next = leftWorkspaces.surplusCluster(keeping: workspace), next.hasUserActed
    else { return }
    say(.note, "Opening one more cluster will close \(next.title).")
  }

  /// Keeps a workspace that is left for another open one. Only a finished lesson closes, and an
  /// example or a figure in which the user did nothing.
  func leave(_ left: Workspace) {
    let isKept =
      left.lesson == nil
      ? left.hasUserActed || !left.state.home.leadsBack : left.hasUnfinishedLesson
    guard isKept else { return close(left) }
    left.state.home.isExample = false
    leftWorkspaces.setAside(left)
    // Going back opens nothing, so it closes no cluster.
    if let surplus = leftWorkspaces.surplusLesson { close(surplus) }
  }

  /// A lesson resumes from the saved progress, so it is saved only for `--record`.
  private func close(_ closed: Workspace) {
    leftWorkspaces.take { $0 === closed }
    if closed.lesson != nil, recordingPath != nil { saveIfChanged(closed) }
  }

  /// Shows the workspace that was left last.
  ///
  /// - Parameter closesDialogs: Whether to close even the page from which this one was opened.
  func returnToCluster(closesDialogs: Bool = false) {
    let fallback = state.home.heading == nil ? nil : leftWorkspaces.firstCluster
    guard let previous = leftWorkspaces.previous ?? fallback else {
      let hasOthers = leftWorkspaces.workspaces.contains { $0.lesson == nil }
      say(
        .note,
        hasOthers
          ? "There is no way further back. Press O for the other open clusters."
          : "This is your first cluster. Press O to open another.")
      return
    }
    if closesDialogs || !state.home.leadsBack { previous.state.overlays = [] }
    let (left, lesson) = (workspace, workspace.hasUnfinishedLesson ? activeLesson?.id : nil)
    leftWorkspaces.take { $0 === previous }
    leave(left)
    show(previous)
    if let lesson { state.learn.lastLeft = lesson }
    if let id = left.lesson?.id { state.selectInMenu(lesson: id, among: menu.entries(progress)) }
    guard state.top == nil else { return }
    let isKept = leftWorkspaces.workspaces.contains { $0 === left }
    say(
      .done,
      lesson == nil
        ? "Returned to \(workspace.label) as you left it"
          + (isKept ? "; O lists \(left.label)" : "")
        : "Back at your cluster, as you left it. To resume the lesson, press t, then Enter.")
  }

  /// Shows another open cluster. Going back then leads to the one that is shown now.
  func switchToCluster(_ number: Int) {
    guard let next = leftWorkspaces.take(where: { $0.number == number }) else { return }
    if activeLesson == nil { leftWorkspaces.push(workspace) } else { leave(workspace) }
    (next.state.overlays, next.state.home.isExample) = ([], false)
    show(next)
    say(.done, "Returned to \(workspace.label) as you left it")
  }

  /// Gives a new workspace its number, and a name that no open cluster has.
  func number(_ opened: Workspace) {
    openedCount += 1
    opened.number = openedCount
    nameUniquely(opened)
  }

  func nameUniquely(_ opened: Workspace) {
    let taken = leftWorkspaces.workspaces.filter { $0.lesson == nil }.map(\.label)
    opened.clusterName.number = 1
    while taken.contains(opened.clusterName.text) { opened.clusterName.number += 1 }
  }

  /// Makes `next` the open workspace, and hands the user's profile over to it.
  func show(_ next: Workspace) {
    let profile = state.profile
    workspace = next
    (state.profile, state.message, state.line) = (profile, nil, nil)
    openClusters = leftWorkspaces.entries(with: next)
  }
}
