import Formatting

extension Settings.Storage {
  /// Whether the quorum sizes are given as the numbers R and W. False if they come from named
  /// consistency levels, or if the engine is not leaderless.
  public var usesNumericQuorum: Bool {
    engine == .leaderless && readLevel == .count && writeLevel == .count
  }
}

extension Simulation {
  /// Whether the ring spans several data centers, and gives every key a replica in each. Otherwise a
  /// local quorum is no more available than a global one.
  public var hasLocalReplicas: Bool {
    let nodes = storageViews.filter { $0.state != .left }.map { locationNames[$0.location] }
    let locations = locationNames.filter(nodes.contains)
    return locations.count > 1 && settings.skippedLocation(nodes: nodes, in: locations) == nil
  }
}

/// What a cluster can choose under a partition: to reject the requests of a side that may lack the
/// latest write, or to serve them.
public enum CAPChoice: Equatable, Sendable {
  /// One of the two sets of settings.
  public struct Option: Equatable, Sendable {
    /// What the database's users call it, such as `LOCAL_QUORUM`.
    public let name: String
    public let actions: [Action]
    /// What it stands for in the real database, or what the simulation leaves out.
    public let note: String?
    /// Whether the real database is CP with it. The model can't tell, since it lacks some anomalies.
    let isCP: Bool

    public init(
      _ name: String, _ settings: [(path: String, value: String)], note: String? = nil,
      isCP: Bool = false
    ) {
      (self.name, self.note, self.isCP) = (name, note, isCP)
      actions = settings.map { .set(path: $0.path, value: $0.value) }
    }

    public var settings: [(path: String, value: String)] {
      actions.compactMap { if case .set(let path, let value) = $0 { (path, value) } else { nil } }
    }

    public func applied(to present: Settings) -> Settings {
      settings.reduce(into: present) { try? $0.set($1.path, to: $1.value) }
    }

    /// Whether it decides what a primary needs to acknowledge a write.
    fileprivate var isAboutWrites: Bool {
      ["replication.mode", "replication.min_replicas"].contains(settings[0].path)
    }

    /// In an option about writes, the first setting selects it, and any others only refine it.
    public func holds(in present: Settings) -> Bool {
      settings.prefix(isAboutWrites ? 1 : .max).allSatisfy {
        SettingCatalog.find($0.path)!.text(in: present) == $0.value
      }
    }
  }

  case between(strict: Option, available: Option)
  /// The cluster has no such choice, for a reason that fits on one line.
  case lacking(reason: String)

  /// The strict option and the available one, if there is a choice.
  public var options: [Option] {
    if case .between(let strict, let available) = self { [strict, available] } else { [] }
  }

  public func isStrict(in settings: Settings) -> Bool { options.first?.holds(in: settings) == true }

  /// The option that a switch leads to. From any settings but the strict ones, that is the strict one.
  public func opposite(of settings: Settings) -> Option? {
    isStrict(in: settings) ? options.last : options.first
  }

  /// The name of the option in force. Other settings are named by their values, as in `ONE/QUORUM`.
  public func name(in settings: Settings) -> String {
    if let option = options.first(where: { $0.holds(in: settings) }) { return option.name }
    if isAboutWrites { return "as configured" }
    let storage = settings.storage
    if storage.usesNumericQuorum { return "R=\(storage.r) W=\(storage.w)" }
    let values = options.flatMap(\.settings).map {
      SettingCatalog.find($0.path)!.text(in: settings)
    }
    let name = values.uniqued.joined(separator: "/")
    return storage.engine == .leaderless ? name.uppercased() : name
  }

  /// The option that these simultaneous actions switch to, if they do.
  public func option(madeBy actions: [Action]) -> Option? {
    options.first { $0.actions == actions }
  }

  /// Whether an action changes a setting of this choice.
  public func isChanged(by action: Action) -> Bool {
    guard case .set(let path, _) = action else { return false }
    let own = options.flatMap(\.settings).map(\.path)
    return SettingCatalog.find(path).map { own.contains($0.path) } ?? false
  }

  public var isAboutWrites: Bool { options.first?.isAboutWrites == true }

  /// Whether writes fare alike under both options.
  public var movesOnlyReads: Bool {
    options.flatMap(\.settings).allSatisfy {
      ["raft.reads", "replication.reads"].contains($0.path)
    }
  }
}

extension CAPChoice {
  /// The choice of a cluster that stands for no product.
  public init(of simulation: Simulation) {
    func sizes(_ r: Int, _ w: Int) -> Option {
      Option("R=\(r) W=\(w)", [("storage.r", "\(r)"), ("storage.w", "\(w)")])
    }
    func level(_ level: Settings.Level) -> Option {
      let paths = ["storage.read_level", "storage.write_level"]
      return Option(level.rawValue.uppercased(), paths.map { ($0, level.rawValue) })
    }
    let storage = simulation.settings.storage
    switch storage.engine {
    case .leaderless where storage.usesNumericQuorum:
      let majority = storage.n / 2 + 1
      let strict =
        max(storage.r, storage.w) > 1 ? sizes(storage.r, storage.w) : sizes(majority, majority)
      self = .between(strict: strict, available: sizes(1, 1))
    case .leaderless:
      let available = level(simulation.hasLocalReplicas ? .localQuorum : .one)
      self = .between(strict: level(.quorum), available: available)
    case .primaryReplica:
      self = .between(
        strict: Option("fencing on", [("replication.fencing", "true")]),
        available: Option("fencing off", [("replication.fencing", "false")]))
    case .raft:
      self = .between(
        strict: Option("read the leader", [("raft.reads", "index")]),
        available: Option("read any member", [("raft.reads", "any")]))
    default:
      self = .lacking(reason: "Every primary accepts writes, so there is no stricter setting.")
    }
  }
}
