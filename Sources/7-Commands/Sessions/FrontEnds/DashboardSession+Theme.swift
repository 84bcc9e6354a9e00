import CellUI
import CommandSupport
import Dashboard

// Switches themes.
extension DashboardSession {
  /// Switches to the next theme. After the last one, the theme follows the terminal again.
  func nextTheme() {
    let own = ThemeStore.userThemeNames
    let names = ThemeStore.bundledNames.filter { !own.contains($0) } + own
    // The automatic theme stands before the first one, so that T reaches every theme from it.
    let index =
      followsBackground
      ? names.firstIndex { $0 != theme.name } ?? 0
      : names.firstIndex(of: theme.name).map { $0 + 1 } ?? 0
    followsBackground = index == names.count
    let name = followsBackground ? ThemeStore.name(for: background) : names[index]
    let choice = followsBackground ? ThemeStore.automatic : name
    do throws(Failure) {
      let next = try ThemeStore.find(name)
      let note = followsBackground ? "it follows the terminal's background" : next.notes.first
      state.message = Message(.done, "theme \(choice)" + (note.map { "; \($0)" } ?? ""))
      show(next)
      if keepsProgress { try StateFolder.write(ThemeStore.stateFile, choice + "\n") }
    } catch {
      // Mark the theme that failed to load as the current one, but keep the old colors. The next
      // key press then selects the following theme instead of retrying this one.
      if theme.name != name { show(ThemeStore.Entry(name: name, path: nil, theme: theme.theme)) }
      state.message = Message(.error, error.message)
    }
  }

  /// Switches to the default light or dark theme, if the terminal reports its background too late
  /// for the first frame.
  func follow(isLight: Bool) {
    background = isLight ? .light : .dark
    let name = ThemeStore.name(for: background)
    guard followsBackground, name != theme.name, let other = try? ThemeStore.find(name) else {
      return
    }
    show(other)
  }

  private func show(_ next: ThemeStore.Entry) {
    theme = next
    terminal.setTheme(next.theme)
  }
}
