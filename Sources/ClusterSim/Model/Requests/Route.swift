/// The hosts that a request has passed through so far, from its entry point to the cache or the
/// coordinator. If the request times out, these hosts are examined to find the cause.
struct Route {
  private var slots = InlineArray<7, UInt16>(repeating: 0)
  private var count: UInt8 = 0

  var hosts: [NodeID] { (0..<Int(count)).map { NodeID(slots[$0]) } }

  /// Records that the request was sent from `sender` to `receiver`. If the route already continues
  /// past `sender`, those later hops are dropped, because their responses have already come back.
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
  /// The host that rejected the request, or the host that the reporting host was waiting for. It is
  /// nil if no single host is to blame.
  let suspect: NodeID?
}

extension Message {
  /// Where the request failed, if known. A failure response carries no value, so this is encoded in
  /// the message's `entry` field.
  var failureSite: FailureSite? {
    guard failure != 0, entry.value >> 32 == 1 else { return nil }
    let suspect = UInt16(truncatingIfNeeded: entry.value)
    return FailureSite(
      reporter: NodeID(UInt16(truncatingIfNeeded: entry.value >> 16)),
      suspect: suspect == .max ? nil : NodeID(suspect))
  }
}

extension Versioned {
  /// Returns the `entry` field for a failure response, with the place of the failure encoded in it.
  /// `Message.failureSite` decodes the field. `suspect` is the host to blame, or `.max` if there is
  /// none.
  func failed(at reporter: UInt16, suspect: UInt16) -> Versioned {
    Versioned(version: version, set: set, value: 1 << 32 | UInt64(reporter) << 16 | UInt64(suspect))
  }

  /// Creates the response entry for a request that `host` itself rejects.
  static func rejected(by host: UInt16) -> Versioned { none.failed(at: host, suspect: host) }
}
