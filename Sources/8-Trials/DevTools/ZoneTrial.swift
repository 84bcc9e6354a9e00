import ClusterSim
import Consistency

/// Generates a random history of one register in which no value is written twice. The fast
/// `ZoneCheck` and the full linearizability search must agree on that history.
struct ZoneTrial {
  private(set) var isLinearizable = false
  /// Whether the linearizability search reached its limit without an answer.
  private(set) var isOpen = false
  /// Describes how the fast `ZoneCheck` and the full linearizability search disagree. Nil if they
  /// agree.
  private(set) var difference: String?

  private struct Client {
    var function: OperationRecord.Function
    var value: Int64
    var from: Int64
    var isDone = false
    var found: Int64 = 0
    var hasSwapped = true
  }

  init(seed: UInt64) {
    var stream = RandomStream(seed: seed, purpose: 1997)
    let records = Self.records(&stream)
    var options = CheckOptions()
    options.limit = 200_000
    do throws(HistoryProblem) {
      let history = try HistoryBuilder.history(records)
      let byZones = Self.verdict(history, options)
      options.usesZones = false
      let bySearch = Self.verdict(history, options)
      isLinearizable = byZones.linearizable == .yes
      isOpen = bySearch.linearizable == .unknown
      if byZones.linearizable == .unknown {
        difference = "undecided by zones"
      } else if !isOpen, byZones.linearizable != bySearch.linearizable {
        difference = "zones \(byZones.linearizable), search \(bySearch.linearizable)"
      }
    } catch { difference = "\(error)" }
  }

  private static func verdict(_ history: History, _ options: CheckOptions) -> Verdict {
    var checker = HistoryChecker(history, options)
    while checker.checkNextKey() {}
    return checker.verdict()
  }

  /// Generates the history of a correct register, and then changes some reads to return an older or
  /// a later value.
  private static func records(_ stream: inout RandomStream) -> [OperationRecord] {
    var records: [OperationRecord] = []
    var register: Int64 = 0
    var newest: Int64 = 0
    var clients: [Client?] = Array(repeating: nil, count: 2 + stream.below(10))
    var processes = clients.indices.map { Int64($0) }
    let lies = stream.chance(1, 2) ? 0 : stream.below(8)
    func record(_ index: Int, _ kind: OperationRecord.Kind, _ client: Client) {
      let value = client.function == .read ? (kind == .ok ? client.found : 0) : client.value
      records.append(
        OperationRecord(
          process: processes[index], kind: kind, function: client.function, key: "k",
          value: value == 0 ? nil : .integer(value),
          from: client.function == .cas && client.from > 0 ? .integer(client.from) : nil, time: nil)
      )
    }
    for _ in 0..<(20 + stream.below(400)) {
      let index = stream.below(clients.count)
      guard var client = clients[index] else {
        newest += 1
        let function: OperationRecord.Function =
          stream.chance(1, 2) ? .read : stream.chance(1, 4) ? .cas : .write
        clients[index] = Client(function: function, value: newest, from: register)
        record(index, .invoke, clients[index]!)
        continue
      }
      if !client.isDone {
        client.isDone = true
        client.found = register
        client.hasSwapped = client.function != .cas || register == client.from
        if client.function != .read, client.hasSwapped { register = client.value }
        clients[index] = client
        continue
      }
      clients[index] = nil
      if client.function == .read, stream.below(100) < lies {
        client.found = Int64(stream.below(Int(newest) + 2))
      }
      if stream.chance(1, 12) {
        record(index, .info, client)
        processes[index] += 1000
      } else {
        record(index, client.hasSwapped ? .ok : .fail, client)
      }
    }
    return records
  }
}
