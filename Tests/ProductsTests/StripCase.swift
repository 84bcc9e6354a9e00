import TestSupport
import Testing

@testable import ClusterSim
@testable import Products
@testable import ScenarioFiles

/// A case of `RealSystems/failover/strips`: its real runs, and the same trial in the simulation.
struct StripCase {
  struct Run {
    /// By names such as `east reads`.
    var strips: [String: Strip] = [:]
    /// The lost writes, in seconds' worth of one data center's writes.
    var lostSeconds = 0.0
  }

  /// The options of `new`, and the fault as in `rows.txt`.
  let options: String
  let fault: String
  private(set) var real: [Run] = []
  private(set) var simulated = Run()

  /// The fault and its repair.
  var actions: [Action] {
    get throws {
      let words = fault[...].words
      let repair =
        ["kill": "restart \(words[1])", "freeze": "thaw \(words[1])"][words[0]] ?? "heal"
      return try ProductFailure.actions(RealFailoverTests.actions(of: fault) + "," + repair)
    }
  }

  var names: [String] { simulated.strips.keys.sorted() }

  func realStrips(_ name: String) -> [Strip] { real.map { $0.strips[name]! } }

  var agreeing: [String] { names.filter { simulated.strips[$0]!.agrees(with: realStrips($0)) } }

  /// Whether each real run's strip agrees with those of the other runs.
  private func isReproducible(_ name: String) -> Bool {
    let strips = realStrips(name)
    return strips.indices.allSatisfy {
      strips[$0].agrees(with: Array(strips[..<$0] + strips[($0 + 1)...]))
    }
  }

  /// Within 25% or two seconds' worth of the real runs' range.
  var losesAsMany: Bool {
    let (least, most) = (real.map(\.lostSeconds).min()!, real.map(\.lostSeconds).max()!)
    return (least - max(2, least / 4)...most + max(2, most / 4)).contains(simulated.lostSeconds)
  }

  /// Whether the simulation has the loss, and every strip on which the real runs agree.
  var agrees: Bool { losesAsMany && names.filter(isReproducible).allSatisfy(agreeing.contains) }

  static let all = Result {
    try ["postgresql", "redis", "redis-cluster", "mongodb", "etcd"].flatMap { product in
      let trials = RecordedFile("Tests/RealSystems/failover/strips/\(product).txt").text
        .split(separator: "\n\n").map { trial in
          Dictionary(
            uniqueKeysWithValues: trial.split(separator: "\n").map { line in
              let parts = line.split(separator: ": ", maxSplits: 1).map(String.init)
              return (parts[0], parts[1])
            })
        }
      return try trials.map { $0["case"]! }.uniqued.map { name in
        try StripCase(trials.filter { $0["case"] == name })
      }
    }
  }

  private init(_ trials: [[String: String]]) throws {
    let cells = trials[0]["case"]!.split(separator: " | ").map(String.init)
    (options, fault) = (cells[0], cells[1])
    let start = Int(trials[0]["fault_s"]!)!
    for trial in trials {
      var run = Run()
      for (name, value) in trial {
        if name.hasSuffix(" lost") { run.lostSeconds += Double(value)! / Double(trial["rate"]!)! }
        guard name.hasSuffix(" reads") || name.hasSuffix(" writes") else { continue }
        let seconds = value[...].words.flatMap { word in
          let parts = word.split(separator: "*")
          return repeatElement(String(parts[1]), count: Int(parts[0])!)
        }
        run.strips[name] = Strip(seconds: Array(seconds.dropFirst(start)))
      }
      real.append(run)
    }
    let length = real.map { $0.strips.first!.value.seconds.count }.max()!
    try simulate(repairAfter: Int(trials[0]["repair_s"]!)! - start, seconds: length)
  }

  /// Simulated requests arrive at random. At five times the real rate, a second's shares are about as
  /// steady as on the real schedule.
  private static let rate = 50

  private mutating func simulate(repairAfter duration: Int, seconds: Int) throws {
    let cluster = try ProductFailure.cluster(options)
    // The real servers shared one machine, and each shard behaved like one key.
    var simulation = try ProductFailure.simulation(
      options + " --between 0.1ms",
      overrides: [
        "workload.rate=\(2 * Self.rate * cluster.locations.count)", "workload.read_share=50%",
        "workload.keys=\(max(1, cluster.shards.count))", "storage.sharding=range",
        "workload.distribution=uniform",
        "replication.ship_delay=0ms", "observe.traces=65536",
      ])
    let start = simulation.now
    for (action, end) in try zip(actions, [duration, seconds + 5]) {
      try simulation.inject(action)
      simulation.run(until: start + .seconds(Double(end)))
    }
    var letters: [String: [String]] = [:]
    simulation.traces.visit(since: start.nanoseconds) { request in
      let second = Int((request.invoked - start.nanoseconds) / 1_000_000_000)
      guard second < seconds, request.outcome != .pending else { return }
      let name =
        simulation.locationNames[Int(request.location)] + (request.isRead ? " reads" : " writes")
      let kind = request.outcome != .ok ? "fF" : request.isStale ? "sS" : "ow"
      letters[name, default: Array(repeating: "", count: seconds)][second]
        .append(request.ended - request.invoked > 1_000_000_000 ? kind.last! : kind.first!)
    }
    simulated.strips = letters.mapValues(Strip.init)
    simulated.lostSeconds = Double(simulation.lostWrites.count) / Double(Self.rate)
  }
}
