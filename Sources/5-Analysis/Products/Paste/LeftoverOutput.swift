import PastedText

/// The lines of one command's output that no reader has used. It judges whether each may say more
/// about the members.
struct LeftoverOutput {
  /// The members' names and addresses. Only those with a digit count, because others can be ordinary words.
  private let names: Set<String>
  /// Whether a reader has used other lines of the output.
  private let wasRead: Bool
  /// Whether the lines name several members, as the output of another status command does.
  private let isSecondView: Bool
  /// The names in a second view that are like the members', but no member's: `db4` beside `db1` to `db3`.
  private var strangers: Set<String> = []
  /// Whether `curl -v` got through, so that its failures on the host's other addresses don't matter.
  private let hasConnected: Bool
  private let isEtcd: Bool

  init(_ lines: [Substring], of cluster: PastedCluster, wasRead: Bool) {
    let machines = cluster.machines.map { $0.filter { $0.contains(where: \.isNumber) } }
    let (known, isEtcd) = (Set(machines.filter { !$0.isEmpty }), cluster.product == "etcd")
    let words = Set(lines.filter { !$0.isAboutOtherHosts(isEtcd: isEtcd) }.flatMap(\.possibleNames))
    let names = Set(cluster.layout.nodes.flatMap { [$0.name] + $0.aliases }).union(known.joined())
    (self.names, self.wasRead, self.isEtcd) = (names, wasRead, isEtcd)
    isSecondView = known.count { !$0.isDisjoint(with: words) } >= max(1, min(2, known.count))
    hasConnected = lines.contains { $0.contains("* Connected to ") }
    func stem(_ name: String) -> String { String(name.reversed().drop(while: \.isNumber)) }
    let stems = Set(known.joined().map(stem)).subtracting([""])
    let alike = words.subtracting(names).filter { stems.contains(stem($0)) }
    // A primary that lists its replicas doesn't show its own name.
    if isSecondView, alike.count > machines.count(where: \.isEmpty) { strangers = alike }
  }

  /// Our own words for what makes the line doubtful, or nil if nothing does.
  func reasonToDoubt(_ line: Substring) -> String? {
    if line.setsLogLevel || hasConnected && line.words.first == "*" { return nil }
    let words = line.isAboutOtherHosts(isEtcd: isEtcd) ? nil : line.possibleNames
    let namesMember = words?.contains(where: names.contains) == true
    if let trouble = Trouble(line, isAboutMembers: namesMember || isSecondView) {
      return "'\(trouble.phrase)'"
    }
    guard let words else { return nil }
    if namesMember, line.contains(" 0/1 ") { return "'not ready'" }
    if words.contains(where: strangers.contains) { return "a host that is no member" }
    guard !isSecondView, !line.isSetting else { return nil }
    if namesMember, wasRead || !line.tellsOfHealth { return "a member's name" }
    return wasRead && line.mayBeRow ? "like a row" : nil
  }
}

extension Substring {
  fileprivate var possibleNames: [String] {
    tokens(keeping: "-_.")
      .filter { $0.contains(where: \.isNumber) }.map { String($0.last == "." ? $0.dropLast() : $0) }
  }

  /// Whether the line is a rule of `pg_hba.conf`, or has the address of an etcd that serves the database.
  fileprivate func isAboutOtherHosts(isEtcd: Bool) -> Bool {
    let rule = split { " -\"'[".contains($0) }
    let kinds = "local host hostssl hostnossl hostgssenc hostnogssenc"[...].words
    return rule.count >= 4 && rule.prefix(2).contains(where: kinds.contains) && !contains(" is ")
      || !isEtcd && contains(":2379")
  }

  /// Whether the line has the form of one in a configuration file, such as `listen: 10.0.0.1:5432`.
  fileprivate var isSetting: Bool {
    let words = words
    guard let first = words.first, words.count <= 6, !contains("Partition:") else { return false }
    return first.last == ":" || first.contains("=") || first.hasSuffix("-ip")
      || words.dropFirst().first == "="
      || ["-", "bind", "replicaof", "slaveof", "sentinel"].contains(first)
  }

  fileprivate var setsLogLevel: Bool {
    let words = lowercased().split { !$0.isLetter && $0 != "_" }
    return words.count == 2 && (words[0].hasPrefix("log_") || words[0].hasSuffix("level"))
  }

  fileprivate var tellsOfHealth: Bool {
    let words = lowercased().split { !$0.isLetter }
    return !words.contains("not")
      && "ok up running streaming healthy alive online accepting ping icmp"[...].words.contains(
        where: words.contains)
  }

  /// Whether the line has cells, an address or a long number, or is the ellipsis of a shortened output.
  fileprivate var mayBeRow: Bool {
    contains("|") || count { $0.isNumber } > 12
      || count { $0 == "," } > 1 && words.first != "#" || contains("Partition:")
      || hasSuffix(" rows)")
      || allSatisfy { " .…".contains($0) }
      || words.contains { $0.count { $0 == "." } == 3 && $0.contains(where: \.isNumber) }
      || words.contains { $0.dropFirst().contains(":") && $0.suffix(4).allSatisfy(\.isNumber) }
  }
}
