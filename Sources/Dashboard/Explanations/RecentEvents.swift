import ClusterSim

/// The latest changes in membership: who was suspected, marked down or seen again.
enum RecentEvents {
  /// Returns up to `limit` recent events, oldest first. Events less than a second apart are merged
  /// if their text differs only in a node's name.
  static func latest(_ simulation: Simulation, limit: Int) -> [(at: Instant, text: String)] {
    let log = simulation.log
    var found: [(at: Instant, words: [Substring], merged: Int?)] = []
    for age in 0..<log.count where found.count <= limit {
      let entry = log.latest(age)
      guard [.membership, .ring, .storage].contains(entry.kind) else { continue }
      let words = entry.text.split(separator: " ")
      if let last = found.last, last.at - entry.at < .seconds(1), words.count == last.words.count {
        let differing = words.indices.filter { words[$0] != last.words[$0] }
        if differing.count == 1, differing[0] == last.merged ?? differing[0] {
          let word = words[differing[0]]
          let name = word.hasSuffix(":") ? word.dropLast() : word
          if simulation.hostID(named: String(name)) != nil {
            found[found.count - 1].words[differing[0]] = "\(name), \(last.words[differing[0]])"
            found[found.count - 1].merged = differing[0]
            continue
          }
        }
      }
      found.append((entry.at, words, nil))
    }
    return found.prefix(max(0, limit)).reversed().map {
      ($0.at, reworded($0.words.joined(separator: " "), simulation))
    }
  }

  /// Rewrites a line of the event log for display. The log names actions in command syntax, so
  /// those names are replaced with the labels that the dashboard's action list uses.
  private static func reworded(_ text: String, _ simulation: Simulation) -> String {
    let text = simulation.faults.suffix(8).reduce(text) {
      $0.replacing($1.action.text, with: ActionRows.label($1.action, simulation).text)
    }
    // Match lines such as `all live nodes agree on kill n3 after 3.5s`.
    let start = "all live nodes agree on "
    guard text.hasPrefix(start), let after = text.ranges(of: " after ").last else { return text }
    return "detected in \(text[after.upperBound...]): "
      + text[..<after.lowerBound].dropFirst(start.count)
  }
}
