import ClusterSim
import Formatting
import Studies

// What the clients get.
extension Scene {
  /// That of one data center's clients. Nil if they have sent nothing in the diagnosed period, or if a fault or
  /// a failover since then may have changed it.
  func experience(in location: Int) -> ClientExperience? {
    // A failover during a partition can swap the sides' shares.
    let hasFailedOver =
      lesson == nil && situation.isPartitioned && leaders.groups == 1
      && simulation.leaderships.last?.from ?? .zero > diagnosis.end
    let outcomes = diagnosis.byLocation[location]
    return isMeasuring || hasFailedOver || outcomes.total == 0 ? nil : experience.alike(outcomes)
  }

  /// Who is served, if several data centers have clients, and those of each get all or nothing.
  var services: [(location: Int, service: ClientExperience.Service)]? {
    let locations = simulation.locationNames.indices.filter { !hasNoClients(in: $0) }
    let known = locations.compactMap { location in
      experience(in: location)?.service.map { (location: location, service: $0) }
    }
    return known.count > 1 && known.count == locations.count ? known : nil
  }

  func hasNoClients(in location: Int) -> Bool {
    simulation.metrics.requests.totals[location].total == 0 && diagnosis.outcomes.total > 100
      && diagnosis.stalledCount == 0
  }

  /// Whether every request is a query of several keys.
  var sendsOnlyQueries: Bool { settings.workload.queryShare >= 1 }
  var requestNoun: String { sendsOnlyQueries ? "queries" : "requests" }

  /// Such as `12 requests`.
  func requests(_ count: Int) -> String {
    counted(count, sendsOnlyQueries ? "query" : "request", requestNoun)
  }

  /// The share of the queries of several keys that are not served. Beside a lesson's text, it is the one
  /// that the text quotes.
  var unservedQueries: Double? {
    lesson?.quotedValue(of: "queries.availability", in: simulation).map { 1 - $0 }
      ?? simulation.queryOutcomes?.outcomes(in: diagnosis.window).afterOneSecond.share(\.unserved)
  }
}
