import ClusterSim
import Testing

@testable import Reports
@testable import ScenarioFiles

/// The metrics that tiers declare appear in every report.
@Suite struct TierReportTests {
  /// All tiers on the path of a request; databases with their own workload are not on it.
  private static let tiersOfShop = TierCatalog.all.filter {
    !["bank", "feed", "tickets", "posts"].contains($0.name)
  }

  private func shop() throws -> ScenarioRun {
    var run = try ScenarioRun(
      try #require(try Catalog.builtIn("web-shop")), for: .seconds(21))
    run.finish()
    return run
  }

  /// Each request that came into a tier is in exactly one of the other counts.
  @Test func json_addsUpInEveryTier() throws {
    guard case .object(let tiers) = RunReport.tiers(try shop().simulation) else {
      Issue.record("the tiers are no object")
      return
    }
    #expect(Set(tiers.map(\.key)) == Set(["web"] + Self.tiersOfShop.map(\.name)))
    for tier in tiers {
      guard case .object(let fields) = tier.value else {
        Issue.record("\(tier.key) is no object")
        continue
      }
      func count(_ name: String) -> Int {
        if case .integer(let count)? = fields.first(where: { $0.key == name })?.value {
          count
        } else {
          -1
        }
      }
      let parts = ["answered", "passed", "refused", "lost", "waiting"].map(count)
      #expect(count("in") >= 100 && count("in") == parts.reduce(0, +), "\(tier.key): \(parts)")
    }
  }

  @Test func tierMetrics_areInOpenMetricsAndConditions() throws {
    let simulation = try shop().simulation
    let text = OpenMetrics.text(simulation)
    for tier in TierCatalog.all {
      #expect(
        text.contains("clustertop_\(tier.name)_requests{")
          == Self.tiersOfShop.contains { $0.name == tier.name })
      for metric in tier.definitions {
        #expect(MetricCatalog.find("\(tier.name).\(metric.name)") != nil, "\(metric.name)")
      }
    }
    #expect(text.contains("clustertop_cdn_fetches_total"))
  }
}
