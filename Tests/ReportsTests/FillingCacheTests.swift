import ClusterSim
import FileFormats
import Testing

@testable import Reports
@testable import ScenarioFiles

/// What `run` and `compare` say about a cache that is still filling.
@Suite struct FillingCacheTests {
  /// Every key fits, and is read 18 times per TTL. So it misses once in 19 reads, in the long run.
  private static let everyKeyFits = """
    for: 60s
    cluster: {nodes: {dc: 3}}
    workload: {rate: 100, read_share: 100%, keys: 20000, distribution: uniform}
    cache: {capacity: 20000, ttl: 1h}
    """

  private func run(_ overrides: String...) throws -> ScenarioRun {
    let scenario = try Scenario.read(Array(Self.everyKeyFits.utf8), file: "cache-fits.yaml")
    var run = try ScenarioRun(scenario.applying(overrides: overrides))
    run.finish()
    return run
  }

  private func settledRatio(_ run: ScenarioRun) -> Double? {
    guard case .number(let ratio)? = RunReport.value(run, build: "")["cache"]?["settled_hit_ratio"]
    else { return nil }
    return ratio
  }

  @Test func report_whileFilling_givesTheLongRun() throws {
    let run = try run()
    #expect(RunReport.text(run, build: "").contains("filling: 14% so far; 95% in the long run\n"))
    #expect(abs(try #require(settledRatio(run)) - 18 / 19) < 0.005)
  }

  @Test func report_pastTheLimit_saysOnlyStillFilling() throws {
    let run = try run("cache.ttl=24h", "workload.rate=200")
    #expect(RunReport.text(run, build: "").contains(/still filling: \d+% so far\n/))
    #expect(settledRatio(run) == nil)
  }

  @Test func report_ofAFullCache_hasNoForecast() throws {
    let run = try run("cache.capacity=1000")
    #expect(!RunReport.text(run, build: "").contains("filling") && settledRatio(run) == nil)
  }

  @Test func table_hasHitRatios_wheneverThereIsACache() throws {
    func rows(_ runs: ScenarioRun...) -> [VariantTable.Row] {
      let reports = runs.map { RunReport.value($0, build: "", forecastsFilledCache: true) }
      return VariantTable(reports.map { ([], $0) }, common: []).rows.filter {
        $0.label.contains("hit ratio") || $0.label.contains("long run")
      }
    }
    let (none, full) = (try run("cache.enabled=false"), try run("cache.capacity=4500"))
    #expect(rows(none).isEmpty)
    #expect(rows(none, full).map(\.label) == ["hit ratio"])
    let mixed = rows(none, full, try run(), try run("cache.ttl=24h", "workload.rate=200"))
    #expect(mixed.map(\.label) == ["hit ratio so far", "  in the long run"])
    #expect(mixed[1].cells.map { $0.prefix(2) } == ["-", "22", "94", "st"])
  }
}
