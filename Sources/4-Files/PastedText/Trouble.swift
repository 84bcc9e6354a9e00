/// What a line says about the cluster, to judge by its words alone.
package struct Trouble {
  /// Our own words for it, from one of the lists below.
  package let phrase: String
  /// Whether the whole cluster is down.
  package let isOutage: Bool

  private static let outages = """
    no cluster leader|no known leader|no leader|leader_not_available|leadernotavailableexception|\
    no primary|no quorum|noquorum|lost quorum|clusterdown|cluster_state fail|masterdown|\
    noreplicas|database space exceeded
    """.phrases
  private static let others = """
    error|err|errmsg|exception|fatal|panic|critical|fail|failed|failing|connection refused|refused|timed out|\
    i/o timeout|deadline exceeded|could not|couldn't|cannot|can't|unable|no route|not reachable|\
    not responding|not running|not ready|notready|not healthy|healthy false|unreachable|\
    unhealthy|unavailable|unsuccessful|disconnected|down|dead|offline|crashed|crashloopbackoff|\
    oomkilled|stopped|degraded|corrupt|corrupted|inconsistent|split brain|split-brain|\
    under-replicated|misconf|sdown|odown|s_down|o_down|cluster_slots_fail|cluster_slots_pfail|\
    failure|denied|no such host|connection reset|no space left|out of memory|killed|traceback
    """.phrases
  /// These words tell of trouble only beside a member.
  private static let states = """
    unknown|starting|restarting|creating|catchup|syncing|recovering|rebuilt|rebuilding|joining|\
    leaving|pending|terminating|stopping|exited|shutdown|maintenance|removed|left|dn|no response
    """.phrases

  /// Returns nil if the line tells of none. A count such as `failed = 0` or `0 errors` doesn't, and
  /// neither do a table's header and what `sudo psql` says about the current directory.
  package init?(_ line: Substring, isAboutMembers: Bool = false) {
    let isHeader = line.first == "|" && line.allSatisfy { $0.isUppercase || "| ".contains($0) }
    guard !isHeader, !line.has("could not change directory") else { return nil }
    // The legend of `nodetool` lists every state, in words such as `State=Normal/Leaving/Stopped`.
    let spelled = line.words.filter { !$0.has("Up/Down") && !$0.has("Normal/Leaving") }
      .flatMap { $0.tokens(keeping: "_-") }
    let words = spelled.map { $0.drop { $0 == "-" }.lowercased()[...] }
    let present = Set(words)
    func longest(_ phrases: [(text: String, words: [Substring])]) -> String? {
      phrases.filter { present.contains($0.words[0]) }.filter { _, phrase in
        words.indices.contains { start in
          let next = words.dropFirst(start + phrase.count).first ?? ""
          return words[start...].starts(with: phrase)
            && !["0", "false", "none", "null", "nil"].contains(next)
            && !["0", "no"].contains(words[..<start].last ?? "")
        }
      }.map(\.text).max { $0.count < $1.count }
    }
    let namesError = spelled.contains {
      $0.count > 9 && ($0.hasSuffix("Error") || $0.hasSuffix("Exception"))
    }
    let outage = longest(Self.outages)
    let other = longest(Self.others + (isAboutMembers ? Self.states : []))
    guard let phrase = outage ?? other ?? (namesError ? "error" : nil) else { return nil }
    (self.phrase, isOutage) = (phrase, outage != nil)
  }
}

extension String {
  fileprivate var phrases: [(text: String, words: [Substring])] {
    split(separator: "|").map { (String($0), $0.split { " /'".contains($0) }) }
  }
}
