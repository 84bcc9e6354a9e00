/// A category of keys, such as users or orders. Functional partitioning keeps each category in
/// separate replica groups.
public enum KeyFamily: Int, CaseIterable, Sendable {
  case users, orders, products

  public var prefix: String {
    switch self {
    case .users: "users:"
    case .orders: "orders:"
    case .products: "products:"
    }
  }

  /// Derives a key's family, such as users or orders, from the key's name. Returns nil if the name
  /// belongs to no family.
  public init?(of name: String) {
    guard let family = Self.allCases.first(where: { name.hasPrefix($0.prefix) }) else { return nil }
    self = family
  }

  /// Returns the replica groups that store this family of keys (such as users or orders). `count`
  /// is the total number of groups, and must be at least the number of families.
  func groups(of count: Int) -> [Int] {
    Array(stride(from: rawValue, to: count, by: Self.allCases.count))
  }
}
