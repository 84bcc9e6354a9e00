import ClusterSim
import FileFormats

extension RunReport {
  /// The report's `promises`: what is still guaranteed at the end of the run, and why not the rest.
  static func promises(_ simulation: Simulation) -> JSONValue {
    func json(_ promise: Promise) -> JSONValue {
      .object([
        ("holds", promise.holds.map(JSONValue.bool) ?? .null),
        ("reason", .string(promise.reason)),
      ])
    }
    func json(_ guarantees: Guarantees) -> JSONValue {
      .object([
        ("durability", json(guarantees.durability)), ("fresh_reads", json(guarantees.freshReads)),
        ("linearizability", json(guarantees.linearizability)),
      ])
    }
    let promises = simulation.promisesOfRun
    return .object([("database", json(promises.database)), ("clients", json(promises.clients))])
  }
}
