import Formatting

/// A hot ("celebrity") key that is stored under several subkeys, so that it lives on more nodes.
/// The subkeys are the key itself and `KEY~2`, `KEY~3`, …
///
/// Clients read any one subkey and write all of them. This spreads the reads, at the cost of one
/// write per subkey. The consistency checker treats each subkey as an ordinary key. A new subkey is
/// empty, so it becomes readable only after a write to it is acknowledged.
struct KeySplit: Equatable, Sendable {
  /// The maximum number of keys that can be split at once.
  static let limit = 16
  static let maxSubkeys = 64

  let key: UInt32
  /// The subkeys that the key was split into. The first one is the original key.
  let subkeys: [UInt32]
  /// The subkeys that already hold the key's value. Clients may read only these.
  var filled: [UInt32]
}

extension Clients {
  /// Splits a key into `count` subkeys and writes to each new subkey. A count of 1 undoes the split
  /// but does not delete the old subkeys.
  mutating func split(
    _ key: String, _ count: Int, _ issued: IssuedAction,
    _ groups: inout ReplicaGroups, _ world: inout World
  ) throws(ActionError) {
    guard let number = world.keys.number(of: key) else {
      throw ActionError("key \(key) does not exist yet")
    }
    guard (1...KeySplit.maxSubkeys).contains(count) else {
      throw ActionError("a key can be split into 1 to \(KeySplit.maxSubkeys) subkeys")
    }
    let others = splits.filter { $0.key != number }
    guard others.count < KeySplit.limit else {
      throw ActionError("at most \(KeySplit.limit) keys can be split at once")
    }
    guard !others.contains(where: { $0.subkeys.contains(number) }) else {
      throw ActionError("\(key) is already a subkey of a split key")
    }
    guard world.keys.count + count <= KeyTable.limit else {
      throw ActionError(
        "the split would exceed the limit of \(NumberFormat.count(KeyTable.limit)) keys")
    }
    world.note(issued)
    splits = others
    splitRevision += 1
    if count == 1 { return }
    var subkeys = [number]
    for suffix in 2...count { subkeys.append(internKey("\(key)~\(suffix)", &groups, &world)) }
    splits.append(KeySplit(key: number, subkeys: subkeys, filled: [number]))
    for subkey in subkeys.dropFirst() {
      beginOperation(.write, key: subkey, location: 0, via: nil, &groups, &world)
    }
  }

  /// Starts an operation of the workload. If its key is a hot key that has been split, the
  /// operation goes to the subkeys instead.
  @inline(never)
  mutating func beginSplit(
    _ kind: Operation.Kind, key: UInt32, location: Int, _ groups: inout ReplicaGroups,
    _ world: inout World
  ) {
    guard let split = splits.first(where: { $0.key == key }) else {
      beginOperation(kind, key: key, location: location, via: nil, &groups, &world)
      return
    }
    switch kind {
    case .read:
      let subkey = split.filled[splitStream.below(split.filled.count)]
      beginOperation(.read, key: subkey, location: location, via: nil, &groups, &world)
    case .write:
      for subkey in split.subkeys {
        beginOperation(.write, key: subkey, location: location, via: nil, &groups, &world)
      }
    }
  }

  /// Called when a write is acknowledged. If the written key is a subkey of a split hot key,
  /// clients may read that subkey from now on.
  mutating func noteFilled(_ key: UInt32) {
    for index in splits.indices
    where splits[index].subkeys.contains(key) && !splits[index].filled.contains(key) {
      splits[index].filled.append(key)
      splitRevision += 1
    }
  }

  /// Returns a key's numeric ID. If the key is new, also stores its initial version on its
  /// replicas.
  mutating func internKey(_ key: String, _ groups: inout ReplicaGroups, _ world: inout World)
    -> UInt32
  {
    let known = world.keys.number(of: key) != nil
    let number = world.keys.intern(key)
    if !known {
      world.placement = world.placement.extended(world.keys)
      world.pendingPlacement = world.pendingPlacement?.extended(world.keys)
      world.sharded?.assignNewKeys(world.keys)
      preload(number, &groups, &world)
    }
    return number
  }
}
