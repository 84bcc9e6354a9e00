import ClusterSim
import Formatting
import ScenarioFiles

// Tells the user what became of each sign of trouble, and which verdicts it could reverse.
extension PastedCluster {
  /// Adds a note for each finding. `names` are those of the members in the scenario.
  mutating func account(for members: [PastedMember], names: [String]) {
    var order: [PastedMember.Finding] = []
    var holders: [PastedMember.Finding: [Int]] = [:]
    for (index, member) in members.enumerated() {
      for finding in member.currentFindings where !finding.evidence.isEmpty {
        if holders[finding] == nil { order.append(finding) }
        holders[finding, default: []].append(index)
      }
    }
    for finding in order {
      let isLeader = { (index: Int) in finding.sign == .unknown && members[index].isLeader }
      for group in [holders[finding]!.filter(isLeader), holders[finding]!.filter { !isLeader($0) }]
      where !group.isEmpty {
        account(for: finding, of: group.map { members[$0] }, names: group.map { names[$0] })
      }
    }
    let dead = members.indices.filter { members[$0].isLeader && members[$0].isDown }
    if !dead.isEmpty {
      let list = UserCluster.list(dead.map { names[$0] })
      reportOutage(
        "\(list) \(plural(dead.count, "is", "are")) down, and not yet replaced in the pasted output",
        until: "\(list) can be replaced")
    }
  }

  /// Notes the rows that are not about members, and returns the others.
  mutating func members(among rows: [PastedMember]) -> [PastedMember] {
    let others = rows.filter { !$0.isMember }.map { row in
      PastedMember(
        name: row.name.isEmpty ? Self.withoutCredentials(row.address) : row.name,
        findings: row.findings.filter { if case .notAMember = $0.sign { true } else { false } })
    }
    account(for: others, names: others.map { String($0.name.prefix(40)) })
    return rows.filter(\.isMember)
  }

  private mutating func account(
    for finding: PastedMember.Finding, of members: [PastedMember], names: [String]
  ) {
    let (list, count) = (UserCluster.list(names), names.count)
    let (fact, isOrAre) = (
      "\(list) \(plural(count, "has", "have")) \(finding.evidence)", plural(count, "is", "are")
    )
    func doubt(_ effect: String, _ assuming: String, _ otherwise: String, _ changes: [String]) {
      assume(
        "\(fact): \(effect)",
        Doubt(
          assuming: "\(list) \(assuming)", otherwise: otherwise,
          changes: Array(changes.prefix(Doubt.maxChanges))))
    }
    func doubtLag(_ effect: String) {
      let changes = zip(members, names).flatMap { member, name in
        member.propertiesOnceCaughtUp.fields(differingFrom: member.properties).map {
          "\(name).\($0.name)=\($0.value)"
        }
      }
      doubt(effect, "\(plural(count, "stays", "stay")) behind", "once caught up", changes)
    }
    switch finding.sign {
    case .harmless, .leader, .synchronous, .arbiter, .down: break
    case .unknown where members[0].isLeader:
      assume(
        fact,
        Doubt(assuming: "\(list) \(isOrAre) healthy", otherwise: "there is \(finding.evidence)"))
    case .suspect, .unknown:
      let effect = "simulated as down"
      if members.allSatisfy({ $0.has(.down) }) {
        if finding.sign == .unknown { notes.append("\(fact): \(effect)") }
      } else {
        doubt(effect, "\(isOrAre) down", "if not", names.map { "restart \($0)" })
      }
    case .joining:
      doubt(
        "simulated as having joined", "\(plural(count, "has", "have")) joined", "if down instead",
        names.map { "kill \($0)" })
    case .nonVoting: notes.append("\(fact): not part of any majority")
    case .neverPromoted: notes.append("\(fact): never promoted")
    case .neverSynchronous: notes.append("\(fact): not counted for writes")
    case .catchingUp: doubtLag("neither counted for writes nor promoted")
    case .syncing: doubtLag("not counted for writes, but a failover to it loses everything")
    case .olderTimeline:
      doubtLag("it has probably diverged, and a failover to it loses all of the later timeline")
    case .mayStopWrites(let settings):
      assume(
        "\(fact): with \(settings), writes are down",
        Doubt(assuming: "writes are accepted", otherwise: "with \(settings): writes are down"))
    case .barredByLag: doubtLag("too far behind to be promoted")
    case .hidden: notes.append("\(fact): serves no reads")
    case .behind(let lag), .replaysLate(let lag):
      doubtLag(
        "assumed to stay \(finding.evidence.hasSuffix(lag.roughly) ? "so" : "\(lag.roughly) behind")"
      )
    case .outOfSync(let lag):
      doubtLag("assumed to stay \(lag.roughly) behind, and not counted for writes")
    case .notAMember(let reason): notes.append("\(fact): \(reason), so not simulated")
    case .remark(let text): notes.append("\(fact): \(text)")
    case .stopsWrites:
      reportOutage("\(fact), so writes are down", until: "\(finding.evidence) is gone")
    }
  }

  /// - Parameter setting: the path and the value as long as which the assumption holds.
  mutating func assume(
    _ note: String, _ doubt: Doubt? = nil, while setting: (String, String)? = nil,
    isGeneric: Bool = false
  ) {
    assumptions.append(
      Assumption(
        UserCluster.Note.sentence(note), setting: setting?.0, value: setting?.1, doubt: doubt,
        isGeneric: isGeneric))
  }

  /// Says that a command lists dead members like live ones, and tries each verdict with one dead.
  ///
  /// - Parameter unseen: the indices of the nodes of which nothing else shows whether they run.
  mutating func doubtThatMembersAreUp(_ unseen: [Int], listedBy command: String) {
    let voters = unseen.map { layout.nodes[$0] }.filter { !$0.isDown && $0.properties.votes }
    guard let last = voters.last else { return }
    assume(
      "`\(command)` lists dead members like live ones, so each is assumed to be up unless shown otherwise",
      Doubt(
        assuming: "all members are up", otherwise: "with \(last.name) down",
        changes: ["kill \(last.name)"]))
  }

  /// Under Raft a missing member still counts toward the majority, so it concerns more failures.
  var doubtOfMissingMembers: Doubt? {
    guard omitsDeadMembers else { return nil }
    let isRaft = Product.find(product)!.engine == .raft
    return Doubt(
      assuming: "no member is missing", otherwise: "the paste can't show dead ones",
      verbs: [isRaft ? "kill|wipe|freeze|outage|partition|remove" : "kill"])
  }

  /// Records an outage that the output shows and that the simulation doesn't reproduce. Every
  /// verdict then holds only once `condition` is true.
  mutating func reportOutage(_ note: String, until condition: String) {
    assume(note, Doubt(assuming: condition, otherwise: "until then: writes are down"))
  }
}
