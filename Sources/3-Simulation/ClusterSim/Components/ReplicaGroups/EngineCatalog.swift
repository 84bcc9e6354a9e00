/// The list of storage engines that shard keys across replica groups.
enum EngineCatalog {
  static var types: [any GroupEngine.Type] {
    [PrimaryReplicaEngine.self, MultiPrimaryEngine.self, RaftEngine.self]
  }

  static let records = types.map { $0.record }
}

extension Settings {
  /// The storage engine, which determines how keys are replicated. It is either the leaderless
  /// store or one of the engines that use replica groups.
  public struct Engine: RawRepresentable, CaseIterable, Hashable, Sendable {
    /// The engine's 1-based index in the catalog, or 0 for the leaderless store.
    private let index: UInt8

    private init(index: UInt8) { self.index = index }

    public init?(rawValue: String) {
      guard let engine = Self.allCases.first(where: { $0.rawValue == rawValue }) else { return nil }
      self = engine
    }

    public static var leaderless: Engine { Engine(index: 0) }

    public static let allCases = (0...EngineCatalog.records.count).map {
      Engine(index: UInt8($0))
    }

    public var rawValue: String { record?.name ?? "leaderless" }

    // Compare engines by index. The default operators would compare the raw values, which are
    // strings and slower to compare.
    public static func == (one: Engine, two: Engine) -> Bool { one.index == two.index }
    public static func != (one: Engine, two: Engine) -> Bool { one.index != two.index }

    /// The engine's catalog record, or nil for the leaderless store.
    public var record: EngineRecord? {
      index == 0 ? nil : EngineCatalog.records[Int(index) - 1]
    }

    var type: (any GroupEngine.Type)? { index == 0 ? nil : EngineCatalog.types[Int(index) - 1] }
  }
}
