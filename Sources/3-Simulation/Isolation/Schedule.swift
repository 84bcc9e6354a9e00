/// An interleaving of transactions on one table. Each row has an `id`, which is the key, and a
/// `value`.
public struct Schedule: Sendable {
  public struct Row: Equatable, Sendable {
    public var id: Int
    public var value: Int

    public init(id: Int, value: Int) {
      self.id = id
      self.value = value
    }
  }

  public struct Step: Sendable {
    public var transaction: String
    public var action: Action
    /// The step's source text, without the transaction's name.
    public var text: String
  }

  public enum Action: Equatable, Sendable {
    case read(Condition)
    /// `read … for update`: locks the rows that it finds.
    case lockingRead(Condition)
    case insert(Row)
    case update(Condition, Change)
    case delete(Condition)
    case commit
    case abort
  }

  /// A condition that selects the rows that a statement applies to.
  public enum Condition: Equatable, Sendable {
    case all
    case ids([Int])
    case value(Int)
    /// Matches rows where `value % divisor == remainder`. The associated values are the divisor and
    /// the remainder.
    case remainder(Int, Int)

    func matches(_ row: Row) -> Bool {
      switch self {
      case .all: true
      case .ids(let ids): ids.contains(row.id)
      case .value(let value): row.value == value
      case .remainder(let divisor, let rest): row.value % divisor == rest
      }
    }
  }

  public enum Change: Equatable, Sendable {
    case set(Int)
    case add(Int)

    func applied(to value: Int) -> Int {
      switch self {
      case .set(let new): new
      case .add(let amount): value + amount
      }
    }
  }

  public internal(set) var rows: [Row] = []
  public internal(set) var steps: [Step] = []
}
