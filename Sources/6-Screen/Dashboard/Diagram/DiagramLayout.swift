import CellUI

/// Places the boxes of the system diagram. The boxes on the request path run from left to right in
/// the middle row, and the others go above and below them. In a small panel, the boxes form a list.
struct DiagramLayout {
  enum Band: Int { case top, middle, bottom }

  struct Item {
    let box: DiagramBox
    let frame: Rect
  }

  /// An arrow that points to a box on the request path, which is the diagram's middle row.
  struct Arrow {
    let frame: Rect
    let target: DiagramBox
    /// Whether the arrow has a label. The first arrow has none if the label would only repeat the
    /// users' request rate.
    var isLabeled = true
  }

  let isList: Bool
  private(set) var items: [Item] = []
  private(set) var arrows: [Arrow] = []
  /// The vertical lines that link the boxes of the top and the bottom row to the middle row.
  private(set) var connectors: [Item] = []

  init(_ boxes: [DiagramBox], _ outline: DiagramOutline, in size: Size) {
    isList = size.width < 77 || size.height < 7
    let area = Rect(size).inset(x: 1, y: 0)
    guard !isList else {
      stack(boxes, in: area)
      return
    }
    let bands = [Band.top, .middle, .bottom].map { band in
      boxes.filter { outline.band(of: $0.id) == band }
    }
    let rows = Self.rows(for: bands, in: area)
    placeMiddle(bands[1], in: rows[1])
    arrows[0].isLabeled =
      arrows.count == 1 || boxes.contains { $0.id == .tier(.cdn) && !$0.isDotted }
    let (left, right) = (items[0].frame.x, items[items.count - 1].frame.maxX)
    for band in [0, 2] {
      let row = Rect(x: left, y: rows[band].y, width: right - left, height: rows[band].height)
      hang(bands[band], in: row, isAbove: band == 0)
    }
  }

  // MARK: Bands

  /// Divides the available height among the diagram's three horizontal bands of boxes and the gaps
  /// between them.
  private static func rows(for bands: [[DiagramBox]], in area: Rect) -> [Rect] {
    if bands[0].isEmpty, bands[2].isEmpty, area.height < 10 { return [.zero, area, .zero] }
    let full = bands.map { $0.map(\.fullHeight).max() ?? 1 }
    var heights = [1, 3, 1]
    var gap = 0
    var spare: Int { area.height - heights.reduce(0, +) - 2 * gap }
    func grow(_ band: Int, to height: Int) {
      heights[band] += max(0, min(spare, min(height, full[band]) - heights[band]))
    }
    grow(1, to: 5)
    if spare >= 4 { (heights[0], heights[2]) = (3, 3) }
    grow(1, to: 6)
    if spare >= 2 { gap = 1 }
    let hasBorders = heights[0] > 1
    grow(1, to: 8)
    for band in [0, 2] where hasBorders { grow(band, to: 4) }
    grow(1, to: 16)
    for band in [0, 2] where hasBorders { grow(band, to: 7) }
    if spare >= 4 { gap = 2 }
    var y = area.y + spare / 2
    return heights.map { height in
      defer { y += height + gap }
      return Rect(x: area.x, y: y, width: area.width, height: height)
    }
  }

  /// Places the boxes that every request passes through, with an arrow between adjacent boxes.
  private mutating func placeMiddle(_ boxes: [DiagramBox], in row: Rect) {
    // `ranges` holds the allowed widths from left to right: a box, the arrow after it, the next
    // box, and so on.
    let users = boxes[0].notes.count > 1 ? 13...18 : 11...14
    let ranges =
      boxes.count == 2
      ? [users, 30...60, 26...38] : [users, 3...10, 12...16, 4...9, 19...34, 7...20, 18...36]
    var widths = ranges.map(\.lowerBound)
    var spare = row.width - widths.reduce(0, +)
    if boxes.count > 2 {
      // Spare width goes first to the arrow that points to the web servers, so that its label fits.
      let extra = max(0, min(spare, 4))
      widths[3] += extra
      spare -= extra
    }
    let room = zip(ranges, widths).map { $0.upperBound - $1 }
    let share = min(1, Double(max(0, spare)) / Double(room.reduce(0, +)))
    for index in widths.indices { widths[index] += Int(Double(room[index]) * share) }
    if share < 1 { widths[widths.count - 1] += row.width - widths.reduce(0, +) }

    let axis = row.y + row.height / 2 - (row.height.isMultiple(of: 2) ? 1 : 0)
    var x = row.x + (row.width - widths.reduce(0, +)) / 2
    for (index, box) in boxes.enumerated() {
      if index > 0 {
        let length = widths[2 * index - 1]
        arrows.append(Arrow(frame: Rect(x: x, y: axis, width: length, height: 1), target: box))
        x += length
      }
      let height = box.height(within: row.height)
      let frame = Rect(x: x, y: axis - (height - 1) / 2, width: widths[2 * index], height: height)
      items.append(Item(box: box, frame: frame))
      x = frame.maxX
    }
  }

  /// Returns a box's anchor: the area of the middle row that a line connects it to. The box is drawn
  /// directly above or below its anchor.
  private func anchor(of id: BoxID) -> Rect {
    func interior(_ id: BoxID) -> Rect? {
      items.first { $0.box.id == id }?.frame.inset(x: 1, y: 0)
    }
    let (first, last) = (arrows[0].frame, arrows[arrows.count - 1].frame)
    let halves = first.inset(x: 1, y: 0).splitLeft(first.width / 2 - 1)
    switch id {
    case .replica, .shard: return interior(.tier(.database))!
    case .users, .dns, .dataCenter: return interior(.users)!
    case .tier(.cache), .tier(.queue): return arrows.count == 1 ? halves.rest : last.inset(right: 1)
    case .tier(.cdn): return first.inset(right: 1)
    case .tier(.sessions), .tier(.services): return interior(.tier(.web)) ?? halves.left
    default: return interior(.tier(.balancer)) ?? halves.left
    }
  }

  /// Places the diagram's top or bottom row of boxes. Each box goes as close to its anchor as it can
  /// without overlapping another box.
  private mutating func hang(_ boxes: [DiagramBox], in row: Rect, isAbove: Bool) {
    let anchors = boxes.map { anchor(of: $0.id) }
    var widths = boxes.map { min($0.fullWidth, max(19, row.width / 5 + 2)) }
    var starts = Self.starts(widths, anchors, in: row)
    /// The columns where a box overlaps its anchor, in any of which the connecting line can be drawn.
    func overlap(_ index: Int) -> Range<Int> {
      let interior = starts[index] + 1..<starts[index] + max(1, widths[index] - 1)
      return interior.clamped(to: anchors[index].x..<anchors[index].maxX)
    }
    // Narrow the boxes until they fit in the row. Keep narrowing them until each box lines up with
    // its anchor or all boxes are at their minimum width.
    while let slack = zip(widths, boxes).map({ $0 - $1.minWidth }).enumerated().max(by: {
      $0.element < $1.element
    }) {
      let isAdrift = boxes.indices.contains { overlap($0).isEmpty && boxes[$0].id != .otherServers }
      guard starts[0] < row.x || isAdrift && slack.element > 0 else { break }
      widths[slack.offset] -= 1
      starts = Self.starts(widths, anchors, in: row)
    }
    for (index, box) in boxes.enumerated() {
      let height = box.height(within: row.height)
      let frame = Rect(
        x: starts[index], y: isAbove ? row.maxY - height : row.y, width: widths[index],
        height: height)
      items.append(Item(box: box, frame: frame))
      let anchor = anchors[index]
      guard !overlap(index).isEmpty, box.id != .otherServers else { continue }
      let (top, bottom) = isAbove ? (frame.maxY, anchor.y) : (anchor.maxY, frame.y)
      let x = min(max(overlap(index).first!, anchor.x + anchor.width / 2), overlap(index).last!)
      let line = Rect(x: x, y: top, width: 1, height: bottom - top)
      connectors.append(Item(box: box, frame: line))
    }
  }

  /// Returns the x position of each box. Each box is centered on its anchor and then shifted so
  /// that no boxes overlap. If the boxes don't fit, they overflow the row's left edge.
  private static func starts(_ widths: [Int], _ anchors: [Rect], in row: Rect) -> [Int] {
    var starts: [Int] = []
    for (index, anchor) in anchors.enumerated() {
      let free = index == 0 ? row.x : starts[index - 1] + widths[index - 1] + 1
      starts.append(max(free, anchor.x + (anchor.width - widths[index]) / 2))
    }
    for index in starts.indices.reversed() {
      let end = index == starts.count - 1 ? row.maxX : starts[index + 1] - 1
      starts[index] = min(starts[index], end - widths[index])
    }
    return starts
  }

  // MARK: List

  /// Lays out the boxes as a vertical list. Each box starts with one row, and spare rows are used
  /// to expand as many boxes as possible.
  private mutating func stack(_ all: [DiagramBox], in area: Rect) {
    let isFocused = all.contains(where: \.isSelected)
    var boxes = all
    for id in [BoxID.dataCenter, .users, .dns] where boxes.count > area.height && !isFocused {
      boxes.removeAll { $0.id == id && $0.bottleneck == nil }
    }
    var heights = boxes.map { _ in 1 }
    let order =
      boxes.indices.filter { boxes[$0].isSelected }
      + boxes.indices.filter { boxes[$0].id == .tier(.web) }
      + boxes.indices.filter { boxes[$0].machines.first?.utilization != nil }
      + boxes.indices
    for index in order where heights[index] == 1 && !boxes[index].machines.isEmpty {
      let spare = area.height - heights.reduce(0, +)
      // The selected box is always expanded, so that the selected machine is visible.
      let room = max(spare + 1, boxes[index].isSelected ? min(4, area.height) : 1)
      let wanted = min(boxes[index].machines.count + 2, 10)
      if room >= min(wanted, 4) { heights[index] = min(room, wanted) }
    }
    let selected = boxes.firstIndex(where: \.isSelected) ?? 0
    var y = area.y - max(0, heights[...selected].reduce(0, +) - area.height)
    for (box, height) in zip(boxes, heights) {
      items.append(Item(box: box, frame: Rect(x: area.x, y: y, width: area.width, height: height)))
      y += height
    }
  }
}
