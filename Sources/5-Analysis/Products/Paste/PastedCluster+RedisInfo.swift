import Formatting
import PastedText
import ScenarioFiles

// Parses the output of `redis-cli info replication`, or of `info` as a whole.
extension PastedCluster {
  enum RedisInfo {
    static let state = SignTable(
      "state",
      ["online": .harmless, "wait_bgsave|send_bulk|send_bulk_and_stream|bg_transfer": .syncing])
    static let failoverState = SignTable(
      "master_failover_state",
      ["no-failover": .harmless, "waiting-for-sync|failover-in-progress": .stopsWrites])
    /// The lines of other sections that are a sign of trouble on the master.
    static let line = SignTable(
      "line",
      [
        "loading:1|aof_last_write_status:err": .stopsWrites,
        "rdb_last_bgsave_status:err": .mayStopWrites(
          with: "save points and stop-writes-on-bgsave-error"),
        "aof_enabled:0": .remark("a restart loses every write since the last snapshot"),
      ])
    /// How the other fields of the section on replication begin.
    static let fields = """
      role: connected_slaves: slave replica master_ min_slaves_ second_repl_ repl_ total_disconnect_ \
      sentinel_
      """[...].words
    /// The default of `min-replicas-max-lag`, in seconds since a replica's last acknowledgment.
    static let maxLag = 10.0
    /// The default size of the replication backlog, and the soft limit of a replica's output buffer.
    static let (backlogBytes, bufferBytes) = (1 << 20, 64 << 20)
  }

  static let doubtOfSentinel = Doubt(
    assuming: "Sentinel", otherwise: "without it", changes: ["replication.failover=manual"])

  static func readRedisInfo(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    guard lines.has("role:master", "role:slave") else { return nil }
    let words = lines.lines.flatMap(\.words)
    let lineOfWord = lines.lines.indices.flatMap {
      repeatElement($0, count: lines.lines[$0].words.count)
    }
    let starts = words.indices.filter { words[$0] == "role:master" }
    guard !starts.isEmpty else {
      guard words.contains("role:slave") else { return nil }
      throw PasteError(
        message: "this output is from a replica; run `redis-cli info replication` on its master",
        product: "redis")
    }
    let sections = starts.map { words[($0 + 1)...].prefix { !$0.hasPrefix("role:") } }
    let listings = Listings<Substring>(
      sections.map { section in
        zip(section.indices, section).filter { $1.hasPrefix("slave") && $1.contains(":ip=") }.map {
          position, link in
          .init(
            identity: redisReplica(link).address, distinction: String(link.prefix { $0 != ":" }),
            text: link, line: lineOfWord[position], row: link)
        }
      }, omitsTheDead: true
    ) { redisReplica($0).isAlike(redisReplica($1)) }
    let (start, section) = (starts[listings.latest], sections[listings.latest])
    func number(_ name: String) -> Int? {
      section.first { $0.hasPrefix("\(name):") }.flatMap { Int($0.dropFirst(name.count + 1)) }
        .flatMap { $0 >= 0 ? $0 : nil }
    }
    var master = PastedMember(name: "master")
    master.add(.leader)
    if let word = section.first(where: { $0.hasPrefix("master_failover_state:") }) {
      master.read(word.drop { $0 != ":" }.dropFirst(), RedisInfo.failoverState)
    }
    // The section on persistence comes before the one on replication.
    let earlier = words[..<start].reversed().prefix { !$0.hasPrefix("role:") }
    for word in earlier where RedisInfo.line[word] != .unknown { master.read(word, RedisInfo.line) }
    let links = listings.rows
    // Valkey lists a replica a second time while it gets a snapshot over a channel of its own.
    let listed = links.filter { !$0.contains("type=rdb-channel") }.map {
      redisReplica($0, mastersOffset: number("master_repl_offset"))
    }
    var cluster = PastedCluster(product: "redis")
    cluster.understoodLines = linesOfInfo(lines)
    cluster.omission = "`info replication` shows neither disconnected replicas nor the Sentinels."
    cluster.overlap = listings.overlap
    if starts.count > 1, listings.overlap.foreign.isEmpty { cluster.overlap.hasRepeats = true }
    var replicas = cluster.members(among: listed)
    // A replica's own section doesn't have its address, so only their number can be matched.
    let barred = words.count { $0 == "slave_priority:0" || $0 == "replica_priority:0" }
    for index in replicas.indices.suffix(barred) {
      let guess = barred < replicas.count ? " (assumed, since only its own INFO shows that)" : ""
      replicas[index].add(.neverPromoted, "priority 0\(guess)")
    }
    let good = number("min_slaves_good_slaves")
    let counting = replicas.indices.filter { replicas[$0].properties.acknowledges }
    for index in counting.dropFirst(good ?? .max) {
      replicas[index].add(.neverSynchronous, "no place among min_slaves_good_slaves")
    }
    cluster.setNodes([master] + replicas)
    cluster.findMachines(ofReplicas: replicas.map(\.address))
    cluster.note(
      (number("connected_slaves") ?? 0) - links.count, "replica",
      "connected but not listed, and will be ignored")
    cluster.note(
      words.count { $0 == "master_link_status:down" }, "replica",
      "without a link to the master, and not simulated")
    cluster.findSettings(in: lines)
    cluster.applyRedisSettings(
      goodReplicas: good,
      isAppendOnly: earlier.first { $0.hasPrefix("aof_enabled:") }.map { $0.last != "0" })
    // Sentinel counts dead replicas too, so another count becomes a doubt of its own.
    cluster.omitsDeadMembers = !cluster.mentions.contains { $0.name == "slaves" && $0.isAssignment }
    let showsSentinel = cluster.mentions.contains {
      ["sentinels", "quorum", "down-after-milliseconds"].contains($0.name) && !$0.value.isWord
    }
    if words.contains("cluster_enabled:1") {
      cluster.assume(
        "this server is part of a Redis Cluster, whose failovers differ; paste the output of "
          + "`redis-cli cluster nodes` instead",
        Doubt(assuming: "Sentinel", otherwise: "the paste is from a Redis Cluster"),
        isGeneric: true)
    } else if !replicas.isEmpty, !showsSentinel {
      cluster.assume(
        "a failover manager is not shown, so Sentinel is assumed to replace a dead master",
        doubtOfSentinel)
    }
    return cluster
  }

  /// The master sees the address that a replica connects from, which behind NAT or a proxy is not its own.
  private mutating func findMachines(ofReplicas addresses: [String]) {
    let hosts = addresses.map { String($0[..<$0.lastIndex(of: ":")!]) }
    if Set(addresses).count < addresses.count, !hosts.contains(where: Self.isMasked) {
      assume(
        "several replicas have one address and port, as behind NAT, where Sentinel can't reach them",
        Doubt(
          assuming: "Sentinel reaches each replica",
          otherwise: "at the pasted address: no failover",
          verbs: [RealSetting.Bearing.failures.rawValue]), isGeneric: true)
    } else if hosts.contains(where: { $0.hasPrefix("127.") || ["::1", "localhost"].contains($0) }) {
      notes.append("a loopback address names no machine, so each node is assumed to have its own")
    } else {
      findSharedMachines(["master"] + hosts)
    }
  }

  /// The headings, the known fields about replication and Sentinel, and the statistics of the other sections.
  private static func linesOfInfo(_ pasted: PastedLines) -> Set<Int> {
    var isAboutReplication = true
    return pasted.indices { line in
      let words = line.words
      if words.count == 2, words[0] == "#", words[1].first!.isUppercase, Trouble(line) == nil {
        isAboutReplication = ["Replication", "Sentinel"].contains(words[1])
        return true
      }
      if line.isPrompt { isAboutReplication = true }
      let isField =
        words[0].first!.isLowercase
        && (words.count == 1 ? words[0] : words[0].dropLast()).contains(":")
      return isField && (!isAboutReplication || line.contains(",status=ok,"))
        || words.contains { word in
          RedisInfo.line[word] != .unknown
            || word.dropLast().contains(":") && RedisInfo.fields.contains { word.hasPrefix($0) }
        }
    }
  }

  /// Parses a word such as `slave0:ip=10.0.0.2,port=6379,state=online,offset=10,lag=0`.
  private static func redisReplica(_ word: Substring, mastersOffset: Int? = nil) -> PastedMember {
    func field(_ name: String) -> Substring {
      word.firstRange(of: "\(name)=").map { word[$0.upperBound...].prefix { $0 != "," } } ?? ""
    }
    var member = PastedMember(address: "\(field("ip")):\(field("port"))")
    if field("port") == "0" {
      member.add(.notAMember("a client that reads the replication stream"), "port 0")
    }
    member.read(field("state"), RedisInfo.state)
    guard !member.has(.syncing) else { return member }
    let missing = max(0, (mastersOffset ?? 0) - max(0, Int(field("offset")) ?? .max))
    let evidence = "a lag of \(NumberFormat.count(missing >> 20)) MB"
    if let lag = UInt32(field("lag")).map(Double.init), lag > RedisInfo.maxLag {
      member.fallBehind(seconds: lag)
    } else if missing > RedisInfo.bufferBytes {
      member.add(.behind(Sign.assumedLag), evidence)
    } else if missing > RedisInfo.backlogBytes {
      member.add(.remark("a failover may lose more than shown"), evidence)
    }
    return member
  }

  /// Applies the settings that Redis has with or without a cluster.
  ///
  /// - Parameters:
  ///   - goodReplicas: `info` counts them only if `min-replicas-to-write` is set, but doesn't show its value.
  ///   - isAppendOnly: what the master's `info` says, which wins over a configuration.
  mutating func applyRedisSettings(goodReplicas: Int? = nil, isAppendOnly: Bool? = nil) {
    if (isAppendOnly ?? configured("appendonly", as: \.isOn)) == true {
      set("storage.page_cache", to: true, "appendonly is on")
      set("storage.sync_interval", to: "1s", "appendfsync is everysec")
    }
    let stated = configured("min-replicas-to-write") { $0.count(in: 1...15) }
    guard stated != nil || goodReplicas != nil else { return }
    set("replication.min_replicas", to: stated ?? 1, "min-replicas-to-write")
    guard stated == nil, let goodReplicas else { return }
    let other = min(15, max(2, goodReplicas))
    let doubt = Doubt(
      assuming: "min-replicas-to-write 1", otherwise: "with \(other)",
      changes: ["replication.min_replicas=\(other)"])
    assume(
      "min-replicas-to-write is set, but its value is not shown; 1 is assumed",
      goodReplicas < 2 ? nil : doubt, while: ("replication.min_replicas", "1"))
  }
}
