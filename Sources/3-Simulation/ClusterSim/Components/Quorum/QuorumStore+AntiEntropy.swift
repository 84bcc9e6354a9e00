// Anti-entropy with Merkle trees (Dynamo section 4.7).
//
// Dynamo keeps one tree for each range between two tokens. Here, one tree covers all the keys that
// a pair of replicas shares, and its leaves are 2^`storage.tree_depth` ranges of key hashes. A
// single root therefore shows whether two nodes agree completely, and the number of leaves does not
// depend on the number of tokens. As in Cassandra, a tree is built from the disk only when it is
// needed, so trees add no cost to writes.
extension QuorumStore {
  /// The interval, in nanoseconds, between the batches of keys that anti-entropy sends. The keys
  /// come from the Merkle tree leaves that differ between two replicas.
  private static var keyPeriod: Int64 { 50_000_000 }

  private static var hashBytes: Int { 8 }

  private static var numberBytes: Int { 4 }

  private static var versionBytes: Int { 10 }

  // MARK: Rounds

  /// Makes sure that every running node has an anti-entropy round scheduled, if anti-entropy is on.
  /// A node's first round starts at a random point in the interval, so that nodes do not run in
  /// lockstep.
  mutating func armAntiEntropy(_ world: inout World) {
    guard world.settings.storage.antiEntropy, world.settings.storage.engine == .leaderless else {
      return
    }
    let interval = world.settings.storage.antiEntropyInterval.nanoseconds
    for node in world.storageNodes
    where world.hosts[node.index].state == .up
      && antiEntropy[node].armedEpoch != world.hosts[node.index].epoch
    {
      antiEntropy[node].armedEpoch = world.hosts[node.index].epoch
      world.setTimer(
        node, .antiEntropy,
        after: Int64(world.hosts[node.index].stream.below(Int(max(1, interval)))))
    }
  }

  /// Handles a node's anti-entropy timer. If `marked` is 0, the node starts a new round. Otherwise
  /// `marked - 1` is the handle of an exchange in progress, which continues with its next Merkle
  /// tree leaves.
  mutating func antiEntropyDue(_ node: NodeID, epoch: UInt32, marked: UInt64, _ world: inout World)
  {
    guard world.hosts[node.index].isRunning(in: epoch) else { return }
    guard marked == 0 else {
      let handle = marked - 1
      if antiEntropy.exchanges.contains(handle) { requestKeys(handle, &world) }
      return
    }
    guard world.settings.storage.antiEntropy else {
      antiEntropy[node].armedEpoch = nil
      abandonExchange(of: node)
      return
    }
    world.setTimer(
      node, .antiEntropy, after: world.settings.storage.antiEntropyInterval.nanoseconds)
    if let handle = antiEntropy[node].exchange {
      let exchange = antiEntropy.exchanges[handle]
      let silence = world.now.nanoseconds - exchange.lastContact
      if exchange.initiatorEpoch == epoch, silence < world.settings.storage.timeout.nanoseconds {
        return
      }
      abandonExchange(of: node)
    }
    beginExchange(node, &world)
  }

  /// Abandons the anti-entropy exchange that the node started, if one is in progress.
  mutating func abandonExchange(of node: NodeID) {
    guard let handle = antiEntropy[node].exchange else { return }
    antiEntropy[node].metrics.abandoned += 1
    antiEntropy.end(handle)
  }

  /// Begins an anti-entropy exchange between the node and its next partner. The partner must share
  /// keys with the node, and the node must believe that the partner is alive.
  private mutating func beginExchange(_ node: NodeID, _ world: inout World) {
    refreshSharedKeys(&world)
    let peers = antiEntropy.shared!.peers(of: node)
    for _ in peers.indices {
      let partner = peers[antiEntropy[node].turn % peers.count]
      antiEntropy[node].turn += 1
      guard world.members[node.index]!.table.isAlive(partner) else { continue }
      let keys = antiEntropy.shared!.keys(of: node, and: partner)
      let handle = antiEntropy.exchanges.insert(
        TreeExchange(
          initiator: node, partner: partner, initiatorEpoch: world.hosts[node.index].epoch,
          keys: keys,
          mine: tree(of: node, over: keys, depth: world.settings.storage.treeDepth, &world),
          lastContact: world.now.nanoseconds))
      antiEntropy[node].exchange = handle
      antiEntropy[node].metrics.exchanges += 1
      requestHashes(handle, &world)
      return
    }
  }

  private mutating func refreshSharedKeys(_ world: inout World) {
    let basis = SharedKeys.Basis(
      members: world.placement.ring.members.map(\.node),
      replicationFactor: world.settings.storage.n,
      keys: world.keys.count,
      revision: world.placementRevision)
    if antiEntropy.shared?.basis == basis { return }
    antiEntropy.shared = SharedKeys(
      basis: basis, hashes: ContiguousArray(world.keys.tokens.map(MerkleTree.mix)),
      replicasOf: { world.ringReplicas(of: $0) })
  }

  /// Builds a Merkle tree from a node's current versions of the given keys.
  func tree(of node: NodeID, over keys: ContiguousArray<UInt32>, depth: Int, _ world: inout World)
    -> MerkleTree
  {
    var tree = MerkleTree(depth: depth)
    for key in keys {
      let entry = world.hosts[node.index].store.get(key)
      guard entry.version != .none else { continue }
      tree.add(key: treeHash(of: key, &world), content: contentHash(of: entry, &world))
    }
    tree.seal()
    return tree
  }

  /// Returns the hash that determines which Merkle tree leaf a key belongs to.
  @inline(__always)
  func treeHash(of key: UInt32, _ world: inout World) -> UInt64 {
    MerkleTree.mix(world.keys.tokens[Int(key)])
  }

  /// Returns the hash that represents a stored version in a Merkle tree.
  private func contentHash(of entry: Versioned, _ world: inout World) -> UInt64 {
    switch world.settings.storage.versions {
    case .lastWriteWins:
      MerkleTree.mix(UInt64(bitPattern: entry.version.time)) &+ UInt64(entry.version.node)
    case .vector: world.vector.table.hash(entry.set)
    }
  }

  // MARK: Hashes

  private mutating func sendTree(
    _ kind: MessageKind, _ handle: UInt64, bytes: Int, _ world: inout World
  ) {
    let exchange = antiEntropy.exchanges[handle]
    let isRequest = kind == .treeRequest || kind == .treeKeys
    let from = isRequest ? exchange.initiator : exchange.partner
    let to = isRequest ? exchange.partner : exchange.initiator
    antiEntropy[from].metrics.bytes += bytes
    world.send(
      Message(
        kind: kind, from: from.rawValue, to: to.rawValue, handle: handle
      ) { [step = exchange.step] in $0.exchangeStep = step })
  }

  private mutating func requestHashes(_ handle: UInt64, _ world: inout World) {
    sendTree(
      .treeRequest, handle, bytes: Self.numberBytes * antiEntropy.exchanges[handle].requested.count,
      &world)
  }

  /// Advances an anti-entropy exchange to its next step. Returns false instead if the message
  /// belongs to another step, or if either node has restarted during the exchange.
  private mutating func advanceStep(_ message: Message, _ world: inout World) -> Bool {
    guard antiEntropy.exchanges.contains(message.exchange) else { return false }
    let exchange = antiEntropy.exchanges[message.exchange]
    guard exchange.step == message.exchangeStep,
      exchange.initiatorEpoch == world.hosts[exchange.initiator.index].epoch,
      (exchange.partnerEpoch ?? world.hosts[exchange.partner.index].epoch)
        == world.hosts[exchange.partner.index].epoch
    else { return false }
    antiEntropy.exchanges[message.exchange].step += 1
    return true
  }

  /// Replies with the hashes of the requested Merkle tree nodes. Runs on the node that did not
  /// start the anti-entropy exchange.
  mutating func serveHashRequest(_ message: Message, _ world: inout World) {
    guard advanceStep(message, &world) else { return }
    let exchange = antiEntropy.exchanges[message.exchange]
    if exchange.theirs == nil {
      antiEntropy.exchanges[message.exchange].partnerEpoch =
        world.hosts[exchange.partner.index].epoch
      antiEntropy.exchanges[message.exchange].theirs = tree(
        of: exchange.partner, over: exchange.keys, depth: exchange.mine.depth, &world)
    }
    sendTree(.treeReply, message.exchange, bytes: Self.hashBytes * exchange.requested.count, &world)
  }

  /// Compares the received Merkle tree hashes with the local ones, and requests the children of the
  /// tree nodes that differ. At the leaves, it starts comparing keys instead. Runs on the node that
  /// started the anti-entropy exchange.
  mutating func receiveHashReply(_ message: Message, _ world: inout World) {
    guard advanceStep(message, &world) else { return }
    let handle = message.exchange
    antiEntropy.exchanges[handle].lastContact = world.now.nanoseconds
    let initiator = antiEntropy.exchanges[handle].initiator
    antiEntropy[initiator].metrics.comparisons += antiEntropy.exchanges[handle].requested.count
    let children = antiEntropy.exchanges[handle].compare()
    antiEntropy.exchanges[handle].requested = children
    let leaves = antiEntropy.exchanges[handle].leaves.count
    if !children.isEmpty {
      requestHashes(handle, &world)
    } else if leaves > 0 {
      antiEntropy[initiator].metrics.ranges += leaves
      requestKeys(handle, &world)
    } else {
      antiEntropy[initiator].metrics.equal += 1
      antiEntropy.end(handle)
    }
  }

  // MARK: Keys

  /// Takes the next batch of Merkle tree leaves that differ, and sends this node's versions of
  /// their keys. The rate limit sets the batch size. Runs on the node that started the anti-entropy
  /// exchange.
  private mutating func requestKeys(_ handle: UInt64, _ world: inout World) {
    let budget = max(
      1, world.settings.storage.antiEntropyRate * Int(Self.keyPeriod) / 1_000_000_000)
    let exchange = antiEntropy.exchanges[handle]
    var listing: ContiguousArray<(key: UInt32, entry: Versioned)> = []
    var bytes = 0
    while let leaf = antiEntropy.exchanges[handle].leaves.last,
      listing.count < budget
    {
      antiEntropy.exchanges[handle].leaves.removeLast()
      bytes += Self.numberBytes
      for key in keys(of: exchange, in: leaf, &world) {
        let entry = world.hosts[exchange.initiator.index].store.get(key)
        listing.append((key, entry))
        if entry.version != .none { bytes += keyBytes(key, &world) }
      }
    }
    antiEntropy[exchange.initiator].metrics.keysCompared += listing.count
    antiEntropy.exchanges[handle].listing = listing
    sendTree(.treeKeys, handle, bytes: bytes, &world)
  }

  /// Returns the keys in one Merkle tree leaf that both replicas are responsible for.
  private func keys(of exchange: TreeExchange, in leaf: UInt32, _ world: inout World) -> ArraySlice<
    UInt32
  > {
    func first(from wanted: UInt32) -> Int {
      exchange.keys.partitioningIndex { exchange.mine.leaf(of: treeHash(of: $0, &world)) >= wanted }
    }
    return ArraySlice(exchange.keys[first(from: leaf)..<first(from: leaf + 1)])
  }

  private func keyBytes(_ key: UInt32, _ world: inout World) -> Int {
    world.keys.names[Int(key)].utf8.count + Self.versionBytes
  }

  /// Compares key versions with the node that started the anti-entropy exchange. Sends the keys
  /// that are newer here, and requests those that are newer there.
  mutating func serveTreeKeys(_ message: Message, _ world: inout World) {
    guard advanceStep(message, &world) else { return }
    let exchange = antiEntropy.exchanges[message.exchange]
    var wanted: ContiguousArray<UInt32> = []
    var bytes = 0
    for (key, entry) in exchange.listing {
      let own = world.hosts[exchange.partner.index].store.get(key)
      let isReversed = world.has(.antiEntropySendsOlder)
      if isReversed ? world.isBehind(own, entry) : world.isBehind(entry, own) {
        sendNewer(own, key, from: exchange.partner, to: exchange.initiator, &world)
      }
      if isReversed ? world.isBehind(entry, own) : world.isBehind(own, entry) {
        wanted.append(key)
        bytes += world.keys.names[Int(key)].utf8.count
      }
    }
    antiEntropy.exchanges[message.exchange].listing = []
    antiEntropy.exchanges[message.exchange].wanted = wanted
    sendTree(.treeWanted, message.exchange, bytes: bytes, &world)
  }

  /// Sends the current versions of the keys that the other node asked for, then continues with the
  /// next Merkle tree leaves. Runs on the node that started the anti-entropy exchange.
  mutating func receiveTreeWanted(_ message: Message, _ world: inout World) {
    guard advanceStep(message, &world) else { return }
    let handle = message.exchange
    antiEntropy.exchanges[handle].lastContact = world.now.nanoseconds
    let exchange = antiEntropy.exchanges[handle]
    for key in exchange.wanted {
      sendNewer(
        world.hosts[exchange.initiator.index].store.get(key), key, from: exchange.initiator,
        to: exchange.partner, &world)
    }
    antiEntropy.exchanges[handle].wanted = []
    guard !exchange.leaves.isEmpty else {
      antiEntropy.end(handle)
      return
    }
    world.setTimer(exchange.initiator, .antiEntropy, value: handle + 1, after: Self.keyPeriod)
  }

  private mutating func sendNewer(
    _ entry: Versioned, _ key: UInt32, from sender: NodeID, to receiver: NodeID,
    _ world: inout World
  ) {
    antiEntropy[sender].metrics.keysSent += 1
    antiEntropy[sender].metrics.bytes += keyBytes(key, &world) + world.settings.workload.valueSize
    world.send(
      Message(
        kind: .repairWrite, from: sender.rawValue, to: receiver.rawValue, key: key, entry: entry))
  }
}
