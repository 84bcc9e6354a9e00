/// The hosts that a request has passed through so far, from its entry point to the cache or the
/// coordinator. If the request times out, these hosts are examined to find the cause.
struct Route {
  private var slots = InlineArray<7, UInt16>(repeating: 0)
  private var count: UInt8 = 0

  var hosts: [NodeID] { (0..<Int(count)).map { NodeID(slots[$0]) } }

  /// Records a hop from `sender` to `receiver`. If `sender` called other hosts earlier, those calls
  /// have returned, so their hops are removed first.
  mutating func extend(from sender: NodeID, to receiver: NodeID) {
    for index in 0..<count where slots[Int(index)] == sender.rawValue {
      count = index + 1
      break
    }
    guard count < slots.count else { return }
    slots[Int(count)] = receiver.rawValue
    count += 1
  }
}

/// The hosts involved when a request was rejected or timed out. This information is returned to the
/// client with the failure.
struct FailureSite {
  let reporter: NodeID
  /// The host to blame: the one that rejected the request, or the one that `reporter` was waiting
  /// for. Nil if no single host is to blame.
  let suspect: NodeID?
}

extension Message {
  /// Where the request failed, if known. It is encoded in the message's `entry` field, which is
  /// free because a failure response carries no value.
  var failureSite: FailureSite? {
    guard failure != 0, entry.value >> 32 == 1 else { return nil }
    let suspect = UInt16(truncatingIfNeeded: entry.value)
    return FailureSite(
      reporter: NodeID(UInt16(truncatingIfNeeded: entry.value >> 16)),
      suspect: suspect == .max ? nil : NodeID(suspect))
  }
}

extension Versioned {
  /// Returns the `entry` field for a failure response. It encodes the host that reports the failure
  /// (`reporter`) and the host to blame (`suspect`, or `.max` for none). `Message.failureSite`
  /// decodes them.
  func failed(at reporter: UInt16, suspect: UInt16) -> Versioned {
    Versioned(version: version, set: set, value: 1 << 32 | UInt64(reporter) << 16 | UInt64(suspect))
  }

  /// Returns the `entry` field for a failure response when `host` itself rejects the request. It
  /// names `host` as both the reporter and the suspect.
  static func rejected(by host: UInt16) -> Versioned { none.failed(at: host, suspect: host) }
}
