/// What a cluster promises, and for each guarantee that it doesn't give, why not.
///
/// This is the only place that decides it. Panels, reports and remedies put it into words, and the
/// swarm tests it.
public struct Promises: Equatable, Sendable {
  /// The number of replicas of a key, which is less than `storage.n` if there are too few nodes.
  public let n: Int
  /// How many replies a read or a write waits for, whether that is set as a number or as a level.
  /// Nil if the engine has replica groups, or if the number differs between keys or data centers.
  public let r: Int?
  public let w: Int?
  /// Whether every read quorum has a replica in common with every write quorum. A sloppy or partial
  /// quorum may consist of other nodes, so this alone doesn't make reads fresh.
  public let quorumsOverlap: Bool
  /// What the database promises by itself, and what is left of it behind the caches and queues.
  public let database: Guarantees
  public let clients: Guarantees
  private let terms: ReplicationTerms

  /// The rules of the replica group that tolerates the fewest failures, or those of the ring.
  public var rules: QuorumRules { terms.rules.min { $0.tolerance ?? -1 < $1.tolerance ?? -1 }! }

  /// The rules of one replica group. Without such a group, this is `rules`.
  public func rules(ofGroup group: GroupID) -> QuorumRules {
    terms.groups.groupIDs.contains(group) ? QuorumRules(of: terms.groups[group], terms) : rules
  }

  /// Whether there are as many replicas as a read and a write wait for.
  public var isQuorumPossible: Bool { max(r ?? 0, w ?? 0) <= n }

  /// What a new cluster promises.
  public init(_ configuration: ClusterConfiguration) {
    self = PromiseRecord(fromNowOn: ReplicationTerms(configuration), faults: []).promises
  }

  /// What a run guarantees until something happens to it. That is more than a new cluster promises,
  /// because no power has failed and no write has been retried yet.
  package init(beforeAnyFault configuration: ClusterConfiguration) {
    var record = PromiseRecord()
    record.note(ReplicationTerms(configuration))
    self = record.promises
  }

  init(_ terms: ReplicationTerms, database: Guarantees, clients: Guarantees) {
    (n, r, w) = (terms.n, terms.size(of: .read)?.exact, terms.size(of: .write)?.exact)
    quorumsOverlap = terms.quorums(.read, overlap: .write, of: terms)
    (self.terms, self.database, self.clients) = (terms, database, clients)
  }

  /// Different settings can promise the same.
  public static func == (one: Promises, other: Promises) -> Bool {
    (one.n, one.r, one.w, one.quorumsOverlap) == (other.n, other.r, other.w, other.quorumsOverlap)
      && one.database == other.database && one.clients == other.clients
      && one.terms.rules == other.terms.rules
  }
}

/// What a database can promise its clients.
public enum Guarantee: String, CaseIterable, Sendable {
  /// No acknowledged write is destroyed or overwritten by an acknowledged one that didn't know of it.
  case durability
  /// A read returns the last write that was acknowledged before it began, or a later one.
  case freshReads = "fresh reads"
  case linearizability
}

/// One `Promise` for each `Guarantee`.
public struct Guarantees: Equatable, Sendable {
  public let durability: Promise
  public let freshReads: Promise
  public let linearizability: Promise

  init(_ promise: (Guarantee) -> Promise) {
    durability = promise(.durability)
    freshReads = promise(.freshReads)
    linearizability = promise(.linearizability)
  }

  public subscript(guarantee: Guarantee) -> Promise {
    switch guarantee {
    case .durability: durability
    case .freshReads: freshReads
    case .linearizability: linearizability
    }
  }

  /// The guarantees that the simulated cluster must keep.
  public var kept: [Guarantee] { Guarantee.allCases.filter { self[$0].holdsInModel } }

  /// Whether the last copy of an acknowledged write can be lost. If not, it can only be overwritten.
  public var mayDestroyWrites: Bool { durability.hazards.contains { !$0.onlyOverwrites } }
}

/// Whether one guarantee holds, or why not.
public struct Promise: Equatable, Sendable {
  /// Everything that voids the guarantee, in the order of `Hazard.allCases`.
  public let hazards: [Hazard]
  /// The product's rule that decides this guarantee, if the simulation doesn't have it.
  public let unmodeled: UnmodeledRule?

  /// Nil if the answer depends on a rule that is not modeled.
  public var holds: Bool? { unmodeled == nil ? holdsInModel : nil }
  public var holdsInModel: Bool { hazards.isEmpty }
  /// A sentence that says why the guarantee doesn't hold or can't be judged.
  public var reason: String? { unmodeled?.reason ?? hazards.first?.reason }
}

/// A rule of a real product that decides a guarantee, and that the simulation doesn't have.
public enum UnmodeledRule: Sendable {
  case consumerOffsets, readConcerns, productReads, clientClocks

  public var reason: String {
    switch self {
    case .consumerOffsets: "These are reads by key; consumer offsets are not modeled."
    case .readConcerns:
      "Read concerns are not modeled; the default one can return writes that are rolled back."
    case .productReads: "The real product's reads can be stale in ways that are not modeled."
    case .clientClocks: "The clients' clocks order the writes, and they are not modeled."
    }
  }
}
