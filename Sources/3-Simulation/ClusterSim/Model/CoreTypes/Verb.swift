/// The kind of an action. The raw value is the first word of the action's text.
///
/// A new case needs an entry in `FaultCatalog`, or in its tier's `actions`.
public enum Verb: String, CaseIterable, Sendable, CustomStringConvertible {
  // Faults, and their ends.
  case kill, freeze, wipe, slow, gray, skew
  case partition, outage, lossy, delay, duplicate, reorder
  case restart, thaw, recover, heal
  // The load.
  case burst, ramp
  case hotKey = "hot-key"
  case coldCache = "cold-cache"
  // Changes to the cluster.
  case join, decommission, add, remove, resize, transfer, promote, reshard, split, set
  case splitShard = "split-shard"
  case moveShard = "move-shard"
  // Single requests, and their held messages.
  case read, write, append, release, drop
  // Actions of one tier.
  case purgeCDN = "purge-cdn"
  case moveName = "move-name"
  case purgeQueue = "purge-queue"
  case burstQueue = "burst-queue"

  public var description: String { rawValue }
}

extension Action {
  public var verb: Verb {
    switch self {
    case .kill: .kill
    case .restart: .restart
    case .freeze: .freeze
    case .thaw: .thaw
    case .wipe: .wipe
    case .fault(let kind, _, _): kind.verb
    case .recover: .recover
    case .partition: .partition
    case .outage: .outage
    case .heal: .heal
    case .coldCache: .coldCache
    case .burst: .burst
    case .hotKey: .hotKey
    case .join: .join
    case .decommission: .decommission
    case .reshard: .reshard
    case .transfer: .transfer
    case .promote: .promote
    case .split: .split
    case .splitShard: .splitShard
    case .moveShard: .moveShard
    case .add: .add
    case .remove: .remove
    case .resize: .resize
    case .tier(let verb): verb
    case .ramp: .ramp
    case .set: .set
    case .read: .read
    case .write: .write
    case .append: .append
    case .release, .releaseMessage: .release
    case .dropMessage: .drop
    }
  }
}
