import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws the logs of the followed key's group over time, a lane for each node.
///
///     n1 east ███★ primary███▚▚ 905 writes lost ▚▚ stepped down: it reached no majority
///                            ✂ partition ───────────────────────────────────────────────
///     n2 west ██████████████································███★ primary, promoted██████
///                                                 ├─ no primary for 10s ─┤
struct LogChart {
  private typealias Fate = LogLane.Fate

  private let scene: Scene
  /// Those that have led come first if not all fit.
  let lanes: [LogLane]
  private let leaderships: [Leadership]

  /// The longest time that the chart covers, which the lanes' record exceeds.
  private static let longest = 240.0

  init(_ scene: Scene) {
    let (simulation, group) = (scene.simulation, scene.followedGroup)
    self.scene = scene
    leaderships = simulation.leaderships.filter { $0.group == group }
    lanes = simulation.logLanes(ofGroup: group).sorted {
      (simulation.host($0.host).location, $0.host) < (simulation.host($1.host).location, $1.host)
    }
  }

  /// The faults that may be named.
  private var faults: [FaultTimeline] { scene.hidesCause ? [] : scene.simulation.faults }

  /// Thirty seconds ago, or else just before the latest faults and what they set off.
  var since: Instant {
    let usual = scene.now - .seconds(OutcomeChart.span)
    let recent = faults.filter { $0.endedAt ?? scene.now > usual }.map { $0.at - .seconds(4) }
    return max(scene.now - .seconds(Self.longest), min(usual, recent.min() ?? usual))
  }

  // MARK: Words

  private func count(_ slots: [Int: Int], since start: Instant) -> Int {
    slots.reduce(0) { $0 + (time(ofSlot: $1.key + 1) > start ? $1.value : 0) }
  }

  private func time(ofSlot slot: Int) -> Instant { .zero + LogLane.resolution * slot }

  var sentences: [Phrase] {
    let since = since
    func harm(_ slots: KeyPath<LogLane, [Int: Int]>) -> (count: Int, names: String)? {
      let own = lanes.map {
        (name: scene.name($0.host), count: count($0[keyPath: slots], since: since))
      }
      .filter { $0.count > 0 }
      return own.isEmpty || scene.hidesCause
        ? nil : (own.map(\.count).reduce(0, +), own.map(\.name).listed)
    }
    if let (count, names) = harm(\.lost) {
      let text =
        "\(counted(count, "write")) that \(names) acknowledged \(plural(count, "is", "are")) lost."
      return [.bold(text, .failed), "Their clients had been told that they were saved."]
    }
    if let (count, names) = harm(\.atRisk) {
      return [
        .bold(
          "\(names) has acknowledged \(counted(count, "write")) that no successor has.", .stale),
        "A failover would lose them.",
      ]
    }
    return [
      .strong("Each lane is a node's log, and is filled while that grows."),
      "None of these writes is lost.",
    ]
  }

  func legend(isPlain: Bool) -> Phrase {
    let shown = Set(lanes.flatMap(\.fates.values))
    let names: [(Fate, String)] = [
      (.acknowledged, "acknowledged"), (.replicated, "replicated"), (.logged, "unacknowledged"),
      (.atRisk, "at risk"), (.lost, "lost"),
    ]
    return names.filter { shown.contains($0.0) }.map { fate, name in
      Phrase(String(isPlain ? Self.pattern(fate) : "■"), Self.style(fate)) + .soft(" " + name)
    }.joined("  ")
  }

  private static func style(_ fate: Fate) -> Style {
    switch fate {
    case .replicated: Style(.fresh, shade: 13)
    case .logged: Style(.soft, shade: 9)
    case .acknowledged: Style(.freshArea, shade: StackedOutcomes.shade)
    case .atRisk: Style(.staleArea, shade: StackedOutcomes.shade)
    case .lost: Style(.failedArea, shade: StackedOutcomes.shade)
    }
  }

  /// What tells a fate where there are no shades of color. A canvas gives the areas their own patterns.
  private static func pattern(_ fate: Fate) -> Unicode.Scalar {
    fate == .replicated ? "▒" : fate == .logged ? "░" : "█"
  }

  // MARK: The picture

  /// With a row between two lanes, one for the time without a leader, and the axis.
  func rows(laneHeight: Int) -> Int { lanes.count * (laneHeight + 1) + 1 }

  func draw(since: Instant, _ canvas: inout Canvas) {
    let step = max(1, min(7, (canvas.height - 1) / max(1, lanes.count)))
    let laneHeight = [1, 1, 2, 2, 3, 3, 4][step - 1]
    let shown = fitting(rows: step == 1 ? canvas.height - 2 : lanes.count)
    let places = scene.simulation.shortLocationNames
    let placeWidth =
      places.count > 1 && canvas.width >= 70 ? min(8, places.map(\.columns).max()!) + 1 : 0
    let left = scene.nameWidth + placeWidth + 2
    let span = TimeSpan(
      last: (scene.now - since).seconds, before: scene.now, width: canvas.width - left)
    guard span.width > 8 else { return }
    for (index, lane) in shown.enumerated() {
      let (host, y) = (scene.simulation.host(lane.host), index * step)
      canvas.clickable(y: y, rows: laneHeight, .host(lane.host))
      if let node = scene.index(of: lane.host) { NodesPanel.drawName(scene, node, &canvas, 0, y) }
      if placeWidth > 0 {
        canvas.text(
          scene.nameWidth + 2, y, scene.short(places[host.location], placeWidth - 1), .soft)
      }
      canvas.inside(Rect(x: left, y: y, width: span.width, height: laneHeight)) {
        draw(lane, span, &$0)
      }
      guard index > 0, step > laneHeight else { continue }
      canvas.inside(Rect(x: left, y: y - (step - laneHeight + 1) / 2, width: span.width, height: 1))
      {
        drawPartitions(between: shown[index - 1].host, and: lane.host, span, &$0)
      }
    }
    let end = (shown.count - 1) * step + laneHeight
    if shown.count < lanes.count { canvas.text(1, end, "+\(lanes.count - shown.count)", .soft) }
    canvas.inside(Rect(x: left, y: end, width: span.width, height: 1)) {
      drawLeaderCounts(span, &$0)
    }
    canvas.inside(Rect(x: left, y: end + 1, width: span.width, height: 1)) {
      TimeAxis.draw(scene, span, &$0)
    }
  }

  private func fitting(rows: Int) -> [LogLane] {
    let kept = (leaderships.reversed().map(\.host) + lanes.map(\.host)).uniqued.prefix(max(1, rows))
    return lanes.filter { kept.contains($0.host) }
  }

  /// The periods in which a leader served.
  private func periods(of leadership: Leadership) -> [Range<Instant>] {
    let end =
      (scene.hidesCause ? leadership.servedUntil : LeadershipView.end(of: leadership, scene))
      ?? scene.now
    let edges =
      [leadership.from] + leadership.pastFencings.flatMap { [$0.lowerBound, $0.upperBound] } + [end]
    return stride(from: 0, to: edges.count, by: 2).map { edges[$0]..<max(edges[$0], edges[$0 + 1]) }
  }

  private func draw(_ lane: LogLane, _ span: TimeSpan, _ canvas: inout Canvas) {
    let (host, bottom) = (scene.simulation.host(lane.host), canvas.height - 1)
    let led = leaderships.filter { $0.host == lane.host }
    let (served, stops) = (
      led.flatMap(periods), faults.filter { $0.action.stopsHost && $0.host == host.name }
    )
    func isStopped(at time: Instant) -> Bool {
      stops.contains { $0.at <= time && time < $0.endedAt ?? scene.now }
    }
    let length = LogLane.resolution.nanoseconds
    // A log's growth is noted when a slot ends, so the last one stands for the one that is under way.
    let current = Int(scene.now.nanoseconds / length)
    let fates: [Fate?] = (0..<span.width).map { x in
      let (from, to) = (span.time(of: x).nanoseconds, span.time(of: x + 1).nanoseconds - 1)
      guard to >= 0, !isStopped(at: span.time(of: x)) else { return nil }
      return (Int(max(0, from) / length)...Int(to / length)).compactMap {
        lane.fates[$0] ?? ($0 == current && host.state == .up ? lane.fates[$0 - 1] : nil)
      }.map { scene.hidesCause ? min($0, .acknowledged) : $0 }.max()
    }
    for (x, fate) in fates.enumerated() {
      let time = span.time(of: x)
      if let fate {
        canvas.vline(
          x, 0, canvas.height, Self.style(fate), canvas.hasShades ? "█" : Self.pattern(fate))
      } else if served.contains(where: { $0.contains(time) }) {
        canvas.put(x, bottom, "━", scene.colors[host])
      } else if time >= .zero, !isStopped(at: time) {
        canvas.put(x, bottom, "·", Style(.rule))
      }
    }
    var labels = Labels(in: canvas.bounds)
    for (at, row, wordings) in events(of: lane, led, stops, span) where at <= scene.now {
      let y = min(row, bottom)
      guard let (x, text) = labels.place(wordings, x: span.column(of: at), y: y, mayShift: true)
      else { continue }
      canvas.phrase(x, y, text)
      // On an area, the label takes its color as a background.
      for column in x..<x + text.columns {
        guard let style = fates[column].map(Self.style), canvas.hasShades || style.role.isArea
        else { continue }
        canvas.restyle(Rect(x: column, y: y, width: 1, height: 1)) { _ in
          Style(.strong, .bold, on: style.role, backgroundShade: style.shade)
        }
      }
    }
  }

  /// A lane's labels, the most important first, each with its row and its wordings from long to short.
  private func events(
    of lane: LogLane, _ led: [Leadership], _ stops: [FaultTimeline], _ span: TimeSpan
  )
    -> [(at: Instant, row: Int, wordings: [Phrase])]
  {
    var events: [(at: Instant, row: Int, wordings: [Phrase])] = []
    for (slots, fate, role) in [(lane.lost, "lost", Role.failed), (lane.atRisk, "at risk", .stale)]
    where !scene.hidesCause {
      // Writes that lie seconds apart belong to two incidents.
      let numbers = slots.keys.filter { time(ofSlot: $0 + 1) > span.start }.sorted()
      let starts = numbers.indices.filter { $0 == 0 || numbers[$0] - numbers[$0 - 1] > 10 }
      for (first, end) in zip(starts, starts.dropFirst() + [numbers.count]) {
        let count = numbers[first..<end].reduce(0) { $0 + slots[$1]! }
        let wordings = [
          counted(count, "acknowledged write"), counted(count, "write"), NumberFormat.count(count),
        ]
        events.append(
          (time(ofSlot: numbers[first]), 1, wordings.map { .bold(" \($0) \(fate) ", role) }))
      }
    }
    let waits = lane.fates.filter { $0.value == .logged && time(ofSlot: $0.key) >= span.start }.keys
      .sorted()
    if let first = waits.first(where: { slot in
      (1...4).allSatisfy { lane.fates[slot + $0] == .logged }
    }) {
      events.append(
        (time(ofSlot: first), 1, [" these writes aren't acknowledged ", " unacknowledged "]))
    }
    for leadership in led.reversed() where leadership.until ?? scene.now > span.start {
      let name = " ★ " + scene.leaders.word
      let wordings = (origin(of: leadership).map { [name + ", " + $0] } ?? []) + [name, "★"]
      // Only the latest leader's label may outlast it.
      let room =
        leadership.until.map { span.column(of: $0) - span.column(of: leadership.from) } ?? .max
      events.append(
        (
          leadership.from, 0,
          wordings.filter { $0.columns < max(2, room) }.map { .strong($0 + " ") }
        ))
      guard let end = leadership.servedUntil, end > span.start,
        !stops.contains(where: { $0.at == end })
      else { continue }
      let successor = leaderships.last {
        $0.from > leadership.from && $0.from <= end && $0.host != lane.host
      }
      let reason =
        leadership.fencedAt != nil
        ? ": it reached no majority" : successor.map { " for " + scene.name($0.host) }
      let stop = scene.hidesCause ? " stopped" : " stepped down"
      events.append(
        (end + LogLane.resolution, 0, [stop + (reason ?? ""), stop].map { Phrase($0) }))
    }
    for stop in stops.reversed() where stop.endedAt ?? scene.now > span.start {
      events.append(
        (
          stop.at + LogLane.resolution, 1,
          [.bold(stop.action.isCrash ? " ✗ down" : " frozen", .failed)]
        ))
    }
    return events
  }

  /// Who made a leader one. Nil for the first primary, which is one from the start.
  private func origin(of leadership: Leadership) -> String? {
    guard scene.settings.storage.engine != .raft else {
      return "elected for term \(leadership.term)"
    }
    guard let before = leaderships.last(where: { $0.from < leadership.from }),
      before.host != leadership.host
    else { return nil }
    let isByHand = scene.simulation.pastActions.contains {
      $0.action.verb == .promote && before.from <= $0.at && $0.at <= leadership.from
    }
    return isByHand
      ? "promoted by hand" : scene.votes.voters.isEmpty ? "promoted" : "promoted by a majority"
  }

  private func drawPartitions(
    between one: NodeID, and other: NodeID, _ span: TimeSpan, _ canvas: inout Canvas
  ) {
    for fault in faults where fault.endedAt ?? scene.now > span.start {
      guard fault.sides.contains(where: { $0.contains(one) != $0.contains(other) }) else {
        continue
      }
      let from = span.column(of: fault.at)
      let width = span.column(of: fault.endedAt ?? scene.now) + 1 - from
      canvas.hline(from, 0, width, Style(.failed))
      canvas.phrase(
        from, 0, .longest(["✂ partition ", "✂"].map { .bold($0, .failed) }, within: width))
    }
  }

  /// Marks the periods without a leader that serves, and those with two.
  private func drawLeaderCounts(_ span: TimeSpan, _ canvas: inout Canvas) {
    let served = leaderships.flatMap(periods)
    let edges = (served.flatMap { [$0.lowerBound, $0.upperBound] } + [scene.now]).uniqued.sorted()
    var labels = Labels(in: canvas.bounds)
    var names: [(x: Int, wordings: [Phrase])] = []
    for (from, to) in zip(edges, edges.dropFirst()).reversed() where to > span.start {
      let count = served.count { $0.contains(from) }
      guard count != 1 else { continue }
      let (x, end) = (span.column(of: from), span.column(of: to))
      canvas.hline(x, 0, end - x + 1, Style(.failed), "━")
      let state = count == 0 ? "no " + scene.leaders.word : "\(count) " + scene.settings.leadersWord
      let text = [" \(state) for \(NumberFormat.duration(to - from)) ", " \(state) "].map {
        Phrase.bold($0, .failed)
      }
      let inner = end - x > text[0].columns + 2 ? x + (end - x - text[0].columns) / 2 : nil
      names.append(
        (inner ?? (end + text[0].columns < span.width ? end + 1 : x - text[0].columns), text))
    }
    for (x, wordings) in names { labels.write(wordings, x: max(0, x), rows: [0], &canvas) }
  }
}
