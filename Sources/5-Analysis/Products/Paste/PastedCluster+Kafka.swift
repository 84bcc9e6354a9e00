import ClusterSim
import Formatting
import PastedText

// Parses the output of `kafka-topics --describe`, which has a line for each topic, followed by a
// line for each of its partitions.
extension PastedCluster {
  enum Kafka {
    /// What it means for a broker to be in a partition's list with this name.
    static let list = SignTable(
      "place under",
      [
        "Offline": .down, "Observers": .neverPromoted, "Adding": .catchingUp,
        "Removing": .remark("simulated as staying"), "Elr|LastKnownElr": .harmless,
      ])
    /// The default of `replica.lag.time.max.ms`. A replica that is out of sync lags at least so much.
    static let leastLag = SimDuration.seconds(30)
  }

  private struct TopicLine {
    private let words: [Substring]
    /// The word after each title, which is empty if another title follows.
    private let fields: [Substring: Substring]
    /// The index of its first pasted line.
    let index: Int
    var text: Substring { words.joined(separator: " ")[...] }

    init(_ line: String, at index: Int) {
      self.index = index
      let isReassigned = line[...].has("ing Replicas:")
      words = (isReassigned ? line.replacing("ing Replicas:", with: "ing:") : line)[...].titledWords
      fields = words.valuesByTitle
    }

    func has(_ field: Substring) -> Bool { fields[field] != nil }

    subscript(field: Substring) -> Substring? { fields[field].flatMap { $0.isEmpty ? nil : $0 } }

    func brokers(_ field: Substring) -> [Int] { fields[field]?.numbers ?? [] }

    func config(_ name: String) -> Substring? {
      words.flatMap { $0.split(separator: ",") }.first { $0.hasPrefix("\(name)=") }?
        .dropFirst(name.count + 1)
    }
  }

  private struct Partition {
    let replicas: [Int]
    /// The in-sync replicas, the leader first.
    let inSync: [Int]
    let hasLeader: Bool
    /// The brokers that are known to be down.
    let offline: [Int]
    let line: TopicLine
    /// The replicas that a reassignment is adding.
    var adding: [Int] { line.brokers("Adding") }

    init(_ line: TopicLine) {
      let replicas = line.brokers("Replicas").uniqued
      let leader = replicas.filter { $0 == line.brokers("Leader").first }
      let listed = line.has("Isr") ? line.brokers("Isr") : replicas
      let known = leader + replicas.filter { listed.contains($0) && !leader.contains($0) }
      self.replicas = replicas
      hasLeader = !leader.isEmpty || !line.has("Leader")
      // A partition has no leader because every replica that could lead it is down.
      inSync =
        known.isEmpty ? [line.brokers("Elr").first(where: replicas.contains) ?? replicas[0]] : known
      offline = line.brokers("Offline") + (hasLeader ? [] : inSync)
      self.line = line
    }

    var available: Int { hasLeader ? inSync.count : 0 }
  }

  private struct Topic {
    let name: Substring
    let header: TopicLine?
    let partitions: [Partition]
    let overlap: Overlap

    init(_ name: Substring, _ lines: [TopicLine]) {
      let listed = lines.filter { !$0.brokers("Replicas").isEmpty }
      let entries = listed.map {
        Listings.Entry(
          identity: String($0["Partition"] ?? ""), text: $0.text, line: $0.index, row: $0)
      }
      let listings = Listings([entries]) { one, two in
        ["Leader", "Replicas", "Isr"].allSatisfy { Set(one.brokers($0)) == Set(two.brokers($0)) }
      }
      partitions = listings.rows.map(Partition.init)
      (self.name, overlap) = (name, listings.overlap)
      header = lines.last { $0.has("PartitionCount") }
    }

    func config(_ name: String) -> Substring? { header?.config(name) }

    var statedPartitions: Int { Int(header?["PartitionCount"].flatMap { UInt32($0) } ?? 0) }

    var minInSync: Int? {
      config("min.insync.replicas").flatMap { Int($0) }.flatMap { (1...16).contains($0) ? $0 : nil }
    }

    var replicationFactor: Int {
      partitions.map { max(1, $0.replicas.count - $0.adding.count) }.min()!
    }

    /// How many brokers the weakest partition can lose before it rejects writes, and before it is
    /// offline.
    var strength: (Int, Int) {
      let available = partitions.map(\.available).min()!
      return (available - min(minInSync ?? 1, replicationFactor), available)
    }
  }

  static func readKafkaTopics(_ lines: PastedLines) throws(PasteError) -> PastedCluster? {
    guard lines.has("Topic:") else { return nil }
    var cluster = PastedCluster(product: "kafka")
    cluster.omission = "`kafka-topics` shows neither controllers nor brokers without partitions."
    let outputs = lines.listingNumbers()
    var entries: [(listing: Int, entry: TopicLine)] = []
    for record in kafkaRecords(lines) {
      let line = TopicLine(record.text, at: record.lines[0])
      let isPartition = line["Partition"] != nil && !line.brokers("Replicas").isEmpty
      guard line["Topic"] != nil, line["Partition"] != nil || line["PartitionCount"] != nil else {
        continue
      }
      entries.append((outputs[record.lines[0]], line))
      if isPartition || line["Partition"] == nil { cluster.understoodLines.formUnion(record.lines) }
    }
    if entries.isEmpty { return nil }
    var (all, known) = ([TopicLine](), Set<Int>())
    for (_, output) in Dictionary(grouping: entries, by: \.listing).sorted(by: { $0.key < $1.key })
    {
      let brokers = Set(output.flatMap { $0.entry.brokers("Replicas") })
      if known.isEmpty || brokers.isEmpty || !known.isDisjoint(with: brokers) {
        all += output.map(\.entry)
        known.formUnion(brokers)
      } else {
        cluster.overlap.foreign += output.map(\.entry.index)
      }
    }
    var groups = Dictionary(grouping: all) { $0["Topic"]! }
    let topics = all.compactMap { line in
      groups.removeValue(forKey: line["Topic"]!).map { Topic(line["Topic"]!, $0) }
    }.filter { !$0.partitions.isEmpty }
    let strengths = topics.map(\.strength)
    guard let least = strengths.min(by: <) else {
      throw PasteError(
        message: "no partition is listed; paste the full output of `kafka-topics --describe`",
        product: "kafka")
    }
    let weakest = zip(topics, strengths).filter { $1 == least }.map(\.0)
    let topic = weakest.first { !$0.name.hasPrefix("_") } ?? weakest[0]
    for topic in topics { cluster.overlap += topic.overlap }
    if topics.count > 1 {
      let peers = weakest.map(\.name).filter { $0 != topic.name }.map(String.init)
      cluster.notes.append(
        "of \(topics.count) topics, only the weakest is simulated: \(topic.name), with replication "
          + "factor \(topic.replicationFactor)"
          + (topic.name == "__consumer_offsets" ? ", which every consumer group needs" : "")
          + (peers.isEmpty ? "" : "; as weak: \(UserCluster.list(peers))"))
    }
    cluster.addBrokers(topics.flatMap(\.partitions), simulating: topic)
    cluster.note(
      topic.statedPartitions - topic.partitions.count, "partition", "missing from the pasted output"
    )
    cluster.replicas = .total(topic.replicationFactor)
    cluster.applySettings(of: topic, in: lines)
    return cluster
  }

  /// A topic's own settings win over the brokers', and those of other topics don't count.
  private mutating func applySettings(of topic: Topic, in lines: PastedLines) {
    let (minimum, unclean) = ("min.insync.replicas", "unclean.leader.election.enable")
    let others = understoodLines.filter { $0 != topic.header?.index }
    let own = [minimum, unclean].filter { topic.config($0) != nil }
    findSettings(in: lines) { mention, index in others.contains(index) || own.contains(mention.name)
    }
    if let count = topic.minInSync ?? configured(minimum, as: { $0.count(in: 1...16) }) {
      set("replication.min_in_sync", to: count, minimum)
    }
    if let isOn = topic.config(unclean).flatMap({ Bool(String($0)) })
      ?? configured(unclean, as: \.isOn)
    {
      set("replication.unclean_election", to: isOn, unclean)
    }
  }

  /// Rejoins the lines that a terminal wrapped. Once a record has its `Isr` field, only lists of
  /// brokers are added to it, so that a remark never is.
  private static func kafkaRecords(_ lines: PastedLines) -> [(text: String, lines: [Int])] {
    var records: [(text: String, lines: [Int])] = []
    let titles = "Offline: LastKnownElr: Elr: Adding Removing Replicas: Observers: N/A"[...].words
    func isList(_ word: Substring) -> Bool { word.allSatisfy { $0.isNumber || $0 == "," } }
    var isOpen = false
    for (index, line) in lines.lines.enumerated() {
      if line.has("Topic:") {
        records.append((String(line), [index]))
        isOpen = true
      } else if lines.prompts.contains(index) {
        isOpen = false
      } else if isOpen, let last = records.last?.text {
        let isFull = lines.lines[index - 1].count == lines.width
        let isRestOfList = isList(line.words[0]) && (isFull || last.last == ",")
        let hasOnlyLists = line.words.allSatisfy { word in
          isList(word) || titles.contains { $0.hasSuffix(word) || $0.hasPrefix(word) }
        }
        let hasFields = ["=", "Configs:", "Count:", "Factor:", "Isr:"].contains {
          line.contains($0)
        }
        guard
          last.contains("Isr: ")
            ? hasOnlyLists && (isRestOfList || !isList(line.words[0]))
            : hasOnlyLists || hasFields || line.contains("Replicas:") || isFull && lines.isWrapped
        else { continue }
        records[records.count - 1].text +=
          (isFull || isRestOfList && last.last == "," ? "" : " ") + line
        records[records.count - 1].lines.append(index)
      }
    }
    return records
  }

  /// Adds a node for each broker that holds any partition, and a shard for each of the topic's
  /// partitions. A broker that is out of sync is assumed to stay so.
  private mutating func addBrokers(_ everyPartition: [Partition], simulating topic: Topic) {
    let brokers = Set(everyPartition.flatMap(\.replicas)).sorted()
    let indices = Dictionary(uniqueKeysWithValues: zip(brokers, 0...))
    let down = Set(everyPartition.flatMap(\.offline))
      .subtracting(everyPartition.filter(\.hasLeader).map { $0.inSync[0] })

    // If not all partitions fit, prefer the weakest, and those whose brokers no other one has.
    let all = topic.partitions
    var repeats: [Set<Int>: Int] = [:]
    let ranks = all.enumerated().map { index, partition in
      repeats[Set(partition.inSync), default: 0] += 1
      return (repeats[Set(partition.inSync)]!, partition.available, index)
    }
    let kept = ranks.sorted(by: <).prefix(UserCluster.maxShards).map(\.2).sorted()
    layout.shards = kept.map { number in
      let partition = all[number]
      return (partition.inSync + partition.replicas.filter { !partition.inSync.contains($0) })
        .map { indices[$0]! }
    }
    note(
      all.count - kept.count, "partition",
      "omitted; at most \(UserCluster.maxShards) are simulated, on as many sets of brokers as possible"
    )

    let members = brokers.map {
      Self.broker($0, isDown: down.contains($0), in: kept.map { all[$0] })
    }
    layout.nodes = members.map {
      .init(name: $0.name, isDown: $0.isDown, properties: $0.properties)
    }
    addAliases(brokers.enumerated().map { ["broker \($1)", "n\($0 + 1)"] })
    account(for: members, names: members.map(\.name))
    note(all.count { !$0.hasLeader }, "partition", "without a leader")
  }

  private static func broker(_ id: Int, isDown: Bool, in partitions: [Partition]) -> PastedMember {
    var member = PastedMember(name: "n\(id)")
    if isDown { member.add(.down) }
    let own = partitions.indices.filter { partitions[$0].replicas.contains(id) }
    let behind = own.filter { !partitions[$0].inSync.contains(id) }
    for (list, sign) in Kafka.list.signs.sorted(by: { $0.key < $1.key }) where sign != .down {
      let listed = own.filter { partitions[$0].line.brokers(list[...]).contains(id) }
      // A broker has one set of properties, so those that differ between partitions are left out.
      if case .remark = sign, !listed.isEmpty {
        member.read(list, Kafka.list)
      } else if !behind.isEmpty, behind.allSatisfy(listed.contains) {
        member.read(list, Kafka.list)
      }
    }
    guard !behind.isEmpty else { return member }
    if behind != own { member.shards = behind.map { $0 + 1 } }
    member.add(.outOfSync(Kafka.leastLag), "replicas that are out of sync")
    return member
  }
}
