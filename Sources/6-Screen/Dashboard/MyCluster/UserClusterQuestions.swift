import CellUI
import ClusterSim
import Formatting
import Products

/// The "My own cluster" dialog, which asks five questions and shows the cluster that the answers
/// describe.
struct UserClusterQuestions: Dialog {
  let page: UserClusterForm
  private var cluster: UserCluster { page.cluster }

  var title: String { "My own cluster" }
  var note: Phrase { .soft("no data leaves this computer") }
  var subtitle: String { "five questions, or a paste" }
  var isPage: Bool { true }

  var keys: [ScreenKey] {
    guard page.nameInput == nil else { return renaming }
    func send(_ name: String, _ label: String, _ command: AppCommand) -> ScreenKey {
      ScreenKey(name, label, refusal: page.preview.problem == nil ? nil : "") {
        $1.commands.append(command)
      }
    }
    var location: String?
    if case .location(let index) = page.field { location = cluster.locations[index].name }
    return [
      page.isLastQuestion
        ? send("Enter", breakLabel, .startMyClusterTrial)
        : ScreenKey("Enter", "next question") { $1.state.own.nextQuestion(1) },
      ScreenKey("← →", "change") { $1.state.own.change($0.step) },
      ScreenKey(
        "- +", "data center", location == nil ? .helpOnly : .normal,
        help: "Remove or add a data center."
      ) {
        if $0 == .character("+") {
          $1.state.own.addLocation()
        } else {
          $1.state.own.removeLocation()
        }
      },
      ScreenKey("r", "rename", refusal: location == nil ? "" : nil) {
        $1.state.own.nameInput = InputLine(location ?? "", limit: 24)
      },
      ScreenKey("Tab", "next field", also: [.backTab]) { $1.state.own.nextField($0.step) },
      send("b", "run tests", .startMyClusterTrial), send("s", "save", .saveMyCluster),
      send("o", "dashboard", .openMyCluster), .close("back"),
      ScreenKey("↑ ↓", "go to another row", .helpOnly) { $1.state.own.nextRow($0.step) },
      .typing("0-9", "type a number", accepts: \.isDigit) {
        $1.state.own.type($0.digit ?? 0)
      },
      .paste("Read the cluster from a pasted status table.") { $1.pasteIntoForm($0) },
    ]
  }

  private var renaming: [ScreenKey] {
    [
      ScreenKey("Enter", "rename") { _, reducer in
        if let problem = reducer.state.own.rename() { reducer.say(.error, problem) }
      },
      ScreenKey("Esc", "cancel", .essential) { $1.state.own.nameInput = nil },
      .typing("a…z", "type the name", .low) { _ = $1.state.own.nameInput?.handle($0) },
    ]
  }

  private var breakLabel: String {
    page.preview.failures > 0 ? "test \(page.preview.failures) failures" : "test failures"
  }

  // MARK: Drawing

  func draw(_ canvas: inout Canvas) {
    let gap = canvas.height >= 34 ? 1 : 0
    drawQuestion(1, "Which kind of database?", from: "", gap, &canvas)
    var y = drawKinds(&canvas, gap + 1) + gap
    let replication =
      cluster.failoverTimer == nil
      ? "Replication factor?" : "Replication factor and failover timer?"
    let level = cluster.product.kind == .leaderless ? "consistency level in your driver" : ""
    let questions = [
      ("Where are the nodes?", nodesSource, locationsPhrase),
      (replication, cluster.product.replicasFrom, replicasPhrase + timerPhrase),
      ("How many replicas must respond?", level, consistencyPhrase),
      ("Latency between data centers?", "ping", pingPhrase),
    ]
    for (number, (question, source, answer)) in zip(2..., questions) {
      drawQuestion(number, question, from: source, y, &canvas)
      y = canvas.lines(6, y + 1, [answer]) + gap
    }
    Page.rule("Your cluster", "", &canvas, y: y)
    y += 1 + gap
    let freeRows = canvas.height - y - 2 * gap - max(2, observationLines(canvas.width).count)
    if freeRows >= 5 {
      let rows = min(freeRows, 2 + (cluster.locations.map(\.nodes).max() ?? 0))
      drawLocations(&canvas, Rect(x: 6, y: y, width: canvas.width - 12, height: rows))
      y += rows + gap
    }
    drawObservation(&canvas, y)
  }

  private var nodesSource: String {
    let command = cluster.product.nodesFrom
    let isRead = PastedCluster.commands.contains { $0.contains(command) || command.hasPrefix($0) }
    return isRead ? "or paste: \(command)" : command
  }

  private func drawQuestion(
    _ number: Int, _ text: String, from source: String, _ y: Int, _ canvas: inout Canvas
  ) {
    let hasFocus = page.field.question == number
    canvas.phrase(
      3, y, (hasFocus ? .strong("\(number)") : .soft("\(number)")) + "  " + .strong(text))
    if text.columns + source.columns + 14 < canvas.width {
      canvas.phraseRight(canvas.width - 2, y, .soft(source))
    }
  }

  /// Formats an editable value, highlighted if its field has the focus.
  private func value(_ text: String, _ field: UserClusterForm.Field) -> Phrase {
    let hasFocus = page.field == field
    return hasFocus
      ? Phrase("‹\(text)›", Style(.strong, [.bold, .underline], on: .chip))
      : Phrase(" \(text) ", Style(.strong, .bold, on: .chip))
  }

  /// Lists each kind of database with all of its products, and returns the next free row.
  private func drawKinds(_ canvas: inout Canvas, _ top: Int) -> Int {
    var y = top
    for kind in Product.Kind.allCases {
      let isChosen = kind == cluster.product.kind
      let title = (isChosen ? "● " : "○ ") + kind.title
      canvas.phrase(6, y, isChosen ? .strong(title) : Phrase(title))
      var x = Self.productColumn
      for product in kind.products {
        // Every name has room for the marks of the selection, so that none moves when it is chosen.
        let name = product.fullName
        if x > Self.productColumn, x + name.columns + 2 > canvas.width {
          (x, y) = (Self.productColumn, y + 1)
        }
        let phrase = product == cluster.product ? value(name, .product) : .soft(" \(name) ")
        x = canvas.phrase(x, y, phrase)
      }
      y += 1
    }
    return y
  }

  private static let productColumn = 29

  private var locationsPhrase: Phrase {
    var phrase = Phrase()
    for (index, location) in cluster.locations.enumerated() {
      if let naming = page.nameInput, page.field == .location(index) {
        phrase += Phrase(naming.text + "▏", Style(.strong, .bold, on: .chip)) + " "
      } else {
        phrase += .bold(location.name, .location(index)) + " "
      }
      phrase += value("\(location.nodes)", .location(index)) + "   "
    }
    if let racks = cluster.askedRacks {
      phrase += Phrase("racks ") + value("\(racks)", .racks) + "   "
    }
    guard let voter = cluster.product.voters?.name else {
      return phrase + .key("+") + .soft(" add a data center")
    }
    let placed =
      if cluster.voters.isEmpty {
        cluster.product.decider == .members ? "none" : "colocated"
      } else {
        cluster.voters.map { "\($0.name) \($0.nodes)" }.joined(separator: ", ")
      }
    return phrase + Phrase("\(voter)s ") + value(placed, .voters)
  }

  private var replicasPhrase: Phrase {
    if cluster.product.isFullyReplicated {
      return .strong("\(cluster.nodeCount)") + .soft("  every node stores all keys")
    }
    let (count, isEach) = page.replicaCount
    let phrase = value("\(count)", .replicas) + "  "
    guard cluster.locations.count > 1 else { return phrase }
    return phrase + value(isEach ? "per data center" : "in total", .spread)
      + .soft(cluster.failoverTimer != nil ? "" : isEach ? "  or in total" : "  or per data center")
  }

  private var timerPhrase: Phrase {
    guard let timer = cluster.failoverTimer else { return Phrase() }
    return Phrase("   \(timer.name) ") + value(timer.value.description, .timeout)
  }

  private var consistencyPhrase: Phrase {
    let replicas = cluster.replicationFactor
    let (read, write) = (cluster.read, cluster.write)
    let areSame = read.meaning(replicas) == write.meaning(replicas)
    func choice(_ words: String, _ choice: ConsistencyChoice, _ field: UserClusterForm.Field)
      -> Phrase
    {
      let name = choice.id.uppercased()
      let isExplained = field == .write || !areSame || cluster.minReplicasToWrite != nil
      return Phrase(words) + (page.fields.contains(field) ? value(name, field) : .strong(name))
        + .soft(isExplained ? " \(choice.meaning(replicas))   " : "   ")
    }
    if let minInSync = page.minInSync {
      return choice("acks ", write, .write) + Phrase("min.insync.replicas ")
        + value("\(minInSync)", .minInSync)
    }
    if let minimum = cluster.minReplicasToWrite {
      return choice("reads ", read, .read) + Phrase("\(minimum.name) ")
        + value("\(minimum.value)", .minReplicas)
    }
    return choice("reads ", read, .read) + choice("writes ", write, .write)
  }

  private var pingPhrase: Phrase {
    cluster.locations.count > 1
      ? value(cluster.ping.description, .ping) + .soft("  round trip")
      : .soft("there is only one data center")
  }

  // MARK: The cluster

  private func drawLocations(_ canvas: inout Canvas, _ area: Rect) {
    let count = cluster.locations.count
    let gap = count == 1 ? 0 : max(6, min(20, area.width / count / 3))
    let width = min(38, (area.width - gap * (count - 1)) / count)
    guard width >= 12 else { return }
    var node = 0
    for (locationIndex, entry) in cluster.locations.enumerated() {
      let x = area.x + locationIndex * (width + gap)
      let color = Role.location(locationIndex)
      canvas.inside(Rect(x: x, y: area.y, width: width, height: area.height)) { box in
        box.frame(Style(color))
        box.phrase(2, 0, Phrase(" ") + .bold(entry.name, color) + " ", end: width - 2)
        let rows = box.height - 2
        for index in 0..<min(entry.nodes, rows) {
          if index == rows - 1, entry.nodes > rows {
            box.text(2, 1 + index, "and \(entry.nodes - index) more", .soft)
          } else {
            drawNode(node + index, color, &box, 1 + index)
          }
        }
      }
      node += entry.nodes
      guard locationIndex + 1 < count else { continue }
      let y = area.y + area.height / 2
      canvas.hline(x + width, y, gap)
      let text = " \(cluster.ping) "
      canvas.text(x + width + (gap - text.columns) / 2, y, text, .strong)
    }
  }

  private func drawNode(_ node: Int, _ color: Role, _ box: inout Canvas, _ y: Int) {
    let start = 4 + max(3, page.preview.names.map(\.columns).max() ?? 0)
    guard page.preview.names.indices.contains(node) else { return }
    box.phrase(2, y, .bold(page.preview.names[node], color), end: box.width - 2)
    guard page.preview.keys.indices.contains(node) else { return }
    let keys = page.preview.keys[node]
    let maxKeys = max(1, page.preview.keys.max() ?? 1)
    let text = "\(NumberFormat.count(keys)) keys"
    let bar = box.width - 3 - start - text.columns
    if bar >= 4 {
      Bar(Double(keys) / Double(maxKeys), style: Style(color)).draw(&box, start, y, width: bar)
    }
    if bar >= 0 { box.textRight(box.width - 2, y, text, .soft) }
  }

  /// Draws one message below the form: a configuration error, the result of pasting, or the "At a
  /// glance" summary of the cluster.
  private func drawObservation(_ canvas: inout Canvas, _ y: Int) {
    if let problem = page.preview.problem {
      canvas.text(6, y, problem, Style(.failed, .bold), width: canvas.width - 8)
      return
    }
    canvas.text(6, y, page.pasted == nil ? "At a glance" : "Pasted", .soft)
    canvas.lines(20, y, observationLines(canvas.width))
  }

  private func observationLines(_ width: Int) -> [Phrase] {
    Phrase.wrapped(page.pasted ?? observation, width: width - 22)
  }

  private var observation: String {
    let (replicas, needed) = (cluster.replicationFactor, cluster.replicationFactor / 2 + 1)
    if cluster.product.decider == .nobody {
      return "If the primary dies, no replica is promoted automatically."
    }
    for location in cluster.locations where cluster.locations.count > 1 {
      guard let votes = cluster.votes(in: location.name), 2 * votes.there >= votes.all else {
        continue
      }
      return
        "A failover needs \(votes.all / 2 + 1) of \(counted(votes.all, "vote")), and \(location.name) "
        + "has \(votes.there). Without that data center, there is no majority."
    }
    if cluster.product.engine == .raft {
      return "A majority of a key's replicas (\(needed) of \(replicas)) must agree."
    }
    if cluster.product.engine == .primaryReplica {
      return "One primary accepts all writes for a key. If it dies, a replica must be promoted."
    }
    guard cluster.locations.count > 1 else {
      return "All replicas are in one data center, so an outage there takes down all of them."
    }
    if case .total = cluster.replicas {
      return
        "Each key has \(counted(replicas, "replica")), but placement ignores data centers, "
        + "so one data center can hold most of the replicas."
    }
    return "Each data center has its own replication factor."
  }
}

extension Key {
  /// Whether the key is a paste that `clustertop new` recognizes, even if it finds an error in it.
  public var isStatusTable: Bool {
    guard case .paste(let text) = self else { return false }
    do { return try PastedCluster.readOnce(text) != nil } catch { return true }
  }
}

extension AppReducer {
  /// Opens the form, filled in from a pasted status table.
  mutating func importCluster(_ text: String) {
    if isRefused(.open) { return }
    state.own.updatePreview()
    pasteIntoForm(text)
    state.overlays = [Overlay(.userCluster)]
  }

  fileprivate mutating func pasteIntoForm(_ text: String) {
    if state.own.paste(text) { commands.append(.rememberMyCluster) }
  }
}
