import ClusterSim
import Formatting
import ScenarioFiles

/// Something to try on a system: one action, or a few that belong together.
public struct Change: Equatable, Sendable {
  public enum Kind: Sendable { case repair, setting, machines, saving }

  public let kind: Kind
  public let actions: [Action]
  /// What to do, as in `Add 2 replicas`.
  public let title: String
  /// What the change gives up even if no trial shows any harm.
  var risks: [Catch.Risk] = []

  /// The actions as they are typed at the prompt.
  public var commands: String { actions.map(\.text).joined(separator: ", ") }

  var additions: [MachineKind] {
    actions.compactMap { if case .add(let kind, _, _) = $0 { kind } else { nil } }
  }

  var resizes: Bool { actions.contains { if case .resize = $0 { true } else { false } } }

  /// This change and `next`, made together.
  func combined(with next: Change) -> Change {
    let second =
      title.hasPrefix("Add ") && next.title.hasPrefix("Add ")
      ? String(next.title.dropFirst(4)) : next.title.lowercasedFirst
    return Change(
      kind: kind == .machines || next.kind == .machines ? .machines : kind,
      actions: actions + next.actions, title: "\(title) and \(second)", risks: risks + next.risks)
  }
}

extension Change {
  init(_ action: Action, in simulation: Simulation) {
    switch action {
    case .add(let kind, let count, _):
      // On a ring, the action adds nodes and leaves the replication factor as it is.
      let isNode = kind == .replica && simulation.settings.storage.engine == .leaderless
      let noun = isNode ? "node" : kind.noun
      // A primary's replicas take load off it only if clients read from them.
      let settings = simulation.settings
      let movesReads =
        kind == .replica && settings.storage.engine == .primaryReplica
        && settings.replication.reads != .any
      self.init(
        kind: .machines,
        actions: (movesReads ? [.set(path: "replication.reads", value: "any")] : []) + [action],
        title: "Add " + (count == 1 ? "a \(noun)" : counted(count, noun)),
        risks: kind == .shard ? [.sharding] : [])
    case .resize(let name, let size):
      let machines = simulation.machines.filter { $0.name == name || $0.tier.rawValue == name }
      self.init(
        kind: .machines, actions: [action], title: Self.title(resizing: name, machines, to: size))
    default:
      self.init(kind: action.isSetting ? .setting : .repair, actions: [action], title: action.text)
    }
  }

  /// Replaces each dead machine that stores no data with a new one in its place.
  static func replacements(in simulation: Simulation) -> [Change] {
    simulation.machines.filter { $0.tier != .database && simulation.host($0.id).state == .killed }
      .prefix(3).compactMap { machine in
        guard let kind = MachineKind.allCases.first(where: { $0.tier == machine.tier }) else {
          return nil
        }
        let location = simulation.locationNames[machine.location]
        return Change(
          kind: .machines, actions: [.add(kind, location: location), .remove(host: machine.name)],
          title: "Replace \(machine.name)")
      }
  }

  /// Resizes some machines of a tier, and leaves the others as they are.
  init(resizing machines: [MachineView], to size: MachineSize, in simulation: Simulation) {
    let hasSmallerReplica = simulation.replicaGroups.contains { servers in
      let resized = servers.count { server in machines.contains { $0.id == server.host } }
      return resized > 0 && resized < servers.count
    }
    let names = machines.map(\.name).joined(separator: ", ")
    let subject = names.count <= 12 ? names : counted(machines.count, "busy machine")
    self.init(
      kind: .machines, actions: machines.map { .resize(host: $0.name, size: size) },
      title: Self.title(resizing: subject, machines, to: size),
      risks: hasSmallerReplica ? [.smallerReplicas] : [])
  }

  private static func title(
    resizing subject: String, _ machines: [MachineView], to size: MachineSize
  ) -> String {
    let workers = Set(machines.map(\.workers))
    let present = workers.count == 1 ? MachineSize.text(workers: workers.first!) : "mixed"
    return "Resize \(subject): \(present) to \(size.rawValue)"
  }
}
