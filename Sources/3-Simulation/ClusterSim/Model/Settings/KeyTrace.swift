/// A recorded sequence of requests that clients replay instead of picking random keys. It lists the
/// keys and the order in which they are requested.
public struct KeyTrace: Hashable, Sendable {
  /// The keys, in the order of their first request.
  public let names: ContiguousArray<String>
  /// For each request, the index of its key in `names`.
  public let requests: ContiguousArray<UInt32>
  /// Whether the trace loops; otherwise clients stop sending at its end.
  public let repeats: Bool

  /// The maximum number of distinct keys in a trace.
  public static let maxKeys = 1_000_000

  /// - Parameters:
  ///   - requests: at least one, each the number of a key in `keys`.
  ///   - keys: at most `maxKeys`, in UTF-8.
  public init(requests: ContiguousArray<UInt32>, keys: KeyInterner, repeats: Bool) {
    precondition(!requests.isEmpty && keys.count <= Self.maxKeys)
    names = ContiguousArray(
      (0..<UInt32(keys.count)).lazy.map {
        keys.withBytes(of: $0) { String(decoding: $0, as: UTF8.self) }
      })
    self.requests = requests
    self.repeats = repeats
  }

  /// How often each key is requested, by its index in `names`.
  var weights: [Double] {
    var weights = [Double](repeating: 0, count: names.count)
    for key in requests { weights[Int(key)] += 1 }
    return weights
  }
}
