import CellUI
import ClusterSim
import Formatting
import Studies

/// Builds the text of the topology dialog, which shows the state of the links between locations in
/// each direction.
enum TopologyText {
  static func lines(_ scene: Scene, _ writer: inout LineWriter) {
    let simulation = scene.simulation
    let names = simulation.locationNames
    for (index, name) in names.enumerated() {
      let nodes = scene.nodes.filter { $0.location == index && $0.state != .left }
      writer.heading(name)
      let outcomes = scene.diagnosis.byLocation[index]
      if outcomes.total > 0 {
        writer.pair("clients", NumberFormat.percent(outcomes.share(\.succeeded)) + " available")
      }
      let stalled = simulation.metrics.clientMetrics(of: index).stalled
      if stalled > 0 {
        writer.pair("waiting", counted(stalled, "request") + ", for over \(Outcomes.stallAfter)")
      }
      for zone in nodes.map(\.zone).uniqued {
        let here = nodes.filter { $0.zone == zone }.map { node -> String in
          let truth = Words.truth(node, .ascii)
          return truth.isNormal ? node.name : "\(node.name) (\(truth.word))"
        }
        writer.pair(
          zone.map { "zone \(simulation.zoneNames[$0])" } ?? "nodes", here.joined(separator: " "))
      }
      for other in names.indices {
        let view = simulation.links(from: index, to: other)
        let (text, style) = describe(view)
        guard view.pairs > 0 else { continue }
        writer.pair(other == index ? "inside" : "to \(names[other])", text, style)
      }
    }
    writer.add("")
    writer.add(
      "Latencies are one-way: base latency plus mean jitter, excluding queueing. "
        + "Each direction can be blocked separately. "
        + "The commands `partition`, `lossy` and `delay` degrade links; `heal` repairs them.",
      .soft)
  }

  /// Describes the links by their latency or, if they are faulty, by the fault.
  private static func describe(_ view: LinksView) -> (text: String, style: Style) {
    let latency = view.latency.map { NumberFormat.millisecondDigits($0 / 1e6) + "ms" } ?? "sampled"
    if view.blocked == view.pairs { return ("PARTITIONED", Style(.failed, .bold)) }
    if view.blocked > 0 { return ("\(view.blocked)/\(view.pairs) blocked", Style(.failed, .bold)) }
    guard view.degraded > 0 else { return (latency, .text) }
    let added =
      view.added > 0 ? " +\(NumberFormat.millisecondDigits(Double(view.added) / 1e6))ms" : ""
    return ("\(latency)\(added), \(view.degraded)/\(view.pairs) degraded", Style(.strong, .bold))
  }
}
