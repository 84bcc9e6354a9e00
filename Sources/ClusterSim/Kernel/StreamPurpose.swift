/// What a stream of random numbers is used for. Each purpose has its own stream, so adding a
/// purpose does not change the numbers that the others draw.
enum StreamPurpose: UInt64 {
  case network = 1
  case workload, arrivals, host
  /// Chooses which replicas to contact when a request goes to only some of them.
  case targets = 301
  /// Chooses which subkey to read when a hot key has been split into several.
  case split = 601
  /// Chooses when multi-key queries arrive and which keys they read.
  case queries = 602
  /// Draws the election timeouts of Raft servers.
  case raft = 401
  /// `raftTrial` and `raftElection` are for randomized tests of Raft outside a cluster.
  case raftTrial = 33
  case raftElection = 402
  /// Chooses the targets of SWIM's pings and indirect pings. Each node has its own stream.
  case membership = 501
  case cacheLifetimes = 40
  /// Draws the random part of a client's backoff before a retry.
  case retries = 701
  /// Draws the times at which jobs arrive at the message queue.
  case jobs = 901
  /// Chooses when updates for browsers are created, and when each browser first polls for them.
  case deferred = 902
  case replicaDelays = 41
  /// Chooses the web server for a request, including the two candidates that a load balancer
  /// compares.
  case balancing = 801
  /// Draws the samples for forecasts. The simulated cluster's behavior does not depend on this
  /// stream.
  case forecast = 42
}
