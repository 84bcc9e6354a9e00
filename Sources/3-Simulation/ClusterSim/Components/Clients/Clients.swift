import Consistency

/// The clients: their workload, their retries, and the checks on the responses that they get.
package struct Clients {
  var workloadStream: RandomStream
  var splitStream: RandomStream
  var sampler: KeySampler { didSet { homes = nil } }
  /// Nil until a request needs them.
  var homes: KeyHomes?
  /// The number of requests taken from the workload trace so far.
  var tracePosition = 0
  /// Hot keys that are split into subkeys.
  var splits: [KeySplit] = []
  /// A counter that increases whenever a hot key is split into subkeys or one of the subkeys
  /// becomes readable.
  var splitRevision = 0
  var retries: ClientRetries
  var drivers = Drivers()
  var nextProcess: UInt32 = 0
  var nextWrite: UInt64 = 0
  var burst = 1.0
  var hotShare: Double?
  /// The key that gets `hotShare` of the requests.
  static var hotKey: UInt32 { 0 }
  /// A key for which the workload sends nothing, because a `QuorumTrial` needs it to itself.
  var mutedKey: UInt32?
  var queries: Queries
  var siblingSessions = SiblingSessions()
  var recorder: RunRecorder<HistoryLine>?
  var readRecorder: RunRecorder<UInt32>?
  var checker = LiveChecker()
  /// The trace numbers of the unfinished reads and writes that the user issued manually.
  package var userOperations: [UInt64] = []
  /// Every request by hand of the run, with its trace number.
  var requestsByHand: [(action: Action, trace: UInt64, sent: Instant)] = []

  init(_ configuration: ClusterConfiguration) {
    let seed = configuration.seed
    splitStream = RandomStream(seed: seed, for: .split)
    workloadStream = RandomStream(seed: seed, for: .workload)
    queries = Queries(seed: seed)
    retries = ClientRetries(seed: seed, locations: configuration.locations.count)
    sampler = Self.sampler(for: configuration.settings, configuration.trace)
  }

  static func sampler(for settings: Settings, _ trace: KeyTrace?) -> KeySampler {
    if let trace { return KeySampler(weights: trace.weights) }
    let workload = settings.workload
    if workload.families { return KeySampler(weights: workload.familyWeights) }
    return KeySampler(workload.configuredDistribution, count: workload.keys)
  }
}

extension Clients {
  /// Stores the initial version of a key on its replicas.
  mutating func preload(_ key: UInt32, _ groups: inout ReplicaGroups, _ world: inout World) {
    for replica in groups.servers.replicaNodes(of: key, world)
    where world.properties(of: replica, for: key).isSeeded {
      world.hosts[replica.index].store.apply(.initial, to: key)
    }
  }
}
