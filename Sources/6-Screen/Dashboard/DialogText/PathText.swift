import CellUI
import ClusterSim
import Formatting

/// The details of a load balancer, a web server or another server of the request path.
enum PathText {
  static func title(_ id: NodeID, _ scene: Scene) -> String {
    let host = scene.simulation.host(id)
    return switch host.kind {
    case .balancer: "Load balancer \(host.name)"
    case .web: "Web server \(host.name)"
    default: "\(host.name) (\(scene.simulation.tierName(of: id)))"
    }
  }

  static func lines(_ id: NodeID, _ scene: Scene, _ writer: inout LineWriter) {
    let simulation = scene.simulation
    let host = scene.shown(id)
    let truth = Words.truth(host, .ascii)
    writer.pair("state", truth.word, truth.style)
    let members = simulation.tierMembers
    if let tier = (members.before + members.behind).first(where: { $0.host == id })?.tier {
      return member(tier, scene, &writer)
    }
    if host.kind == .balancer { balancer(host.location, scene, &writer) }
    if let index = simulation.webServers.firstIndex(of: id) { server(index, scene, &writer) }
    if let tier = scene.simulation.webTierView {
      writer.heading("Little's law (L = lambda x W) for the whole tier, since the start")
      writer.pair("L", "\(NumberFormat.fixed(tier.present, 3)) requests in the tier on average")
      writer.pair(
        "lambda x W",
        "\(NumberFormat.fixed(tier.rate, 2))/s x \(NumberFormat.fixed(tier.residenceTime * 1e3, 2))ms = "
          + NumberFormat.fixed(tier.product, 3))
    }
    writer.add("")
    writer.add(
      "In panel 9, K kills the selected machine, S slows it and L makes its link lossy. "
        + "A load balancer keeps sending requests to a dead web server until health checks fail.",
      .soft)
  }

  /// Adds what happened to the requests that a tier received, and its own metrics of the whole run.
  private static func member(_ tier: String, _ scene: Scene, _ writer: inout LineWriter) {
    guard let record = TierCatalog.all.first(where: { $0.name == tier }) else { return }
    let summary = record.flow(scene.simulation).map { flow in
      let parts = [
        ("succeeded", flow.served), ("forwarded", flow.passed), ("rejected", flow.refused),
        ("lost", flow.lost), ("waiting", flow.waiting),
      ]
      return "\(NumberFormat.count(flow.entered)) received"
        + parts.filter { $0.1 > 0 }.map { ", \(NumberFormat.count($0.1)) \($0.0)" }.joined()
    }
    writer.add(summary ?? "")
    writer.heading("Since the start")
    for metric in record.definitions {
      writer.pair(metric.unit.text(metric.value(scene.simulation)), metric.meaning)
    }
  }

  private static func balancer(_ location: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let view = scene.simulation.balancer(location)
    let path = scene.settings.path
    writer.pair("data center", scene.simulation.locationNames[location])
    writer.pair("policy", "\(path.policy.rawValue): \(path.policy.meaning)")
    writer.pair("sends to", "\(view.used) of \(view.servers) web servers")
    writer.pair(
      "health checks",
      path.checks
        ? "every \(path.checkInterval), timeout \(path.checkTimeout); out of rotation after "
          + "\(path.unhealthy) failed checks, back in rotation after \(path.healthy) successes"
        : "off (path.health.checks)")
    writer.pair("forwarded", "\(NumberFormat.count(view.forwarded)), \(view.open) in progress")
    writer.pair("no response", NumberFormat.count(view.noResponse), style(view.noResponse))
    writer.pair(
      "rejected", "\(NumberFormat.count(view.rejected)) requests while no web server was healthy")
    writer.heading("Web servers, as seen by the load balancer")
    for index in scene.simulation.webServers(ofLocation: location) {
      let server = scene.simulation.webServer(index)
      let truth = Words.truth(scene.shown(server.host), .ascii)
      writer.pair(
        scene.simulation.host(server.host).name, belief(server) + ", really \(truth.word)",
        server.isUsed && truth.isNormal ? .text : Style(.strong))
    }
  }

  private static func belief(_ server: WebServerView) -> String {
    if server.isUsed {
      return server.probes == 0
        ? "in rotation" : "in rotation, \(server.probes) of \(server.threshold) checks failed"
    }
    guard server.isEjected else { return "not in rotation" }
    return "out of rotation, \(server.probes) of \(server.threshold) checks passed"
  }

  private static func server(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let view = scene.simulation.webServer(index)
    func time(_ nanoseconds: Double?) -> String {
      NumberFormat.duration(milliseconds: nanoseconds.map { $0 / 1e6 })
    }
    func times(_ histogram: LatencyHistogram) -> String {
      "mean \(time(histogram.mean))  p50 \(time(histogram.quantile(0.5).map(Double.init)))  "
        + "p99 \(time(histogram.quantile(0.99).map(Double.init)))"
    }
    writer.pair("load balancer", belief(view))
    writer.pair(
      "ejected", "\(counted(view.ejections, "time")); \(view.checksFailed) health checks failed")
    writer.pair(
      "now",
      "\(view.inService) of \(view.workers) workers busy (\(view.working) processing), "
        + "\(view.queued) requests in the queue")
    writer.pair(
      "since the start",
      "\(NumberFormat.percentDigits(view.utilization))% worker utilization: "
        + "\(NumberFormat.percentDigits(view.workingShare))% processing, "
        + "the rest blocked on the cache or database"
    )
    writer.pair(
      "requests",
      "\(NumberFormat.count(view.requests)): \(NumberFormat.count(view.succeeded)) succeeded, \(NumberFormat.count(view.failed)) failed"
    )
    writer.pair(
      "rejected", "\(NumberFormat.count(view.refused)) requests because the queue was full",
      style(view.refused))
    writer.pair(
      "no response",
      "\(NumberFormat.count(view.noResponse)) of \(NumberFormat.count(view.forwarded)) requests; \(view.lost) lost when the server died",
      style(view.noResponse))
    writer.pair("queue time", times(view.waits))
    writer.pair("response time", times(view.responses))
    writer.pair(
      "last sample",
      "\(NumberFormat.rate(view.rate)), p99 \(NumberFormat.duration(milliseconds: view.p99))")
    guard let line = scene.simulation.queueStats(ofWeb: index) else { return }
    writer.pair(
      "M/M/c",
      "type :predictions on the dashboard for the queueing model's prediction "
        + "at \(NumberFormat.fixed(line.rate, 1)) req/s with \(line.servers) workers")
  }

  private static func style(_ count: Int) -> Style { count > 0 ? Style(.failed) : .text }
}
