import CellUI
import ClusterSim
import Formatting
import Plots

/// Shows which nodes were leaders during the last 30s, in a line for each replica group. Panel 5 has this
/// view if the cluster has no cache, unless the failover's panel has its one line.
enum LeadershipView {
  static func isShown(_ simulation: Simulation) -> Bool {
    let settings = simulation.settings
    return !settings.cache.enabled && [.raft, .primaryReplica].contains(settings.storage.engine)
      && LeaderPicture.nodeRows(simulation) == nil
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let isOneLine = scene.leaders.groups == 1
    let note =
      isOneLine ? Phrase.longest(notes(scene), within: canvas.width - 27) : .soft("last 30s")
    CachePanel.drawTitle(PanelID.cache.title(in: scene.simulation), note: note, scene, &canvas)
    guard !isOneLine else {
      return drawLine(scene, &canvas, left: 1, y: 1, width: canvas.width - 2)
    }
    let leaderships = recent(scene)
    // If the rows don't all fit, keep the groups without a sound leader, and then those that got or lost one
    // most recently.
    var rows = leaderships.sorted { $0.until ?? $0.from < $1.until ?? $1.from }.reversed().map(
      \.group.index
    ).uniqued
    let faulty = scene.disruptions.compactMap(\.host)
    let troubled = rows.filter { row in
      scene.leaders.groupLeaders[row].map { faulty.contains(scene.name($0)) } ?? true
    }
    let height = max(0, canvas.height - 2)
    let hidden = rows.count - height
    rows = (troubled + rows).uniqued.prefix(height).sorted()
    let step = rows.count * 2 <= height ? 2 : 1
    let left = scene.settings.name(ofGroup: GroupID(number: 10)).columns + 3
    let width = canvas.width - left - 5
    for (index, row) in rows.enumerated() {
      let y = 1 + index * step
      canvas.text(2, y, scene.settings.name(ofGroup: GroupID(index: row)), .soft)
      guard width > 4 else { continue }
      canvas.hline(left, y, width, Style(.rule), "·")
      let own = leaderships.filter { $0.group.index == row }
      for leadership in own {
        let color = scene.colors[scene.simulation.host(leadership.host)]
        // Leaders that come and go within a column must not look like one that lasts.
        let length = end(of: leadership, scene).map { ($0 - leadership.from).seconds }
        let isBrief = length ?? .infinity < OutcomeChart.span / Double(width)
        for x in columns(of: leadership, width: width, scene) {
          canvas.put(left + x, y, isBrief ? "╸" : "━", color)
        }
      }
      if let last = own.last(where: { end(of: $0, scene) == nil }) {
        canvas.phrase(left + width + 1, y, scene.label(last.host))
      }
    }
    let gaps = currentGap(scene) ?? longestGap(leaderships, scene) ?? []
    let more = hidden > 0 ? "+\(hidden) hidden" : nil
    let wordings = (more.map { more in gaps.map { "\(more); \($0)" } } ?? []) + gaps + [more ?? ""]
    canvas.phrase(
      2, canvas.height - 1, .longest(wordings.map(Phrase.soft), within: canvas.width - 2))
  }

  /// What `drawLine` shows, with the time without a leader, from long to short.
  static func notes(_ scene: Scene) -> [Phrase] {
    let own = recent(scene).filter { $0.group == scene.followedGroup }
    let gaps =
      currentGap(scene)?.map { Phrase.bold($0, .failed) }
      ?? longestGap(own, scene)?.map(Phrase.soft)
    return gaps ?? [.soft("last 30s")]
  }

  /// Draws one line for the followed key's group, on which each leader has its name.
  ///
  ///     n1 ━━━━━━━━━━━━━━━·············· n2 ━━━━━━━━━━
  static func drawLine(_ scene: Scene, _ canvas: inout Canvas, left: Int, y: Int, width: Int) {
    guard width > 0 else { return }
    let own = recent(scene).filter { $0.group == scene.followedGroup }
    var leaders = Array(repeating: [NodeID](), count: width)
    for leadership in own {
      for x in columns(of: leadership, width: width, scene)
      where !leaders[x].contains(leadership.host) {
        leaders[x].append(leadership.host)
      }
    }
    var x = ClientsPanel.past(scene) == nil ? column(of: .zero, width: width, scene) : 0
    while x < width {
      let hosts = leaders[x]
      let length = leaders[x...].prefix { $0 == hosts }.count
      let color =
        hosts.count == 1
        ? scene.colors[scene.simulation.host(hosts[0])] : Style(hosts.isEmpty ? .soft : .failed)
      canvas.hline(left + x, y, length, color, hosts.isEmpty ? "·" : "━")
      let name = hosts.isEmpty ? .soft("none") : hosts.map(scene.label).joined(" and ")
      canvas.phrase(
        left + x, y, .longest([Phrase(x > 0 ? " " : "") + name + " "], within: length - 1))
      x += length
    }
  }

  /// The columns of a line of 30s in which a leader served. Like panel 1, the line begins before the run
  /// does, with the group's first leader.
  private static func columns(of leadership: Leadership, width: Int, _ scene: Scene) -> [Int] {
    func column(_ at: Instant) -> Int { Self.column(of: at, width: width, scene) }
    let isFirst = scene.simulation.leaderships.first { $0.group == leadership.group } == leadership
    let past = isFirst && ClientsPanel.past(scene) != nil ? 0..<column(.zero) : 0..<0
    let (from, to) = (column(leadership.from), column(end(of: leadership, scene) ?? scene.now))
    let fenced = leadership.pastFencings.flatMap { column($0.lowerBound)..<column($0.upperBound) }
    let hasScrolledOut = to == 0 && end(of: leadership, scene) != nil
    return past
      + (from..<(hasScrolledOut ? from : max(from + 1, to))).filter {
        $0 < width && !fenced.contains($0)
      }
  }

  private static func column(of time: Instant, width: Int, _ scene: Scene) -> Int {
    let age = (scene.now - time).seconds / OutcomeChart.span
    return max(0, min(width, Int((1 - age) * Double(width))))
  }

  /// The leaderships that reach into the last 30s.
  private static func recent(_ scene: Scene) -> [Leadership] {
    leadershipsOfKeys(scene).filter {
      (scene.now - ($0.until ?? scene.now)).seconds < OutcomeChart.span
    }
  }

  /// Leaves out the groups whose shards have all moved away, whose leaders lead no key.
  private static func leadershipsOfKeys(_ scene: Scene) -> [Leadership] {
    scene.simulation.leaderships.filter { scene.leaders.groupsWithKeys.contains($0.group) }
  }

  /// When the leader stopped serving. A frozen one has, although it doesn't know that yet.
  static func end(of leadership: Leadership, _ scene: Scene) -> Instant? {
    let freeze = Action.freeze(host: scene.name(leadership.host))
    return leadership.servedUntil
      ?? scene.simulation.activeFaultTimelines.first { $0.action == freeze }?.at
  }

  /// Says how long a group that lost its leader during the active faults has been without one.
  private static func currentGap(_ scene: Scene) -> [String]? {
    guard scene.diagnosis.isDisrupted, let fault = scene.disruptions.first else { return nil }
    let groups = Dictionary(grouping: leadershipsOfKeys(scene), by: \.group)
    let ends = groups.filter { $0.value.allSatisfy { Self.end(of: $0, scene) != nil } }
      .map { (at: $0.value.compactMap { Self.end(of: $0, scene) }.max()!, group: $0.key) }
    guard let end = ends.filter({ (fault.at..<scene.now).contains($0.at) }).min(by: <) else {
      return nil
    }
    let length = NumberFormat.duration(scene.now - end.at)
    let text = "no \(scene.leaders.word) for \(length)"
    guard scene.leaders.groups > 1 else { return [text] }
    let brief =
      "none for "
      + (scene.now - end.at < .seconds(1) ? length : "\(scene.wholeSeconds(since: end.at))s")
    return [text, brief].map { scene.settings.name(ofGroup: end.group) + ": " + $0 }
  }

  /// Names the longest time that passed between two leaders of a group after a fault, or in which one was
  /// fenced.
  private static func longestGap(_ leaderships: [Leadership], _ scene: Scene) -> [String]? {
    var longest = SimDuration.zero
    for leadership in leaderships {
      // Behind a partition, the old leader keeps its role while it serves nobody, so no gap is known.
      let isApart = scene.simulation.faults.contains {
        $0.action.isPartition && $0.at <= leadership.from
          && leadership.from <= $0.endedAt ?? scene.now
      }
      if isApart { return nil }
      for fencing in leadership.pastFencings
      where fencing.lowerBound > scene.simulation.faults.first?.at ?? scene.now {
        longest = max(longest, fencing.upperBound - fencing.lowerBound)
      }
      guard
        let previous = leaderships.last(where: {
          $0.group == leadership.group && $0.from < leadership.from
        }), let end = previous.servedUntil,
        scene.simulation.faults.contains(where: {
          $0.at <= leadership.from && (previous.from < $0.at || end <= $0.endedAt ?? scene.now)
        })
      else { continue }
      longest = max(longest, leadership.from - end)
    }
    guard longest > .zero else { return nil }
    let length = NumberFormat.duration(longest)
    return ["longest gap: \(length) without a \(scene.leaders.word)", "longest gap: \(length)"]
  }
}
