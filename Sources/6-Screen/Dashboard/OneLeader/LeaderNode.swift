import CellUI
import ClusterSim
import Formatting
import Studies

/// A host in the picture of a replica group: its name, its role and its load, and then the writes that only it
/// has, or else its lag.
struct LeaderNode {
  enum Form {
    /// One row of a box. It takes a second one for its writes, if that is free.
    case row
    case twoRows
    /// A box of its own, on the map.
    case card
  }

  private let facts: NodeFacts
  private let member: GroupMember?
  private let latest: Leadership?
  private let scene: Scene
  private var host: HostView { facts.host }
  /// Otherwise a node has other groups too, and a row of its own in panel 3.
  private let isWholeCluster: Bool

  init(_ facts: NodeFacts, _ member: GroupMember?, _ latest: Leadership?, _ scene: Scene) {
    (self.facts, self.member, self.latest, self.scene) = (facts, member, latest, scene)
    isWholeCluster = LeaderPicture.nodeRows(scene.simulation) != nil
  }

  func draw(as form: Form, _ canvas: inout Canvas) {
    let name = scene.label(host, width: scene.nameWidth)
    let scissors = Phrase.bold(facts.isBeyondPartition ? " ✂" : "", .failed)
    let (roles, writes) = (roles(canvas.glyphs), isWholeCluster ? writesOnlyHere : [])
    let lag =
      member.flatMap { $0.leads || $0.isPrimary || facts.hasDiverged ? nil : $0.lagWords } ?? []
    var (x, end) = (0, canvas.width - 1)
    if form == .card {
      canvas.frame(Style(host.state == .up ? .location(host.location) : .failed))
      x = canvas.phrase(1, 0, " " + name + scissors + " ", end: end)
      // A role that takes both rows leaves none for the rest.
      let room = canvas.width - 2
      let lines =
        roles.first { $0.columns <= room }.map { [$0] } ?? roles.last!.broken(at: room, after: [""])
      canvas.centered(
        1, [lines?[0] ?? Phrase(roles[0].text.prefix(room - 1) + "…", roles[0].parts[0].style)])
      canvas.centered(2, (lines ?? []).dropFirst() + writes + lag)
    } else {
      let start = (name.leftAligned(scene.nameWidth) + scissors) + " "
      let role = roles.first { start.columns + $0.columns < canvas.width } ?? roles.last!
      x = canvas.phrase(1, 0, start + role, end: canvas.width)
    }
    if host.id == scene.selectedHost?.id, isWholeCluster {
      canvas.pointer(form == .card ? 1 : 0, 0)
    }
    if host.state == .up, host.kind == .storage, form != .row || canvas.width >= 48 {
      let rate = " \(NumberFormat.compact(Int(host.servedPerSecond.rounded()))) ops/s"
      let shown = Phrase.longest([.soft(rate + (form == .card ? " " : ""))], within: end - x - 1)
      canvas.phraseRight(end, 0, shown)
      end -= 12
    }
    guard form != .card else { return }
    // Lags stand in one column if all have room there.
    let isBelow = form == .twoRows || canvas.height > 1 && !writes.isEmpty
    let column = isBelow ? scene.nameWidth + 2 : max(x + 1, end >= 29 ? scene.nameWidth + 11 : 0)
    let room = (isBelow ? canvas.width : end + 1) - column
    canvas.phrase(column, isBelow ? 1 : 0, .longest(writes + lag, within: room))
  }

  /// The writes at risk that the node took, or else the lost ones that it keeps, or else those by which it has
  /// diverged. From long to short.
  private var writesOnlyHere: [Phrase] {
    if let risk = scene.writesAtRisk.first(where: { $0.holder == host.id }) {
      let only = counted(risk.count, "write is", "writes are") + " only here"
      let writes = counted(risk.count, "write") + " at risk"
      return [risk.isShared ? writes : only, writes, NumberFormat.count(risk.count) + " at risk"]
        .map { .bold($0, .stale) }
    }
    let lost = scene.simulation.lostWrites.stranded.count { $0.strandedOn == host.id }
    let texts = [
      counted(lost, "lost write is", "lost writes are") + " here", counted(lost, "lost write"),
      NumberFormat.count(lost) + " lost",
    ]
    guard lost == 0 else { return texts.map { .bold($0, .failed) } }
    guard facts.hasDiverged, let primary = (latest?.host).map(scene.name) else { return [] }
    return [.soft("has writes that \(primary) lacks"), .soft("has extra writes")]
  }

  /// The role with any fault, from long to short.
  private func roles(_ glyphs: Glyphs) -> [Phrase] {
    let truth = Words.truth(host, glyphs)
    guard host.state == .up else {
      let word = "\(truth.glyph) " + (host.state == .killed ? "dead" : truth.word)
      let former = host.id == latest?.host ? [word + " " + scene.leaders.word] : []
      return (former + [word]).map { .bold($0, .failed) }
    }
    var role = Phrase.soft(outsider(truth))
    if let member {
      // Most nodes are plain replicas, so their dot would only hide the marks of the others.
      let isDeposed = member.isPrimary && scene.leaders.leads[host.id]?.claims ?? 0 > 0
      role =
        (member.mark.glyph == glyphs.alive ? Phrase(member.mark.word) : member.mark.phrase)
        + .bold(isDeposed ? ", deposed" : "", .failed)
    }
    let faults = facts.fault.map { [", \($0)", " ≈"].map { role + .bold($0, .stale) } } ?? [role]
    let repairs = facts.hasDiverged ? [" reinitializes it", " repairs it"] : []
    return repairs.map { faults[0] + " " + .key("r") + .soft($0) } + faults
  }

  /// The word for a running host that is not in the group.
  private func outsider(_ truth: Mark) -> String {
    guard host.kind == .storage else { return "voter" }
    if let lead = scene.leaders.mark(host.id) { return lead.text }
    if [.joining, .leaving].contains(host.ringRole) || host.phase != .serving { return truth.word }
    let abstains = scene.simulation.configuration.nodes.contains {
      $0.name == host.name && !$0.properties.votes
    }
    return abstains ? "learner" : scene.leaders.groups == 1 ? "spare" : "other shard"
  }
}
