import CellUI
import ClusterSim
import Studies

/// Offers the ways to partition the network, each with a picture of which nodes stay connected.
struct PartitionDialog: Dialog {
  typealias Choice = (shape: PartitionShape, title: String, meaning: String)

  private let overlay: Overlay
  private let scene: Scene
  private var simulation: Simulation { scene.simulation }
  let choices: [Choice]
  /// A sample input for a custom partition: the names of the nodes on one side.
  private let example: String

  init(_ overlay: Overlay, _ scene: Scene) {
    self.overlay = overlay
    self.scene = scene
    let filter = overlay.filter.text.lowercased()
    let names = scene.nodes.filter { $0.state != .left }.map(\.name)
    let typed = overlay.filter.text.split(separator: " ").map(String.init).map { word in
      names.contains(word) ? word : Self.leader(called: word, scene) ?? word
    }
    let custom = PartitionShape.nodes(typed)
    if !typed.isEmpty, typed.allSatisfy(names.contains),
      (try? scene.simulation.blockedLinks(of: custom)) != nil
    {
      choices = [Self.choice(custom, scene)]
    } else {
      choices = Self.all(scene).filter {
        filter.isEmpty || "\($0.title) \($0.meaning)".lowercased().contains(filter)
      }
    }
    example = stride(from: 0, to: names.count, by: 3).prefix(3).map { names[$0] }
      .joined(separator: " ")
  }

  /// The partition of the link after a data center. Between two, it is the dialog's first choice if that parts them.
  static func shape(after location: Int, _ scene: Scene) -> PartitionShape {
    let names = scene.simulation.locationNames
    if names.count == 2, let usual = all(scene).first?.shape,
      usual.separatesLocations(of: scene.simulation)
    {
      return usual
    }
    return .dataCenter(location: names[location == 0 && names.count > 2 ? 0 : location + 1])
  }

  /// The node that a word such as `leader` means. Of several leaders, it is that of the followed key.
  private static func leader(called word: String, _ scene: Scene) -> String? {
    guard (Action.leaderWords + [scene.leaders.word]).contains(word),
      let group = scene.simulation.group(ofKey: scene.state.followedKey)
    else { return nil }
    return scene.leaders.groupLeaders.dropFirst(group.index).first?.map(scene.name)
  }

  private static func choice(_ shape: PartitionShape, _ scene: Scene) -> Choice {
    let words = shape.labels(scene.present, scene.simulation.locationNames)
    let short = scene.simulation.shorteningLocations
    return (shape, short(words.title), short(words.effect))
  }

  private static func all(_ scene: Scene) -> [Choice] {
    let simulation = scene.simulation
    let nodes = scene.nodes.filter { $0.state != .left }
    guard nodes.count > 1 else { return [] }
    let chosen = nodes.first { $0.id == scene.selectedHost?.id }?.name ?? nodes[0].name
    let last = simulation.locationNames.last!
    // The kinds of partition that are easiest to understand are listed first.
    var first: [PartitionShape] = [
      .dataCenter(location: last), .majorityMinority, .halves, .isolate(node: chosen), .oneWay,
    ]
    if let leader = scene.leaders.leader(ofKey: scene.state.followedKey, simulation) {
      if scene.lesson == nil,
        let shape = simulation.partition(deposing: leader, ofGroup: scene.followedGroup)
      {
        first.insert(shape, at: 0)
      } else if simulation.locationNames.count == 1, scene.leaders.groups == 1 {
        // Without a second data center, only the leader's absence makes clients notice a partition.
        first.insert(.isolate(node: scene.name(leader)), at: 0)
      }
    }
    func senders(_ shape: PartitionShape) -> [NodeSet] {
      (try? simulation.blockedLinks(of: shape))?.map(\.from) ?? []
    }
    if let asked = scene.lesson?.askedPartition, senders(asked) != senders(first[0]),
      senders(asked) != senders(first[0]).reversed()
    {
      first.insert(asked, at: 0)
    }
    let others = PartitionShape.forms(node: chosen, location: last)
      .filter { !$0.takesSeveral && !first.contains($0.shape) }.map(\.shape)
    // Skip a kind of partition if it splits the nodes in the same way as an earlier choice or an
    // active fault.
    var seen: [[NodeSet]] = simulation.activeFaultTimelines.compactMap { fault in
      guard case .partition(let shape) = fault.action else { return nil }
      return senders(shape)
    }
    return (first + others).compactMap { shape in
      let sides = senders(shape)
      guard sides.first?.isEmpty == false else { return nil }
      defer { seen.append(sides) }
      return seen.contains { $0 == sides || $0 == sides.reversed() } ? nil : choice(shape, scene)
    }
  }

  var title: String {
    let isPartitioned = simulation.activeFaultTimelines.contains(where: \.action.isPartition)
    return isPartitioned ? "Add another partition" : "Partition the network"
  }
  var note: Phrase {
    overlay.filter.text.isEmpty
      ? .soft("choose a partition, then ") + .key("Enter") : .strong(overlay.filter.text)
  }
  var width: Int { 104 }
  func count(_ size: Size) -> Int { choices.count }
  var isFilterable: Bool { true }
  var keys: [ScreenKey] {
    guard !choices.isEmpty else { return [.close("cancel")] }
    return [
      .enter("partition") { $0.inject(.partition(choices[chosen].shape)) },
      ScreenKey("← → ↑ ↓", "choose", refusal: choices.count > 1 ? nil : "", action: move),
      .close("cancel"),
    ]
  }
  private static let perRow = 4
  private static let cell = Size(width: 25, height: 9)
  private static func isGrid(_ width: Int) -> Bool { width >= perRow * cell.width }

  func height(width: Int) -> Int {
    guard Self.isGrid(width) else { return max(11, choices.count + 3) }
    // The dialog has one cell for each kind of partition, followed by a cell for a custom
    // partition.
    let cells = choices.count + (overlay.filter.text.isEmpty ? 1 : 0)
    return max(1, (cells + Self.perRow - 1) / Self.perRow) * Self.cell.height
  }

  private var chosen: Int { min(overlay.row, choices.count - 1) }

  func draw(_ canvas: inout Canvas) {
    guard !choices.isEmpty else {
      canvas.text(1, 1, "No partition matches '\(overlay.filter.text)'.", .text)
      return
    }
    if Self.isGrid(canvas.width) {
      drawGrid(&canvas)
    } else {
      drawList(&canvas)
    }
  }

  private func drawGrid(_ canvas: inout Canvas) {
    for (index, choice) in choices.enumerated() {
      drawCell(index, choice.title, choice.meaning, &canvas) { cell in
        PartitionDiagram(choice.shape, simulation).draw(2, 1, &cell)
        cell.clickable(cell.bounds, .row(index))
      }
    }
    guard overlay.filter.text.isEmpty else { return }
    drawCell(choices.count, "custom", "Type the nodes to partition.", &canvas) { cell in
      cell.phrase(2, 2, .key(example))
    }
  }

  private func drawCell(
    _ index: Int, _ title: String, _ meaning: String, _ canvas: inout Canvas,
    picture: (inout Canvas) -> Void
  ) {
    let area = Rect(
      x: index % Self.perRow * Self.cell.width, y: index / Self.perRow * Self.cell.height,
      width: Self.cell.width - 1, height: Self.cell.height)
    canvas.inside(area) { cell in
      let isChosen = index == chosen
      picture(&cell)
      cell.text(2, 5, title, .strong)
      cell.paragraph(2, 6, meaning, isChosen ? .text : .soft, width: 21, rows: 2)
      guard isChosen else { return }
      cell.shade(cell.bounds, .chip)
      cell.placeCursor(2, 5)
    }
  }

  private func drawList(_ canvas: inout Canvas) {
    let width = min(28, canvas.width)
    for (y, choice) in choices.enumerated() {
      let row = Rect(x: 0, y: y + 1, width: width, height: 1)
      canvas.text(3, row.y, choice.title, y == chosen ? .strong : .text)
      canvas.clickable(row, .row(y))
      guard y == chosen else { continue }
      canvas.pointer(1, row.y, "▶")
      canvas.shade(row, .chip)
    }
    canvas.vline(width + 1, 0, canvas.height)
    if overlay.filter.text.isEmpty {
      canvas.phrase(3, choices.count + 1, .soft("or type ") + .key(example))
    }
    let x = width + 4
    PartitionDiagram(choices[chosen].shape, simulation).draw(x, 2, &canvas)
    canvas.text(x, 6, choices[chosen].title, .strong)
    canvas.paragraph(x, 7, choices[chosen].meaning, .text, width: canvas.width - x, rows: 3)
  }

  private func move(_ key: Key, _ reducer: inout AppReducer) {
    let rows = Self.isGrid(min(width, reducer.context.size.width) - 4) ? Self.perRow : 1
    let row = chosen + key.step * (key == .up || key == .down ? rows : 1)
    if choices.indices.contains(row) { reducer.overlay.row = row }
  }
}
