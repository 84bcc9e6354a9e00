import CellUI
import ClusterSim
import Formatting

/// One box of the system diagram. It can be drawn at any size, down to a single row.
struct DiagramBox {
  struct Machine {
    let id: NodeID
    let name: String
    let color: Style
    /// The share of the machine's workers that are busy. Nil for a machine whose work is not
    /// simulated, such as a load balancer.
    var utilization: Double?
    /// Whether the machine's tier is causing requests to fail, and the machine is one of the
    /// busiest in that tier.
    var isOverloaded = false
    /// A symbol after the name that marks a leader or a slow machine.
    var badge: Phrase = ""
    /// The reason why the machine can't serve requests, or nil if it can.
    var condition: Mark?
    /// Further facts, such as the queue length, that are shown only in a wide box.
    var detail = ""
  }

  /// Alternative wordings of one line, from longest to shortest.
  typealias Line = [Phrase]

  let id: BoxID
  /// Alternative titles, from longest to shortest.
  var titles: [String]
  /// Whether the box is a placeholder for a component that the user could add.
  var isDotted = false
  var machines: [Machine] = []
  /// The lines below the machines, most important first.
  var notes: [Line] = []
  /// A problem or a change in progress, which is written into the bottom border.
  var alert: Line = []
  /// The requests per second that reach the box.
  var rate: Double?
  /// The color that marks this box as the bottleneck, or nil if the box is not the bottleneck.
  var bottleneck: Role?
  var isSelected = false
  var selectedMachine: NodeID?

  /// The height that the box needs to give every machine and note its own row.
  var fullHeight: Int { 2 + max(1, machines.count + notes.count) }

  func height(within limit: Int) -> Int {
    guard machines.count > limit - 2 else { return min(fullHeight, limit) }
    // There is no room for one row per machine, so the machines are drawn side by side as vertical
    // bars. A box with more than 30 machines takes the full height.
    return machines.count > 30 ? limit : min(limit, 3 + Self.barHeight + notes.count)
  }

  /// The height, in rows, of the vertical bars that represent machines when there is no room for
  /// one row per machine.
  private static let barHeight = 4

  /// The width that the box needs to show its longest title, its longest notes and a readable
  /// utilization bar.
  var fullWidth: Int {
    let text = notes.compactMap(\.first?.columns).max() ?? 0
    let title = titles[0].columns + (bottleneck == nil ? 2 : 14)
    let row = machines.isEmpty ? 0 : nameWidth + (machines[0].utilization == nil ? 7 : 14)
    return max(text, title, row) + 4
  }

  /// The minimum width that fits the box's shortest title and one machine's utilization. A box with
  /// a dotted border must also fit its note.
  var minWidth: Int {
    let row = machines.first?.utilization == nil ? 0 : min(nameWidth + 5, 11)
    let note = isDotted ? notes.first?.last?.columns ?? 0 : 0
    return max(titles[titles.count - 1].columns, row, note) + 4
  }

  var edgeStyle: Style {
    if let bottleneck { return Style(bottleneck) }
    return isSelected ? Style(.strong) : isDotted ? Style(.soft, shade: 9) : .soft
  }

  private var nameWidth: Int { machines.map(\.name.columns).max() ?? 0 }

  private var titleStyle: Style {
    (bottleneck.map { Style($0, .bold) } ?? (isDotted && !isSelected ? .soft : .strong))
      .selected(isSelected)
  }

  /// The machines that have a row of their own: all of them, or none.
  func rows(inHeight height: Int) -> [Machine] { machines.count <= height - 2 ? machines : [] }

  // MARK: Drawing

  /// - Parameter showsRate: Whether to show the request rate, for layouts that have no arrows.
  func draw(_ canvas: inout Canvas, showsRate: Bool) {
    guard canvas.height >= 3 else { return drawRow(&canvas, showsRate: showsRate) }
    canvas.frame(edgeStyle, isDotted: isDotted)
    let rate = Self.label(showsRate ? rate : nil, width: 8)
    let marked = bottleneck == nil ? [] : titles.map { $0 + ": bottleneck" }
    let room = canvas.width - 4 - (rate.isEmpty ? 0 : rate.columns + 3)
    let title = (marked + titles).first { $0.columns <= room } ?? titles[titles.count - 1]
    let x = title.columns + 2 <= room ? 2 : 1
    canvas.phrase(
      x, 0, Phrase(isSelected ? "▸" : " ", titleStyle) + Phrase(title + " ", titleStyle),
      end: canvas.width - 1)
    if isSelected { canvas.placeCursor(x, 0) }
    if !rate.isEmpty { canvas.phraseRight(canvas.width - 2, 0, .soft(" \(rate) ")) }

    let inner = canvas.bounds.inset(x: 2, y: 1)
    let used = canvas.inside(inner) { drawMachines(&$0) }
    for (row, note) in notes.prefix(inner.height - used).enumerated() {
      canvas.phrase(2, 1 + used + row, Self.wording(note, width: inner.width), end: inner.maxX)
    }
    if let row = machines.firstIndex(where: { $0.id == selectedMachine }), machines.count > 1,
      inner.height > 1
    {
      canvas.put(1, machines.count <= inner.height ? row + 1 : used, "▸", .strong)
    }
    var footer = alert.isEmpty ? notes.dropFirst(inner.height - used).first ?? [] : alert
    if let bottleneck, !marked.contains(title) { footer = [.bold("bottleneck", bottleneck)] }
    let text = Phrase.longest(footer, within: inner.width)
    guard !text.isEmpty else { return }
    canvas.phrase(
      text.columns + 2 <= inner.width ? 2 : 1, canvas.height - 1, Phrase(" ") + text + " ")
  }

  /// Draws the box as one row, with a cell for each machine.
  private func drawRow(_ canvas: inout Canvas, showsRate: Bool) {
    let rate = Self.label(showsRate ? rate : nil, width: 8)
    var end = canvas.width - (rate.isEmpty ? 0 : rate.columns + 1)
    canvas.phraseRight(canvas.width, 0, .soft(rate))
    if isSelected { canvas.placeCursor(0, 0) }
    if !showsRate {
      end -= 1
      canvas.fill(nil, isDotted ? canvas.glyphs.dottedHorizontal : " ", edgeStyle)
      canvas.put(0, 0, isDotted ? "(" : "[", edgeStyle)
      canvas.put(end, 0, isDotted ? ")" : "]", edgeStyle)
    }
    let room = showsRate ? 12 : isDotted ? end - 3 : 0
    let title = titles.first { $0.columns <= room } ?? titles[titles.count - 1]
    let lead = isSelected ? "▸" : isDotted && showsRate ? "+" : " "
    var x = canvas.phrase(showsRate ? 0 : 1, 0, Phrase(lead + title + " ", titleStyle), end: end)
    if showsRate { x = max(x, 14) }
    let text = bottleneck.map { [Phrase.bold("bottleneck", $0), .bold("▲", $0)] } ?? alert
    let cells = min(machines.count, max(1, text.isEmpty ? end - x - 1 : (end - x) / 3))
    if cells > 0 {
      canvas.inside(Rect(x: x, y: 0, width: min(cells, end - x), height: 1)) { drawColumns(&$0) }
      x += cells + 1
    }
    guard showsRate || !isDotted || !text.isEmpty else { return }
    let shown = Phrase.longest(text.isEmpty ? notes.first ?? [] : text, within: end - x)
    canvas.phrase(x, 0, shown)
  }

  /// Draws one row per machine if there is room. Otherwise draws a vertical bar per machine, and a
  /// row only for the selected, faulty or busiest one. Returns the number of rows used.
  private func drawMachines(_ canvas: inout Canvas) -> Int {
    let isCramped =
      canvas.height == 1 && machines.first?.utilization != nil && canvas.width < nameWidth + 5
    if nameWidth > canvas.width, machines.allSatisfy({ $0.utilization == nil }) {
      canvas.inside(canvas.bounds.splitTop(1).top) { drawColumns(&$0) }
      return 1
    }
    guard machines.count > canvas.height || isCramped else {
      for (y, machine) in machines.enumerated() { draw(machine, y, &canvas) }
      return machines.count
    }
    let featured =
      machines.first { $0.id == selectedMachine } ?? machines.first { $0.condition != nil }
      ?? machines.max { $0.utilization ?? 0 < $1.utilization ?? 0 }!
    guard canvas.height > 1 else {
      let names = machines.map(name).joined(" ")
      if names.columns <= canvas.width,
        machines.allSatisfy({ $0.utilization == nil && $0.condition == nil })
      {
        canvas.phrase(0, 0, names)
        return 1
      }
      // Without a name, a figure reads as that of the tier.
      let busiest = machines.compactMap(\.utilization).max()
      let label: Phrase =
        selectedMachine != nil && !isCramped
        ? name(featured)
        : Phrase(busiest.map(Self.percent) ?? "")
      canvas.inside(canvas.bounds.inset(right: label.columns + 1)) { drawColumns(&$0) }
      canvas.phraseRight(canvas.width, 0, label)
      return 1
    }
    let wrapped = (machines.count + canvas.width - 1) / canvas.width
    var rows = min(
      canvas.height - 1, max(wrapped, featured.utilization == nil ? 1 : Self.barHeight))
    if rows > wrapped { rows -= rows % wrapped }
    canvas.inside(canvas.bounds.splitTop(rows).top) { drawColumns(&$0) }
    draw(featured, rows, &canvas)
    return rows + 1
  }

  private func draw(_ machine: Machine, _ y: Int, _ canvas: inout Canvas) {
    canvas.phrase(0, y, name(machine))
    var x = nameWidth + 1
    if let condition = machine.condition {
      let mark = "\(condition.glyph) \(condition.word)"
      let full = machine.detail.isEmpty ? mark : "\(mark), \(machine.detail)"
      let wordings = [full, mark, condition.word, "\(condition.glyph)"].map {
        Phrase($0, condition.style)
      }
      canvas.phrase(x, y, Self.wording(wordings, width: canvas.width - x))
      return
    }
    if machines.contains(where: { !$0.badge.isEmpty }) {
      canvas.phrase(x, y, machine.badge)
      x += 2
    }
    guard let utilization = machine.utilization else {
      canvas.phrase(x, y, .longest([.soft(machine.detail)], within: canvas.width - x))
      return
    }
    let hasDetail = canvas.width - x >= 22
    let end = canvas.width - (hasDetail ? 11 : 0)
    if end - x >= 8 {
      Bar(utilization, style: barStyle(machine)).draw(&canvas, x, y, width: end - x - 5)
    }
    canvas.textRight(
      end, y, Self.percent(utilization), machine.isOverloaded ? barStyle(machine) : .text)
    if hasDetail { canvas.text(end + 1, y, machine.detail, .soft, width: 10) }
  }

  /// Draws a vertical bar for each machine, in several rows if necessary. If there are more
  /// machines than cells, each cell shows the worst of several machines.
  private func drawColumns(_ canvas: inout Canvas) {
    guard !canvas.bounds.isEmpty else { return }
    let cells = canvas.width * canvas.height
    let perCell = (machines.count + cells - 1) / cells
    func rank(_ machine: Machine) -> Double {
      machine.condition == nil ? machine.utilization ?? 0 : 2
    }
    let shown = stride(from: 0, to: machines.count, by: perCell).map {
      machines[$0...].prefix(perCell).max { rank($0) < rank($1) }!
    }
    let pitch = max(1, min(3, (canvas.width + 1) / shown.count))
    let perRow = (canvas.width + pitch - 1) / pitch
    let height = canvas.height / ((shown.count + perRow - 1) / perRow)
    for (index, machine) in shown.enumerated() {
      let (x, bottom) = (index % perRow * pitch, (index / perRow + 1) * height - 1)
      let isChosen = machine.id == selectedMachine && machines.count > 1
      let style = isChosen ? Style(.strong) : barStyle(machine)
      if let condition = machine.condition {
        canvas.put(x, bottom, condition.glyph, condition.style)
      } else if let utilization = machine.utilization {
        let eighths = max(1, Int((utilization * Double(height * 8)).rounded()))
        // Adjacent bars alternate in shade, so that the user can count them.
        let shade: UInt8 = pitch == 1 && !index.isMultiple(of: 2) ? 5 : 0
        let bar = Style(style.role, on: .track, shade: shade, backgroundShade: shade)
        for row in 0..<height {
          let filled = eighths - row * 8
          let plain: Unicode.Scalar = filled >= 4 ? "#" : row == 0 ? "_" : "."
          canvas.fill(
            Rect(x: x, y: bottom - row, width: max(1, pitch - 1), height: 1),
            canvas.glyphs.isASCII ? plain : canvas.glyphs.column(filled),
            canvas.glyphs.isASCII ? style : bar)
        }
      } else {
        canvas.put(x, bottom, canvas.glyphs.alive, style)
      }
    }
  }

  private func name(_ machine: Machine) -> Phrase {
    let isChosen = machine.id == selectedMachine && machines.count > 1
    return Phrase(machine.name, isChosen ? .strong : machine.color.with(.bold))
  }

  private func barStyle(_ machine: Machine) -> Style {
    machine.isOverloaded ? Style(.failed) : machine.color
  }

  // MARK: Text

  /// A request rate such as `1,400/s`, abbreviated or omitted if it doesn't fit.
  static func label(_ rate: Double?, width: Int = .max) -> String {
    guard let rate = rate?.rounded() else { return "" }
    return [NumberFormat.count(Int(rate)), NumberFormat.compact(rate)].map { $0 + "/s" }
      .first { $0.columns <= width } ?? ""
  }

  private static func percent(_ share: Double) -> String { "\(Int((share * 100).rounded()))%" }

  private static func wording(_ line: Line, width: Int) -> Phrase {
    line.first { $0.columns <= width } ?? line.last ?? ""
  }
}
