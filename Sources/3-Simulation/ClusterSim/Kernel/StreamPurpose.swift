/// What a stream of random numbers is used for. Each purpose has its own stream, so adding a
/// purpose does not change the numbers that the others draw.
enum StreamPurpose: UInt64 {
  case network = 1
  case workload, arrivals, host
  /// Chooses which replicas to contact when a request goes to only some of them.
  case targets = 301
  /// The random stream that picks which subkey to read after a hot key has been split.
  case split = 601
  /// The random stream that decides when multi-key queries arrive and which keys they read.
  case queries = 602
  /// The random stream for the election timeouts of Raft servers.
  case raft = 401
  /// The streams `raftTrial` and `raftElection` are for randomized tests that run Raft on its own,
  /// without a simulated cluster.
  case raftTrial = 33
  case raftElection = 402
  /// Chooses the targets of SWIM's pings and indirect pings. Each node has its own stream.
  case membership = 501
  case cacheLifetimes = 40
  /// Draws the random part of a client's backoff before a retry.
  case retries = 701
  /// The random stream for the times at which jobs arrive at the message queue.
  case jobs = 901
  /// The random stream for the times at which real-time updates are published, and for the time of
  /// each browser's first poll.
  case deferred = 902
  case replicaDelays = 41
  /// The random stream that picks a web server for each request. It also draws the two candidates
  /// when a load balancer compares two servers.
  case balancing = 801
  /// Draws the samples for forecasts. The simulated cluster's behavior does not depend on this
  /// stream.
  case forecast = 42
}

extension RandomStream {
  init(seed: UInt64, for purpose: StreamPurpose, index: UInt64 = 0) {
    self.init(seed: seed, purpose: purpose.rawValue, index: index)
  }
}
