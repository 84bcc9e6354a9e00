import ClusterSim

// Opens and closes screens, and says what the stack shows. After `4 . o ?`, the stack is the
// clients' panel, the quorum's zoom, the message view, the orders and the help, and the top row is
// `Leaderless › Quorum › Messages › Orders › Keys`.
extension AppState {
  /// The parts of the top row.
  ///
  /// - Parameter trail: The top row of the stack from which this one was opened.
  public func location(in simulation: Simulation, after trail: [String]) -> [String] {
    var parts = home.heading.map { [$0] } ?? trail
    parts.append((home.name ?? ClusterName(simulation)).text)
    for entry in stack.dropFirst() {
      if let heading = entry.dialog?.heading { parts = [heading] }
      parts.append(entry.name(in: simulation))
    }
    return parts
  }

  /// Closes the entries from this index up. A message view that paused the run lets it continue.
  mutating func close(from index: Int) {
    if stack[index...].contains(where: { $0.messages?.resumesRun == true }) { isPaused = false }
    stack.removeSubrange(index...)
  }

  /// Closes the topmost entry, which must not be the bottom one.
  mutating func pop() { close(from: stack.count - 1) }

  /// Closes everything but the cluster's, the lesson's or the figure's own screen.
  public mutating func goHome() { close(from: 1) }

  /// Whether a page is open, possibly behind another one.
  public func isOpen(_ page: PageID) -> Bool {
    page == .dashboard || stack.contains { $0.dialog?.id ?? $0.messages?.id == page }
  }

  /// The index of the entry that fills the screen.
  var shownIndex: Int { stack.lastIndex { $0.isOpaque } ?? 0 }

  // MARK: Dialogs

  /// The dialog that receives key presses, if the topmost entry is one.
  public var top: Overlay? { stack[stack.count - 1].dialog }

  /// Whether a dialog dims or hides the panels. The list of improvements works beside them.
  public var dimsPanels: Bool { top != nil && !showsImprovements }

  /// The index from which all entries are dialogs.
  var firstDialogIndex: Int { stack.lastIndex { $0.dialog == nil }! + 1 }

  /// The dialogs at the top of the stack, with the topmost last.
  public var overlays: [Overlay] {
    get { stack[firstDialogIndex...].compactMap(\.dialog) }
    set { stack[firstDialogIndex...] = newValue.map { .dialog($0) }[...] }
  }

  /// The uppermost of `overlays` that is of a kind. Setting it neither opens nor closes a page.
  public subscript(page kind: Overlay.Kind) -> Overlay? {
    get { index(of: kind).flatMap { stack[$0].dialog } }
    set { if let newValue, let index = index(of: kind) { stack[index] = .dialog(newValue) } }
  }

  public func shows(_ kind: Overlay.Kind) -> Bool { index(of: kind) != nil }

  private func index(of kind: Overlay.Kind) -> Int? {
    top == nil ? nil : stack[firstDialogIndex...].lastIndex { $0.dialog?.kind == kind }
  }

  // MARK: Panels

  /// The open panel, which gets the keys. On the dashboard and in the message view it is the clients'
  /// panel, which has no keys of its own.
  public var focus: PanelID {
    get { shownPanel.panel }
    set { if newValue != focus { show(PanelScreen(panel: newValue)) } }
  }

  /// Whether the open panel is the only one on the screen. Setting it affects only the system diagram.
  public var isZoomed: Bool {
    get { shownPanel.isZoomed }
    set { if newValue != isZoomed { show(PanelScreen(panel: focus, isAlone: newValue)) } }
  }

  /// The open dial. Choosing one zooms in on its panel.
  public var dial: DialSelection {
    get {
      var dial = shownPanel.dial
      dial.panel = isZoomed ? focus : nil
      return dial
    }
    set {
      guard let panel = newValue.panel else { return }
      show(PanelScreen(panel: panel, dial: newValue))
    }
  }

  private var shownPanel: PanelScreen {
    if case .panel(let screen) = stack[shownIndex] { screen } else { PanelScreen(panel: .clients) }
  }

  /// Goes to a panel. It takes the place of another that the user went to, and of a message view
  /// with the dialogs that led to it.
  mutating func show(_ screen: PanelScreen) {
    closeMessages()
    if case .panel(let own) = stack[0], own.panel == screen.panel, own.isZoomed == screen.isZoomed {
      if shownIndex > 0 { stack.remove(at: shownIndex) }
      stack[0] = .panel(screen)
    } else if shownIndex > 0 {
      stack[shownIndex] = .panel(screen)
    } else {
      stack.insert(.panel(screen), at: firstDialogIndex)
    }
  }

  /// Goes back to the screen below the open panel. A figure's own zoom has none, so it gets the dashboard.
  mutating func closePanel() {
    if shownIndex > 0 { stack.remove(at: shownIndex) } else { focus = .clients }
  }

  // MARK: The message view

  /// The message view, if it is on the screen. Setting it neither opens nor closes one.
  public var messageView: MessageViewState? {
    get { stack[shownIndex].messages }
    set { if let newValue, messageView != nil { stack[shownIndex] = .messages(newValue) } }
  }

  /// Closes the message views that the user opened, and the dialogs that led to them.
  mutating func closeMessages() {
    guard let first = stack.dropFirst().firstIndex(where: { $0.messages != nil }) else { return }
    close(from: first)
    overlays = []
  }

  public var showsOrders: Bool { stack[shownIndex...].contains(.orders) }

  /// Closes the search of every order, and the failing order that it shows.
  public mutating func closeOrders() {
    if let index = stack.lastIndex(of: .orders) { close(from: index) }
  }
}
