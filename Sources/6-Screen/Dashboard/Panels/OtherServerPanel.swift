import CellUI
import ClusterSim
import Formatting

/// Shows the counters of a server outside the storage cluster, such as a SQL database or a message
/// queue. If the cluster has no web tier, this view replaces the cache panel. Otherwise the
/// counters appear in the server's details dialog.
enum OtherServerPanel {
  /// The labels of the metrics whose names don't say what they count.
  private static let labels = ["bank.vanished": "lost transfers", "bank.unsent": "rejected"]

  static func tier(_ simulation: Simulation) -> TierCatalog.Record? {
    simulation.hasWebTier ? nil : TierCatalog.all.first { $0.flow(simulation) != nil }
  }

  static func draw(_ tier: TierCatalog.Record, _ scene: Scene, _ canvas: inout Canvas) {
    let simulation = scene.simulation
    let title = tier.name.capitalizedFirst
    // Omit the tier's last metric, the time per request. That metric is useful only for a tier on
    // the clients' request path.
    let metrics = tier.definitions.dropLast().map { metric in
      let value = metric.value(simulation)
      return (
        name: labels["\(tier.name).\(metric.name)"]
          ?? String(metric.name.map { $0 == "_" ? " " : $0 }),
        value: metric.isCounter || metric.unit == .count && value ?? 0 >= 1000
          ? NumberFormat.count(Int(value ?? 0)) : metric.unit.text(value)
      )
    }
    guard canvas.height >= 5 else {
      CachePanel.drawTitle(title, scene, &canvas)
      let first = metrics.prefix(2).map { Phrase.soft($0.name + " ") + .strong($0.value + "  ") }
      canvas.phrase(1, 1, first.joined(""))
      return
    }
    CachePanel.drawTitle(title, note: .soft("since the start"), scene, &canvas)
    for (y, metric) in metrics.enumerated() where y + 1 < canvas.height {
      canvas.text(2, y + 1, metric.name, .soft)
      canvas.textRight(canvas.width - 1, y + 1, metric.value, .strong)
    }
  }
}
