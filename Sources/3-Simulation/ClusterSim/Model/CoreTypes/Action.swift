/// Something that the user does to the running cluster. Actions are the simulation's only input.
/// Each is logged with its virtual time, so a recording needs only the scenario, the seed and the
/// log.
///
/// `text` is an action's canonical form, which the `:` prompt, scenario files and recordings all
/// use.
public indirect enum Action: Hashable, Sendable {
  // The cases from `kill` to `recover` inject or end a fault on a single host.
  case kill(host: String)
  case restart(host: String)
  case freeze(host: String)
  case thaw(host: String)
  /// Kills the host and erases its disk.
  case wipe(host: String)
  /// Any other fault of a host or its links, such as `slow n3 x10`.
  case fault(HostFault, host: String, amounts: [Amount])
  /// Ends every fault on the host: restarts it, thaws it and restores its full speed.
  case recover(host: String)
  // The cases `partition`, `outage` and `heal` start or end faults that affect many hosts.
  case partition(PartitionShape)
  /// Every host of a location, or of a zone, dies at once.
  case outage(location: String)
  /// Ends the fault with this number. If `fault` is nil, ends every link fault and every outage.
  case heal(fault: Int?)
  // The next three actions change the load on the cluster.
  case coldCache(location: String?)
  case burst(factor: Double, length: SimDuration)
  case hotKey(share: Double, length: SimDuration)
  // The following actions change the cluster's membership or key placement.
  /// With a `position`, the node gets that one token.
  case join(node: String, location: String?, weight: Int, position: Int64? = nil)
  case decommission(node: String)
  /// Splits the range with the most keys in two. This action applies to the `range` scheme.
  case reshard
  /// Makes the node the leader of Raft group `group`. If `group` is nil, the node becomes the
  /// leader of every group that it belongs to.
  case transfer(node: String, group: GroupID?)
  /// Promotes the node to primary of `group`. If `group` is nil, the node is promoted in each of
  /// its groups that has lost its primary. If none has, it is promoted in all of its groups.
  case promote(node: String, group: GroupID?)
  /// Splits a hot key into subkeys to spread its reads. `replicas` is the number of subkeys, and 1
  /// undoes the split.
  case split(key: String, replicas: Int)
  /// Splits a shard in two. Both halves stay in the same replica group. Shards are numbered from 1,
  /// and nil means the busiest shard.
  case splitShard(shard: Int?)
  /// Moves a shard to another group. If `shard` is nil, the busiest shard is moved. If `group` is
  /// nil, the target is the group with the fewest keys.
  case moveShard(shard: Int?, group: GroupID?)
  /// Adds `count` machines or shards. Adding the first machine of a tier, such as the cache tier,
  /// enables that tier.
  case add(MachineKind, count: Int = 1, location: String? = nil)
  /// Drains and removes a machine. If `host` names a `MachineKind` instead of a host, the newest
  /// machine of that kind is removed.
  case remove(host: String)
  /// Resizes a machine, which restarts it. If `host` names a `SystemTier` instead of a host, every
  /// machine in that tier is resized.
  case resize(host: String, size: MachineSize)
  /// An action that only a certain tier offers, such as `purge-queue`.
  case tier(Verb)
  /// Changes `workload.rate` linearly until it reaches `rate`, and then leaves it there.
  case ramp(rate: Double, length: SimDuration)
  // Changes a setting.
  case set(path: String, value: String)
  /// `read` and `write` perform a single client operation on a key.
  case read(key: String, via: String?, script: RequestScript = RequestScript())
  case write(key: String, via: String?, script: RequestScript = RequestScript())
  /// Reads a key, and writes back its items plus this one.
  case append(key: String, item: String, via: String?, script: RequestScript = RequestScript())
  /// Delivers the messages that requests by hand are holding.
  case release
  /// `releaseMessage` delivers the held message with this number, and `dropMessage` loses it.
  case releaseMessage(Int)
  case dropMessage(Int)

  public var text: String {
    switch self {
    case .kill(let host): "kill \(host)"
    case .restart(let host): "restart \(host)"
    case .freeze(let host): "freeze \(host)"
    case .thaw(let host): "thaw \(host)"
    case .wipe(let host): "wipe \(host)"
    case .fault(let kind, let host, let amounts):
      // Omit the clock drift from the action's text if the drift is zero, which is the normal case.
      ([kind.verb.rawValue, host] + amounts.filter { $0 != .drift(0) }.map(\.text)).joined(
        separator: " ")
    case .outage(let location): "outage \(location)"
    case .recover(let host): "recover \(host)"
    case .partition(let shape): "partition \(shape.text)"
    case .heal(let fault): fault.map { "heal \($0)" } ?? "heal"
    case .coldCache(let location): location.map { "cold-cache \($0)" } ?? "cold-cache"
    case .burst(let factor, let length): "burst x\(Amount.short(factor)) \(length.description)"
    case .hotKey(let share, let length): "hot-key \(Amount.share(share).text) \(length.description)"
    case .join(let node, let location, let weight, let position):
      "join \(node)" + (location.map { " in \($0)" } ?? "")
        + (weight == 1 ? "" : " weight \(weight)") + (position.map { " at \($0)" } ?? "")
    case .decommission(let node): "decommission \(node)"
    case .reshard: "reshard"
    case .transfer(let node, let group):
      "transfer \(node)" + (group.map { " group \($0.number)" } ?? "")
    case .promote(let node, let group):
      "promote \(node)" + (group.map { " group \($0.number)" } ?? "")
    case .split(let key, let replicas): "split \(key) \(replicas)"
    case .splitShard(let shard): "split-shard" + (shard.map { " \($0)" } ?? "")
    case .moveShard(let shard, let group):
      "move-shard" + (shard.map { " \($0)" } ?? "") + (group.map { " group \($0.number)" } ?? "")
    case .add(let kind, let count, let location):
      "add \(kind.rawValue)" + (count == 1 ? "" : " x\(count)")
        + (location.map { " in \($0)" } ?? "")
    case .remove(let host): "remove \(host)"
    case .resize(let host, let size): "resize \(host) \(size.rawValue)"
    case .tier(let verb): verb.rawValue
    case .ramp(let rate, let length): "ramp \(Amount.short(rate)) \(length.description)"
    case .set(let path, let value): "set \(path) \(value)"
    case .read(let key, let via, let script): "read \(key)" + script.text(via: via)
    case .write(let key, let via, let script): "write \(key)" + script.text(via: via)
    case .append(let key, let item, let via, let script):
      "append \(key) \(item)" + script.text(via: via)
    case .release: "release"
    case .releaseMessage(let number): "release \(number)"
    case .dropMessage(let number): "drop \(number)"
    }
  }

  /// The affected host, if the action is a single-host fault.
  public var host: String? {
    switch self {
    case .kill(let host), .freeze(let host), .wipe(let host), .fault(_, let host, _),
      .partition(.isolate(let host)), .partition(.peers(let host)):
      host
    default: nil
    }
  }
}

extension Action {
  /// The key of a single request.
  public var requestedKey: String? {
    switch self {
    case .read(let key, _, _), .write(let key, _, _), .append(let key, _, _, _): key
    default: nil
    }
  }

  /// The node or location after a single request's `via`.
  public var via: String? {
    switch self {
    case .read(_, let via, _), .write(_, let via, _), .append(_, _, let via, _): via
    default: nil
    }
  }

  public var script: RequestScript? {
    switch self {
    case .read(_, _, let script), .write(_, _, let script), .append(_, _, _, let script): script
    default: nil
    }
  }

  /// The same single request with another `via` and script.
  public func sent(via: String?, _ script: RequestScript) -> Action {
    switch self {
    case .read(let key, _, _): .read(key: key, via: via, script: script)
    case .write(let key, _, _): .write(key: key, via: via, script: script)
    case .append(let key, let item, _, _): .append(key: key, item: item, via: via, script: script)
    default: self
    }
  }

  public var isPartition: Bool { if case .partition = self { true } else { false } }

  public var endsFault: Bool {
    switch self {
    case .heal, .restart, .thaw, .recover: true
    default: false
    }
  }

  /// Whether the action only changes a setting or performs a single read or write. Such an action
  /// leaves all hosts and links unchanged.
  public var isSetting: Bool {
    switch self {
    case .ramp, .set, .read, .write, .append, .release, .releaseMessage, .dropMessage: true
    default: false
    }
  }

  /// Whether the action is a single read, write or append, or lets one continue. It does not change
  /// the cluster.
  public var isOperation: Bool {
    switch self {
    case .read, .write, .append, .release, .releaseMessage, .dropMessage: true
    default: false
    }
  }

  /// Whether both actions are kills, freezes, or slowdowns by the same factor. They may target
  /// different hosts.
  public func isSameFault(as other: Action) -> Bool {
    switch (self, other) {
    case (.kill, .kill), (.freeze, .freeze): true
    case (.fault(.slow, _, let one), .fault(.slow, _, let two)): one == two
    default: false
    }
  }
}

// Convenience constructors for faults that are created in code rather than parsed from text.
extension Action {
  public static func slow(host: String, factor: Int) -> Action {
    .fault(.slow, host: host, amounts: [.factor(factor)])
  }
  public static func gray(host: String) -> Action {
    .fault(.gray, host: host, amounts: [])
  }
  public static func skew(host: String, offset: SimDuration, drift: Double) -> Action {
    .fault(.skew, host: host, amounts: [.offset(offset), .drift(drift)])
  }
  public static func lossy(host: String, share: Double) -> Action {
    .fault(.lossy, host: host, amounts: [.share(share)])
  }
  public static func delay(host: String, by time: SimDuration) -> Action {
    .fault(.delay, host: host, amounts: [.time(time)])
  }
  public static func duplicate(host: String, share: Double) -> Action {
    .fault(.duplicate, host: host, amounts: [.share(share)])
  }
  public static func reorder(host: String, by time: SimDuration) -> Action {
    .fault(.reorder, host: host, amounts: [.time(time)])
  }
}
