import CellUI
import ClusterSim
import Formatting
import MessageDiagrams

/// Draws the lifelines, arrows and states of a message diagram.
struct DiagramPainter {
  let subject: MessageSubject
  let columns: DiagramColumns
  let simulation: Simulation

  /// Draws the names of the columns, and marks the one that requests are sent from.
  func drawNames(marking side: NodeID?, _ y: Int, _ canvas: inout Canvas) {
    for column in columns.columns {
      let isMarked = side != nil && column.party == DiagramColumns.Party(host: side!)
      let x = column.x - column.name.columns / 2
      if !columns.frames.isEmpty {
        canvas.fill(Rect(x: x - 1, y: y, width: column.name.columns + 2, height: 1))
      }
      canvas.text(x, y, column.name, column.style.with(isMarked ? [.bold, .underline] : .bold))
      if isMarked { canvas.put(x - 1, y, "▸", .strong) }
      guard let host = column.party?.host else { continue }
      // In a frame, the three rows of the host's box stand here.
      let (width, height) = (columns.pitch - 1, columns.frames.isEmpty ? 1 : 3)
      canvas.clickable(
        Rect(x: column.x - width / 2, y: y, width: width, height: height), .side(host))
    }
  }

  func drawLifelines(_ faults: FaultSnapshot, _ y: Int, _ canvas: inout Canvas) {
    for column in columns.columns {
      let isStopped = column.party.map { faults.stopped.contains($0.host) } ?? false
      canvas.put(column.x, y, isStopped ? "·" : "│", Style(.rule))
    }
    for x in columns.walls(faults) {
      canvas.put(x, y, columns.glyph(ofWall: x, faults), Style(.failed))
    }
  }

  /// Draws each host's state on its lifeline.
  func drawStates(_ states: [NodeID: HostLabel], _ y: Int, _ canvas: inout Canvas) {
    for column in columns.columns.reversed() {
      guard let state = column.party.flatMap({ states[$0.host] }) else { continue }
      let role = state.tone == .fresh ? .strong : state.tone.role(plain: .text)
      let x = extent(of: state, at: column.x, isAlone: false).lowerBound
      canvas.text(x, y, text(of: state, isAlone: false), Style(role, .bold, on: .chip))
    }
  }

  func draw(_ line: DiagramLine, _ y: Int, _ canvas: inout Canvas) {
    if line.first.action != nil { return drawActions(line, y, &canvas) }
    drawLifelines(line.last.faults, y, &canvas)
    let chips = line.rows.flatMap { row in
      row.states.compactMap { state -> (state: HostLabel, x: Int)? in
        columns.column(of: state.host, in: row).flatMap { $0.party == nil ? nil : (state, $0.x) }
      }
    }
    var taken = chips.map { extent(of: $0.state, at: $0.x, isAlone: chips.count == 1) }
    // The sender of a stale reply can't know that. The client's box says it, if there is one.
    let bare = line.first.isStale && !columns.frames.isEmpty ? line.first.result : nil
    var label = line.first.counting(bare ?? line.first.label)
    var shortLabel: String?
    var anchor: Int?
    var isPlaced = false
    switch line.first.event {
    case .message(let sender, _):
      guard let source = columns.column(of: sender, in: line.first) else { return }
      let labels = [label, line.first.shortLabel.map(line.first.counting) ?? label].map {
        qualified($0, line)
      }
      (label, shortLabel) = (labels[0], labels[1])
      isPlaced = drawArrows(line, from: source, labels, &taken, y, &canvas)
      anchor = source.x
    case .local(let host):
      guard let column = columns.column(of: host, in: line.first) else { return }
      if column.party == nil { label = "\(columns.name(of: host, in: line.first)): \(label)" }
      if line.first.fate == .held { label += ", held" }
      if chips.isEmpty {
        canvas.put(column.x, y, canvas.glyphs.alive, column.style.with(.bold))
        taken.append(column.x..<column.x + 1)
      }
      anchor = column.x
    case .action, .note:
      // A summary of beliefs needs no words if every one of them is drawn.
      if case .gossip = subject, !chips.isEmpty, chips.count == line.first.states.count {
        return drawChips(chips, y, &canvas)
      }
    }
    drawChips(chips, y, &canvas)
    guard !isPlaced, !label.isEmpty else { return }
    let tone = line.first.tone
    let style = Style(
      tone.role(plain: line.first.sender == nil ? .soft : .text), tone == .plain ? [] : .bold)
    // Beyond a partition, a label would seem to be about the hosts there.
    let beyond = columns.walls(line.last.faults).compactMap { wall in
      anchor.map { wall > $0 ? wall..<max(wall, canvas.width) : 0..<wall + 1 }
    }
    let brief = shortLabel.flatMap { $0 == label ? nil : $0 } ?? String(label.prefix { $0 != "," })
    let fitsOwnSide = Self.gaps(in: Self.area(canvas), between: taken + beyond).contains {
      $0.count >= brief.columns + 2
    }
    guard fitsOwnSide, !beyond.isEmpty else {
      return drawBeside(label, or: shortLabel, style, near: anchor, taken, y, &canvas)
    }
    drawBeside(label, or: brief, style, near: anchor, taken + beyond, y, &canvas)
  }

  /// Adds the names of the hosts that have no column of their own, and the number of messages that
  /// share one arrow because they end at the same partition.
  private func qualified(_ label: String, _ line: DiagramLine) -> String {
    func names(_ hosts: [NodeID]) -> String {
      hosts.filter { columns.column(of: $0, in: line.first)?.party == nil }
        .map { columns.name(of: $0, in: line.first) }.joined(separator: " ")
    }
    let sender = names(line.rows.prefix(1).compactMap(\.sender))
    let receivers = names(line.rows.compactMap(\.receiver))
    return (sender.isEmpty ? "" : sender + ": ") + label
      + (receivers.isEmpty ? "" : " → " + receivers)
      + (line.first.fate == .held && !line.first.isOngoing ? ", held" : "")
      + (line.rows.count > 1 && line.first.fate == .blocked ? " ×\(line.rows.count)" : "")
  }

  // MARK: Arrows

  /// Draws a message to each of its receivers. Returns whether one of the labels found room on an
  /// arrow.
  private func drawArrows(
    _ line: DiagramLine, from source: DiagramColumns.Column, _ labels: [String],
    _ taken: inout [Range<Int>], _ y: Int, _ canvas: inout Canvas
  ) -> Bool {
    let tone = line.first.tone
    let shaft = Style(tone.role(plain: .soft))
    let walls = columns.walls(line.last.faults)
    var heads: [(x: Int, glyph: Unicode.Scalar, style: Style)] = []
    for row in line.rows {
      guard let target = row.receiver.flatMap({ columns.column(of: $0, in: row) }),
        target.x != source.x
      else { continue }
      let step = target.x > source.x ? 1 : -1
      let cross = Style(.failed, .bold)
      switch row.fate {
      case .delivered:
        let chip = taken.first { $0.contains(target.x) } ?? target.x..<target.x + 1
        heads.append(step > 0 ? (chip.lowerBound - 1, "▶", shaft) : (chip.upperBound, "◀", shaft))
      case .held: heads.append((target.x - step, step > 0 ? "›" : "‹", .strong))
      case .unanswered: heads.append((target.x, "?", Style(.stale, .bold)))
      case .unhandled: heads.append((target.x, canvas.glyphs.dead, cross))
      case .blocked, .dropped:
        let between = walls.filter { ($0 - source.x) * step > 0 && (target.x - $0) * step > 0 }
        let wall = row.fate == .blocked ? (step > 0 ? between.last : between.first) : nil
        heads.append((wall ?? target.x - 2 * step, canvas.glyphs.dead, cross))
      }
    }
    let low = min(source.x, heads.map(\.x).min() ?? source.x)
    let high = max(source.x, heads.map(\.x).max() ?? source.x)
    let stroke: Unicode.Scalar = line.first.fate == .held ? "╌" : "─"
    canvas.hline(low, y, high - low, shaft, stroke)
    // A held message has not passed a partition.
    for wall in walls where line.first.fate == .held && (low...high).contains(wall) {
      heads.append((wall, "╱", Style(.failed)))
    }
    for head in heads { canvas.put(head.x, y, head.glyph, head.style) }
    canvas.put(source.x, y, canvas.glyphs.alive, source.style.with(.bold))

    // The label goes on the free stretch of an arrow that is nearest to the sender.
    let obstacles = taken + (heads.map(\.x) + [source.x]).map { $0..<$0 + 1 }
    taken.append(low..<high + 1)
    let stretches = Self.gaps(in: low..<high + 1, between: obstacles)
      .sorted { Self.distance($0, source.x) < Self.distance($1, source.x) }
    let style = Style(tone.role(plain: .text), tone == .plain ? [] : .bold)
    for padded in labels.map({ " \($0) " }) {
      guard let stretch = stretches.first(where: { $0.count >= padded.columns }) else { continue }
      let inset = stretch.count > padded.columns ? 1 : 0
      let x =
        stretch.lowerBound > source.x
        ? stretch.lowerBound + inset : stretch.upperBound - inset - padded.columns
      canvas.text(x, y, padded, style)
      return true
    }
    return false
  }

  /// Writes a label in the free space of a line: beside `anchor`, or else in the middle.
  private func drawBeside(
    _ label: String, or shortLabel: String?, _ style: Style, near anchor: Int?,
    _ taken: [Range<Int>], _ y: Int, _ canvas: inout Canvas
  ) {
    let middle = ((columns.columns.first?.x ?? 0) + (columns.columns.last?.x ?? 0)) / 2
    let gaps = Self.gaps(in: Self.area(canvas), between: taken)
    let fits = gaps.contains { $0.count >= label.columns + 2 }
    let text = " \(fits ? label : shortLabel ?? label) "
    let fitting = gaps.filter { $0.count >= text.columns }.reversed()
    let nearest = fitting.min {
      Self.distance($0, anchor ?? middle) < Self.distance($1, anchor ?? middle)
    }
    // A summary's states say enough if there is no room for its label.
    guard
      let gap = nearest
        ?? (anchor == nil && !taken.isEmpty ? nil : gaps.max { $0.count < $1.count })
    else { return }
    let wanted =
      anchor.map { $0 < gap.lowerBound ? gap.lowerBound : gap.upperBound } ?? middle - text.columns
      / 2
    let x = max(gap.lowerBound, min(wanted, gap.upperBound - text.columns))
    canvas.text(x, y, text, style, width: gap.upperBound - x)
  }

  private static func area(_ canvas: borrowing Canvas) -> Range<Int> {
    DiagramColumns.margin..<max(DiagramColumns.margin, canvas.width)
  }

  private static func gaps(in area: Range<Int>, between obstacles: [Range<Int>]) -> [Range<Int>] {
    var gaps: [Range<Int>] = []
    var start = area.lowerBound
    for obstacle in obstacles.sorted(by: { $0.lowerBound < $1.lowerBound }) {
      let end = min(obstacle.lowerBound, area.upperBound)
      if start < end { gaps.append(start..<end) }
      start = max(start, obstacle.upperBound)
    }
    return start < area.upperBound ? gaps + [start..<area.upperBound] : gaps
  }

  private static func distance(_ range: Range<Int>, _ x: Int) -> Int {
    range.contains(x) ? 0 : x < range.lowerBound ? range.lowerBound - x : x - range.upperBound + 1
  }

  // MARK: States and actions

  /// A state that is alone on its line may reach past the neighboring lifelines.
  private func text(of state: HostLabel, isAlone: Bool) -> String {
    let room = columns.columns.count > 1 ? columns.pitch - 1 : Int.max
    let text = state.text.columns <= room ? state.text : state.short
    if text.columns + 2 <= room { return " \(text) " }
    let limit = isAlone ? max(room, 2 * room - 4) : max(2, room)
    return text.columns <= limit ? text : text.prefix(limit - 1) + "…"
  }

  /// A state is centered on its lifeline, unless it would then reach past the diagram's edge.
  private func extent(of state: HostLabel, at x: Int, isAlone: Bool) -> Range<Int> {
    let width = text(of: state, isAlone: isAlone).columns
    let start = max(DiagramColumns.margin, min(x - width / 2, columns.width - width))
    return start..<start + width
  }

  private func drawChips(_ chips: [(state: HostLabel, x: Int)], _ y: Int, _ canvas: inout Canvas) {
    for (state, x) in chips {
      let isAlone = chips.count == 1
      canvas.text(
        extent(of: state, at: x, isAlone: isAlone).lowerBound, y, text(of: state, isAlone: isAlone),
        Style(state.tone.role(plain: .text), .bold, on: .chip))
    }
  }

  private func drawActions(_ line: DiagramLine, _ y: Int, _ canvas: inout Canvas) {
    let actions = line.rows.compactMap(\.action)
    let role: Role = actions[0].endsFault ? .fresh : actions[0].isSetting ? .strong : .failed
    let text = actions.map { $0.label(simulation) }.joined(separator: ", ")
    let width = canvas.width - DiagramColumns.margin - 1
    canvas.hline(DiagramColumns.margin, y, width, Style(.rule), "╌")
    let x = DiagramColumns.margin + max(0, width - text.columns - 2) / 2
    canvas.text(x, y, " \(text) ", Style(role, .bold), width: max(0, width))
  }
}
