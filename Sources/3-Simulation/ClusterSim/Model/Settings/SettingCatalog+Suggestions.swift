// Handles other names that users are likely to type for a setting.
extension SettingCatalog {
  /// Other accepted names for a setting, keyed by the setting's path. Only unambiguous names belong
  /// here.
  static let synonyms = [
    "storage.n": ["storage.replication_factor"]
  ]

  /// Names that users often type but that are not settings, such as `rf`. Each entry lists the real
  /// settings to suggest.
  private static let guesses: [(words: [String], paths: [String])] = [
    (["replicas", "copies", "factor", "rf"], ["storage.n"]),
    (["read_quorum"], ["storage.r"]), (["write_quorum"], ["storage.w"]),
    (["consistency", "consistency_level"], ["storage.read_level", "storage.write_level"]),
    (["virtual_nodes", "tokens"], ["ring.vnodes"]),
    (["size"], ["cache.capacity"]), (["eviction"], ["cache.policy"]),
    (["rps", "qps"], ["workload.rate"]), (["read_ratio"], ["workload.read_share"]),
    (["latency"], ["network.local", "network.between"]),
  ]

  /// Returns the setting to change when the user assigns `text` to `path`. This is the setting at
  /// `path`, unless a consistency level is assigned to R or W. For example, `storage.r=quorum`
  /// changes `storage.read_level`, so that the quorum size adapts if N changes.
  public static func find(_ path: String, for text: String) -> SettingDefinition? {
    guard let definition = find(path) else { return nil }
    return definition.level.flatMap { (try? $0.kind.parse(text)) == nil ? nil : $0 } ?? definition
  }

  /// Returns the settings that the user probably meant by the unknown `path`. Settings in unrelated
  /// sections are excluded: `cache.timeout` does not suggest `storage.timeout`.
  public static func meant(by path: String) -> [String] {
    let parts = path.split(separator: ".").map(String.init)
    guard let word = parts.last else { return [] }
    let candidates =
      guesses.first { $0.words.contains(word) }?.paths
      ?? all.filter { $0.spellings.contains { $0.hasSuffix(".\(word)") } }.map(\.path)
    if parts.count == 1 { return candidates }
    // When suggesting a setting name, treat these sections as interchangeable. Users can't know
    // which of them holds a given database setting.
    let database = ["storage", "replication", "ring"]
    let section = parts.dropLast().joined(separator: ".")
    let related = database.contains(section) ? database : [section]
    return candidates.filter { path in related.contains { path.hasPrefix($0 + ".") } }
  }

  public static func message(forUnknown path: String) -> String {
    let meant = meant(by: path)
    return Nearest.message(
      "setting", path, among: all.map(\.path),
      otherwise: meant.isEmpty
        ? "run `clustertop explain settings` to list all settings"
        : "did you mean \(meant.map { "'\($0)'" }.joined(separator: " or "))?")
  }
}

extension SettingDefinition {
  /// For the read quorum R, returns the setting `storage.read_level`. For the write quorum W,
  /// returns `storage.write_level`. Nil for all other settings.
  public var level: SettingDefinition? {
    ["storage.r": "storage.read_level", "storage.w": "storage.write_level"][path]
      .flatMap(SettingCatalog.find)
  }

  /// Returns the error message for an invalid value of this setting. `path` is the setting's name
  /// as the user typed it.
  public func message(for error: SettingError, path: String) -> String {
    "\(path): \(error.message)" + (level == nil ? "" : ", or a consistency level such as quorum")
  }
}
