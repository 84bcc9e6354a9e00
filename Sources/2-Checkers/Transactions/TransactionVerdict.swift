/// The result of checking a history of transactions: the anomalies that were found, and the
/// isolation levels that they rule out.
public struct TransactionVerdict: Sendable {
  /// Isolation levels, weakest first. Each forbids everything that the weaker ones forbid.
  public enum Level: String, CaseIterable, Sendable {
    case readUncommitted = "read-uncommitted"
    case readCommitted = "read-committed"
    case snapshotIsolation = "snapshot-isolation"
    case serializable
    case strictSerializable = "strict-serializable"
  }

  /// The kinds of anomaly. Where possible, they use the names from Adya (PhD thesis, MIT 1999) and
  /// from Elle.
  public enum Kind: String, CaseIterable, Sendable {
    case garbageRead = "garbage-read"
    case duplicateElements = "duplicate-elements"
    case incompatibleOrder = "incompatible-order"
    case g0 = "G0"
    case g1a = "G1a"
    case g1b = "G1b"
    case g1c = "G1c"
    case dirtyUpdate = "dirty-update"
    case futureRead = "future-read"
    case `internal`
    case lostUpdate = "lost-update"
    case gSingle = "G-single"
    case gNonadjacent = "G-nonadjacent"
    case g2Item = "G2-item"
    case realtime

    /// The weakest isolation level that forbids this anomaly.
    public var level: Level {
      switch self {
      case .garbageRead, .duplicateElements, .g0: .readUncommitted
      // If two reads disagree on the order of a list's elements, one of the reads saw uncommitted
      // data.
      case .incompatibleOrder, .g1a, .g1b, .g1c, .dirtyUpdate, .futureRead: .readCommitted
      case .internal, .lostUpdate, .gSingle, .gNonadjacent: .snapshotIsolation
      case .g2Item: .serializable
      case .realtime: .strictSerializable
      }
    }

    public var title: String {
      switch self {
      case .garbageRead: "a read of a value that was never written"
      case .duplicateElements: "an appended value appears twice in a list"
      case .incompatibleOrder: "reads disagree on the order of writes"
      case .g0: "dirty write"
      case .g1a: "aborted read"
      case .g1b: "intermediate read"
      case .g1c: "circular information flow"
      case .dirtyUpdate: "a committed write depends on an aborted write"
      case .futureRead: "a transaction read its own future write"
      case .internal: "a read contradicts an earlier operation in its transaction"
      case .lostUpdate: "lost update"
      case .gSingle: "read skew"
      case .gNonadjacent: "long fork"
      case .g2Item: "write skew"
      case .realtime: "a violation of real-time order"
      }
    }
  }

  public struct Anomaly: Sendable {
    public var kind: Kind
    /// The number of anomalies of this kind. Nil if the anomaly is a dependency cycle, because the
    /// search reports only the smallest cycle and does not count the others.
    public var count: Int?
    /// The transactions involved, as indices into the history. If they form a cycle, each must
    /// precede the next, and the last must precede the first.
    public var transactions: [Int]
    /// For a cycle, a sentence for each transaction that explains why it precedes the next. The
    /// sentences call the cycle's first transaction T1.
    public var reasons: [String]
    /// For a cycle, the kind of each dependency: `ww`, `wr`, `rw`, `realtime` or `seen`.
    /// `DependencyGraph.Kind` explains them.
    public var steps: [String] = []
  }

  /// The anomalies, worst first.
  public var anomalies: [Anomaly]

  public func holds(_ level: Level) -> Bool {
    !anomalies.contains {
      Level.allCases.firstIndex(of: $0.kind.level)! <= Level.allCases.firstIndex(of: level)!
    }
  }
}
