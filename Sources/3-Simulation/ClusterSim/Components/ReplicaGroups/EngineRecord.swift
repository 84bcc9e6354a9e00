/// A catalog entry for a storage engine that uses replica groups. It holds the engine's user-facing
/// text and lists the settings that the engine uses.
public struct EngineRecord: Sendable {
  /// The value of `storage.engine` that selects this engine.
  public let name: String
  /// The title shown in the list of engines.
  public let title: String
  public let about: String
  /// Examples of real databases that work like this engine.
  public let examples: String
  public let details: String

  /// The words that begin the engine's one-sentence summary, such as "1 primary" in "1 primary
  /// accepts writes". If nil, the summary begins with the size of a majority, such as "2 of 3".
  let who: String?
  /// The main verb phrase of the engine's on-screen summary, such as "accepts writes". The summary
  /// consists of `who` and `does`.
  public let does: String

  /// A function that formats a version's timestamp as text. It is nil for engines whose version
  /// timestamps are ordinary clock times.
  public var version: (@Sendable (Instant) -> String)?

  /// The paths of the engine-specific settings that this engine uses. A path that ends in a dot
  /// stands for all settings with that prefix.
  let settings: [String]

  /// Returns the size of a majority of `n` servers, or nil if the engine does not use majorities.
  public func needed(of n: Int) -> Int? { who == nil ? n / 2 + 1 : nil }

  public func who(of n: Int) -> String { who ?? "\(n / 2 + 1) of \(n)" }
}
