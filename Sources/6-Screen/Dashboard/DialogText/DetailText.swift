import CellUI
import ClusterSim
import Formatting

enum DetailText {
  static func dialog(_ detail: Detail, _ overlay: Overlay, _ scene: Scene) -> any Dialog {
    let simulation = scene.simulation
    switch detail {
    case .node(let id): return NodeDialog(id, scene)
    case .violation(let index): return ViolationDialog(index, scene)
    case .key(let name): return overlay.text("Key \(name)") { key(name, scene, &$0) }
    case .group(let group):
      let write = simulation.raftGroups.isEmpty ? ReplicaText.lines : RaftText.lines
      let title = scene.settings.name(ofGroup: group).capitalizedFirst
      return overlay.text(title) { write(group, scene, &$0) }
    case .topology: return overlay.text("Data centers and links") { TopologyText.lines(scene, &$0) }
    case .shards: return overlay.text("Shards and queries") { ShardText.lines(scene, &$0) }
    case .faults: return overlay.text("Fault timelines") { faults(scene, &$0) }
    case .cache(let index):
      let name = simulation.cacheServers.dropFirst(index).first.map(scene.name) ?? "-"
      return overlay.text("Cache server \(name)") { cache(index, scene, &$0) }
    case .server(let id):
      return overlay.text(PathText.title(id, scene)) { PathText.lines(id, scene, &$0) }
    case .clients(let index):
      let name = simulation.locationNames[index]
      return overlay.text("Clients in \(name)") { ClientsText.lines(index, scene, &$0) }
    case .prediction(let name):
      let prediction = scene.predictions.first { $0.name == name }
      return overlay.text(prediction?.title ?? "Prediction") {
        PredictionText.lines(prediction, &$0)
      }
    }
  }

  private static func key(_ key: String, _ scene: Scene, _ writer: inout LineWriter) {
    let storage = scene.settings.storage
    let position = KeySpace.position(ofToken: scene.simulation.token(ofKey: key))
    writer.pair("position", "\(NumberFormat.percentDigits(position, decimals: 2))% around the ring")
    let sizes = PromiseText.sizes(scene.promises, scene.settings)
    if storage.engine == .leaderless {
      writer.pair("quorum", "\(sizes) \(storage.quorum.rawValue)")
    } else {
      writer.pair("engine", sizes)
    }
    writer.pair("", QuorumPanel.guarantee(scene, width: .max).text)
    if !scene.hidesCause {
      writer.heading("What clients are promised")
      for guarantee in Guarantee.allCases {
        let promise = scene.promises.clients[guarantee]
        let answer = promise.holds.map { $0 ? "yes" : "no" } ?? "unknown"
        writer.add(
          "\(guarantee.rawValue.capitalizedFirst): \(answer)"
            + (promise.reason.map { ". \($0)" } ?? "."),
          hanging: 2)
      }
    }
    writer.heading("Its replicas, in order")
    let formatVersion = storage.engine.record?.version ?? { NumberFormat.clock($0) }
    let versions = scene.replicas.map { scene.simulation.versionTime(ofKey: key, on: $0) }
    let latest = versions.compactMap { $0 }.max()
    for (replica, version) in zip(scene.replicas, versions) {
      let host = scene.simulation.host(replica)
      let truth = Words.truth(host, .ascii)
      let age = version.map {
        "has \($0 == latest ? "the latest" : "a stale") version, from \(formatVersion($0))"
      }
      writer.pair(
        host.name, truth.word.leftAligned(9) + (age ?? "does not have the key"),
        version == latest ? truth.style : Style(.stale))
    }
    if storage.versions == .vector { siblings(key, scene, &writer) }
    writer.heading("Reachable replicas")
    for (index, name) in scene.simulation.locationNames.enumerated() {
      let reachable = scene.replicas.compactMap { scene.index(of: $0) }
        .filter { scene.answers(scene.nodes[$0], to: index) }.map { scene.nodes[$0].name }
      writer.pair(
        "in \(name)",
        reachable.isEmpty
          ? "none" : reachable.joined(separator: " ") + " (\(reachable.count) of \(storage.n))")
    }
  }

  private static func faults(_ scene: Scene, _ writer: inout LineWriter) {
    let faults = scene.hidesCause ? [] : scene.simulation.faults
    if scene.hidesCause {
      writer.add("The list of faults is hidden until you have solved the incident.")
    } else if faults.isEmpty {
      writer.add("No faults yet. Press K to kill the selected node, or x to choose a fault.")
    }
    for fault in faults.reversed() {
      let active = fault.isActive
      writer.add(
        "\(fault.number)  \(NumberFormat.clock(fault.at))  \(fault.action.text)"
          + (active ? "  (active)" : "  (over)"), Style(active ? .strong : .text, .bold))
      writer.pair("   first suspicion", NumberFormat.elapsed(fault.at, fault.firstSuspicion))
      writer.pair("   agreement", NumberFormat.elapsed(fault.at, fault.agreement))
      writer.pair("   traffic moved", NumberFormat.elapsed(fault.at, fault.trafficMoved))
      writer.pair("   ended after", NumberFormat.elapsed(fault.at, fault.endedAt))
      writer.pair(
        "   recovered",
        fault.endedAt.map { NumberFormat.elapsed($0, fault.recovered) + " after the fault ended" }
          ?? "-")
      writer.pair("   false suspicions", "\(fault.falseSuspicions)")
    }
    repair(scene, &writer)
    writer.heading("Messages")
    let counts = scene.simulation.messageCounts
    writer.pair("sent", NumberFormat.count(counts.sent))
    writer.pair("delivered", NumberFormat.count(counts.delivered))
    writer.pair("lost", NumberFormat.count(counts.lost))
    writer.pair("in flight", NumberFormat.count(counts.inFlight))
    guard scene.settings.actsOnGossip else { return }
    writer.heading("Membership traffic per node per second, averaged over the run")
    let membership = scene.simulation.membership
    writer.pair("detector", membership.detector.rawValue)
    writer.pair("messages sent", NumberFormat.compact(membership.messagesPerMemberSecond ?? 0))
    writer.pair("bytes sent", NumberFormat.compact(membership.bytesPerMemberSecond ?? 0))
    writer.pair(
      "false suspicions", "\(membership.falseSuspicions) in total",
      Style(membership.falseSuspicions > 0 ? .strong : .text))
    if let silence = membership.longestSilence {
      let limit = scene.settings.membership.suspectAfter
      let needed = scene.simulation.neededSuspectAfter
      let isNear = silence.seconds > 0.9 * limit.seconds
      let advice =
        ": increase this timeout\(needed > limit ? " to \(needed)" : ""), or use the SWIM detector"
      writer.pair(
        "longest silence",
        "\(NumberFormat.age(silence)) without a heartbeat from a running node; "
          + "suspect_after is \(limit)" + (isNear ? advice : ""), Style(isNear ? .strong : .text))
    }
  }

  /// Adds lines that list the key's siblings (concurrent versions) and their vector clocks, as
  /// stored on the first replica. Then adds the sibling counts for the whole cluster.
  private static func siblings(_ key: String, _ scene: Scene, _ writer: inout LineWriter) {
    let simulation = scene.simulation
    writer.heading("Versions of this key on its first replica")
    for sibling in scene.replicas.first.map({ simulation.siblings(ofKey: key, on: $0) }) ?? [] {
      let clock = sibling.clock.entries.map { "(\(simulation.host($0.node).name),\($0.counter))" }
      writer.pair("write \(sibling.value)", clock.joined(separator: " "))
    }
    let metrics = simulation.siblingMetrics
    writer.pair(
      "siblings",
      "\(simulation.keysWithSiblings()) keys have siblings now; "
        + "the peak was \(metrics.maxSiblings) versions of one key; "
        + "\(NumberFormat.count(metrics.readsWithSiblings)) reads returned siblings")
    writer.pair(
      "merges",
      "\(metrics.merges) writes merged siblings, "
        + "\(metrics.truncations) vector clock entries truncated")
  }

  private static func repair(_ scene: Scene, _ writer: inout LineWriter) {
    let simulation = scene.simulation
    writer.heading("Repair")
    writer.pair(
      "hints",
      "\(NumberFormat.count(simulation.hintsStored)) stored, \(NumberFormat.count(simulation.hintsDelivered)) delivered, "
        + "\(NumberFormat.count(simulation.hintsDropped)) dropped, "
        + "\(NumberFormat.count(simulation.hintsLost)) lost with the node that held them"
    )
    writer.pair("read repairs", NumberFormat.count(simulation.readRepairs))
    writer.pair("read write-backs", NumberFormat.count(simulation.readsWrittenBack))
    let trees = simulation.antiEntropyMetrics
    writer.pair(
      "anti-entropy",
      "\(trees.exchanges) comparisons, \(NumberFormat.count(trees.keysSent)) keys and \(NumberFormat.count(trees.bytes)) bytes sent"
    )
    writer.heading("Lost and overwritten writes")
    let lost = simulation.lostWrites
    let causes = lost.causes.map { "\($0.name) \(lost.count($0))" }.joined(separator: ", ")
    let count = (lost.isExact ? "" : "at least ") + lost.text
    writer.pair("so far", causes.isEmpty ? (lost.isExact ? "none" : count) : "\(count): \(causes)")
    writer.pair("unsynced writes", "\(simulation.unsyncedWritesLost) lost when nodes were killed")
    for write in lost.latest.suffix(8).reversed() {
      let name = simulation.host(write.coordinator).name
      let winner = write.winner.map {
        " to write \($0) of \(simulation.host(write.winnerCoordinator!).name)"
      }
      writer.add(
        "write \(write.value) of \(write.key) by \(name), acknowledged "
          + "\(NumberFormat.clock(write.acknowledged)), lost \(NumberFormat.clock(write.at))"
          + (winner ?? "") + " (\(write.cause.name))", Style(.strong))
    }
  }

  private static func cache(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    guard scene.simulation.cacheServers.indices.contains(index) else { return }
    let cache = scene.simulation.cache(index)
    let truth = Words.truth(scene.shown(cache.host), .ascii)
    writer.pair("state", truth.word, truth.style)
    writer.pair(
      "policy", scene.settings.cache.policy.rawValue + ", ttl \(scene.settings.cache.ttl)")
    if scene.settings.cache.policy == .lfu { writer.pair("", "counts don't decay, unlike Redis's") }
    writer.pair(
      "objects", "\(NumberFormat.count(cache.objects)) of \(NumberFormat.count(cache.capacity))")
    writer.pair("hit ratio", "\(NumberFormat.percent(cache.hitRatio, decimals: 1)) since the start")
    writer.pair(
      "hits, misses", "\(NumberFormat.count(cache.hits)) / \(NumberFormat.count(cache.misses))")
    cacheWrites(index, cache, scene, &writer)
    writer.pair("evicted", NumberFormat.count(cache.evictions))
    writer.pair("expired", NumberFormat.count(cache.expired))
    writer.pair("invalidated", NumberFormat.count(cache.invalidated))
    writer.add("")
    writer.add(
      "In the zoom of panel 5, K kills the cache server, S slows it and L makes its link lossy. "
        + "If the cache server dies, its load goes to the database.", .soft)
  }

  /// Adds details of a cache server to the dialog's text. They include its write mode, the writes
  /// that would be lost if it died, and its best possible hit ratio.
  private static func cacheWrites(
    _ index: Int, _ cache: CacheView, _ scene: Scene, _ writer: inout LineWriter
  ) {
    let mode = scene.settings.cache.mode
    writer.pair("mode", mode.rawValue + ": " + mode.summary)
    if mode == .writeBack || cache.dirty > 0 {
      writer.pair(
        "dirty",
        "\(cache.dirty) keys have unflushed writes that a crash would lose; "
          + "\(NumberFormat.count(cache.flushes)) flushed so far",
        Style(cache.dirty > 0 ? .strong : .text))
      writer.pair("lost so far", "\(scene.simulation.writesLostWithCaches) acknowledged writes")
    }
    writer.pair(
      "coalesced", "\(NumberFormat.count(cache.coalesced)) misses joined a fetch already in flight")
    writer.pair(
      "stale fills",
      "\(NumberFormat.count(cache.staleFills)) objects were already stale when cached")
    if scene.settings.cache.servers > 1 {
      writer.pair("open requests", "\(scene.simulation.openRequests(atCache: index)) now")
      writer.pair(
        "overflowed",
        "\(scene.simulation.cacheOverflows) requests were rerouted from a server at its load limit")
    }
    let outlook = scene.simulation.cacheOutlook(index)
    writer.pair(
      "recent hit ratio",
      "\(NumberFormat.percent(outlook.ratio)) of \(counted(outlook.requests, "request"))")
    writer.heading("If nothing expired or was invalidated")
    writer.pair(
      "at best", "\(NumberFormat.percent(outlook.optimum)), for a policy that knew every later read"
    )
    writer.pair(
      "by formula",
      "\(NumberFormat.percent(outlook.lru)) with LRU, \(NumberFormat.percent(outlook.fifo)) with FIFO "
        + "(Che's approximation)")
  }
}
