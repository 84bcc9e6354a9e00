/// A fault that leaves its host running, the gravest first.
///
/// A new case needs its verb, its words, its `definition`, and a place in `FaultCatalog`.
public enum HostFault: CaseIterable, Sendable {
  case gray, lossy, slow, skew, delay, duplicate, reorder

  public var verb: Verb {
    switch self {
    case .gray: .gray
    case .lossy: .lossy
    case .slow: .slow
    case .skew: .skew
    case .delay: .delay
    case .duplicate: .duplicate
    case .reorder: .reorder
    }
  }

  /// The ways to name one fault. The examples are those of `skew n1 500ms`.
  public struct Words {
    /// `n1's clock 500ms ahead`
    public let label: String
    /// `n1's clock`, `is 500ms ahead`. The subject starts with the host's name.
    public let state: (subject: String, predicate: String)
    /// `has 500ms of clock skew`, after any word for the host.
    public let failure: String
    /// `has clock skew`. Nil if `failure` is short enough.
    public var briefFailure: String?
  }

  /// The word that follows a host's name in a list of faults.
  public var adjective: String {
    switch self {
    case .gray, .lossy, .slow: verb.rawValue
    case .skew: "skewed"
    case .delay: "delayed"
    case .duplicate: "duplicating"
    case .reorder: "reordering"
    }
  }

  public func words(host: String, amounts: [Amount]) -> Words {
    let number = amounts.first?.number ?? 0
    let amount = amounts.first?.text ?? ""
    switch self {
    case .gray:
      return Words(
        label: "\(host) gray failure", state: (host, "has a gray failure"),
        failure: "has a gray failure", briefFailure: "goes gray")
    case .lossy:
      let loss = "loses \(Int((number * 100).rounded()))% of its messages"
      return Words(
        label: "\(host) \(loss)", state: (host, loss), failure: "drops \(amount) of packets",
        briefFailure: "drops packets")
    case .slow:
      let times = "\(Int(number)) times slower"
      return Words(
        label: "\(host) \(times)", state: (host, "is \(times)"),
        failure: "is \(amount.dropFirst())x slower")
    case .skew:
      let time = SimDuration(nanoseconds: Int64(number.magnitude))
      let direction = number < 0 ? "behind" : "ahead"
      // Without an offset, the clock only drifts.
      let error = number == 0 ? "too fast or too slow" : "\(time) \(direction)"
      return Words(
        label: "\(host)'s clock \(error)", state: ("\(host)'s clock", "is \(error)"),
        failure: "has \(amount) of clock skew", briefFailure: "has clock skew")
    case .delay:
      return Words(
        label: "\(host) delayed by \(amount)", state: (host, "has a slow link"),
        failure: "is delayed by \(amount)", briefFailure: "is delayed")
    case .duplicate:
      return Words(
        label: "duplicate \(host) \(amount)", state: (host, "has a duplicating link"),
        failure: "duplicates \(amount) of packets")
    case .reorder:
      return Words(
        label: "reorder \(host) \(amount)", state: (host, "has a reordering link"),
        failure: "reorders packets")
    }
  }
}
