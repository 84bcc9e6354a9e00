import ClusterSim

/// What a state, role, flag, alarm or lag in a status output says about a member.
enum Sign: Hashable, Sendable {
  case harmless
  case leader
  /// Writes wait for the member.
  case synchronous
  /// The member votes but holds no data.
  case arbiter
  case down
  /// The member may be running, but can't be relied on. It is simulated as down.
  case suspect
  case nonVoting
  case neverPromoted
  /// No write ever waits for the member.
  case neverSynchronous
  /// The member runs and votes, but has yet to get the data.
  case catchingUp
  /// The member has yet to get the data, but its product would promote it all the same.
  case syncing
  /// The member hasn't followed the last promotion, but its product would promote it.
  case olderTimeline
  /// The member replicates, but is so far behind that its product doesn't promote it.
  case barredByLag
  case behind(SimDuration)
  /// The member has received the writes, but shows them only this much later.
  case replaysLate(SimDuration)
  /// Clients don't read from the member.
  case hidden
  /// The member is behind, and writes have stopped waiting for it.
  case outOfSync(SimDuration)
  /// The node is on the ring, but serves no request yet.
  case joining
  /// The row is not about a member, for this reason.
  case notAMember(String)
  /// The whole cluster rejects writes until an operator steps in.
  case stopsWrites
  /// The cluster rejects writes if it has these settings, which the output doesn't show.
  case mayStopWrites(with: String)
  /// The simulation ignores the sign, and tells the user this about it.
  case remark(String)
  /// The word is in no table.
  case unknown

  /// The lag of a member that is behind by an amount which the output doesn't give as a time.
  static let assumedLag = SimDuration.seconds(60)

  /// Whether the sign passes once the member has caught up.
  var isLag: Bool {
    switch self {
    case .catchingUp, .syncing, .olderTimeline, .barredByLag, .behind, .replaysLate, .outOfSync:
      true
    default: false
    }
  }
}

/// Every value that a product prints in one field of its status output, with what it means.
struct SignTable: Sendable {
  /// What the product calls the field, such as `state`.
  let noun: String
  let signs: [String: Sign]

  /// - Parameter groups: values with the same meaning are separated by `|`.
  init(_ noun: String, _ groups: KeyValuePairs<String, Sign>) {
    self.noun = noun
    signs = groups.reduce(into: [:]) { signs, group in
      for word in group.key.split(separator: "|", omittingEmptySubsequences: false) {
        signs[String(word)] = group.value
      }
    }
  }

  subscript(word: some StringProtocol) -> Sign { signs[String(word)] ?? .unknown }
}
