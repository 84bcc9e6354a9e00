import ClusterSim

/// One member of a cluster, with everything that a status output says about it.
struct PastedMember {
  struct Finding: Hashable {
    /// What the output shows, in words that follow "has", such as `the state 'catchup'`.
    let evidence: String
    let sign: Sign
  }

  /// What the product calls the member. Empty if it has only an address.
  var name = ""
  var address = ""
  /// The shards in which its findings hold, counted from 1. Empty means all.
  var shards: [Int] = []
  var findings: [Finding] = []

  mutating func add(_ sign: Sign, _ evidence: String = "") {
    let finding = Finding(evidence: evidence, sign: sign)
    if sign != .harmless, !findings.contains(finding) { findings.append(finding) }
  }

  mutating func read(_ word: some StringProtocol, _ table: SignTable) {
    // Only a word of the table is known not to be a secret.
    let sign = table[word]
    add(sign, sign == .unknown ? "an unknown \(table.noun)" : "the \(table.noun) '\(word)'")
  }

  /// Records a lag that the output gives in seconds.
  mutating func fallBehind(seconds: Double) {
    let lag = min(MemberProperties.lags.upperBound, .seconds(seconds.rounded(.up)))
    add(.behind(lag), "a lag of \(lag.roughly)")
  }

  func has(_ sign: Sign) -> Bool { findings.contains { $0.sign == sign } }

  func isAlike(_ other: PastedMember) -> Bool {
    Set(findings.map(\.sign)) == Set(other.findings.map(\.sign))
  }

  var isLeader: Bool { has(.leader) }
  var holdsData: Bool { !has(.arbiter) }
  /// A leader with an unknown sign stays up, because a failover would be a guess too.
  var isDown: Bool { has(.down) || has(.suspect) || has(.unknown) && !isLeader }

  var isMember: Bool {
    !findings.contains { if case .notAMember = $0.sign { true } else { false } }
  }

  /// The findings that matter. A member that is down falls behind anyway, and catches up when it
  /// returns.
  var currentFindings: [Finding] { findings.filter { !($0.sign.isLag && isDown) } }

  var properties: MemberProperties { properties(currentFindings) }
  var propertiesOnceCaughtUp: MemberProperties { properties(findings.filter { !$0.sign.isLag }) }

  private func properties(_ findings: [Finding]) -> MemberProperties {
    var properties = MemberProperties()
    for finding in findings {
      switch finding.sign {
      case .nonVoting: properties.votes = false
      case .neverPromoted, .barredByLag: properties.isPromotable = false
      case .neverSynchronous: properties.acknowledges = false
      case .catchingUp, .syncing, .olderTimeline:
        if finding.sign == .catchingUp { properties.isPromotable = false }
        if finding.sign == .syncing { properties.isSeeded = false }
        properties.acknowledges = false
        properties.lag = max(properties.lag, Sign.assumedLag)
      case .behind(let lag): properties.lag = max(properties.lag, lag)
      case .replaysLate(let lag): properties.replayLag = lag
      case .hidden: properties.isReadable = false
      case .outOfSync(let lag): (properties.lag, properties.acknowledges) = (lag, false)
      case .harmless, .leader, .synchronous, .arbiter, .down, .suspect, .joining, .notAMember,
        .stopsWrites, .mayStopWrites, .remark, .unknown:
        break
      }
    }
    if !properties.isOrdinary { properties.shards = shards }
    return properties
  }
}
