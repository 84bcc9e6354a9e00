/// What a request by hand may say besides its key and its coordinator: who asks, who answers, and
/// which messages are late.
public struct RequestScript: Hashable, Sendable {
  /// The client after `as`, which has its own session.
  public var client: String?
  /// The nodes after `from`. A read asks only these replicas.
  public var replicas: [String]
  /// The hosts after `holding`. The request's messages to them stay under way until `release`.
  public var held: [String]
  /// Whether `holding` has the word `replicas`. The request then holds its coordinator's messages to
  /// the other replicas, and the read repairs and hints that it causes.
  public var holdsReplicas: Bool

  public static let replicasWord = "replicas"

  public init(
    client: String? = nil, replicas: [String] = [], held: [String] = [], holdsReplicas: Bool = false
  ) {
    self.client = client
    self.replicas = replicas
    self.held = held
    self.holdsReplicas = holdsReplicas
  }

  public var holdsMessages: Bool { holdsReplicas || !held.isEmpty }

  /// The words that follow the request's key or item, each with a space before it.
  func text(via: String?) -> String {
    let parts = [
      ("as", client.map { [$0] } ?? []), ("via", via.map { [$0] } ?? []), ("from", replicas),
      ("holding", (holdsReplicas ? [Self.replicasWord] : []) + held),
    ]
    return parts.filter { !$1.isEmpty }.map { " \($0) " + $1.joined(separator: " ") }.joined()
  }
}
