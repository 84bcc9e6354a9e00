import ClusterSim
import Testing

@testable import Products
@testable import ScenarioFiles

/// Compares the simulation with what real servers did, as recorded by `RealSystems/failover/run`.
@Suite struct RealFailoverTests {
  static func rows(of file: String = "recorded") throws -> [String] {
    let tests = "/" + #filePath.split(separator: "/").dropLast(2).joined(separator: "/")
    let bytes = try FileBytes.read("\(tests)/RealSystems/failover/\(file).txt")
    return String(decoding: bytes, as: UTF8.self).split(separator: "\n")
      .filter { !$0.hasPrefix("#") }.map(String.init)
  }

  /// The failure of a recorded row as comma-separated actions.
  static func actions(of text: String) -> String {
    let failure = text[...].words
    return failure.dropFirst().map { target in
      switch failure[0] {
      case "partition": "partition data-center \(target)"
      case "peers": "partition peers \(target)"
      case "lossy": "lossy \(target) 100%"
      case "empty": "wipe \(target),restart \(target)"
      default: "\(failure[0]) \(target)"
      }
    }.joined(separator: ",")
  }

  private static func median(_ values: [Double]) -> Double { values.sorted()[values.count / 2] }

  @Test(arguments: try rows())
  func recordedRow_agrees(_ row: String) throws {
    let cells = row.split(separator: " | ").map(String.init)
    let actions = Self.actions(of: cells[1])
    var (times, lostWrites) = ([Double](), 0)
    // Only Raft draws its timeouts at random.
    for seed in UInt64(1)...(cells[0].contains("etcd") ? 5 : 1) {
      // The real servers shared one machine, so they had no distance, lag or power failure. Redis had
      // `appendonly`, and the client gave up after 1s and looked again. The trials timed the first
      // acknowledged write, and not the last slow one, so MongoDB's stuck reports are left to the strips.
      let simulation = try ProductFailure.simulation(
        cells[0] + " --between 0.1ms",
        overrides: [
          "workload.read_share=0%", "replication.ship_delay=0ms", "storage.fsync=true",
          "client.timeout=1s", "client.retries=0", "client.discovery=ask", "client.pool=true",
          "replication.report_timeout=0s",
        ],
        seed: seed)
      let fork = try ProductFailure.settled(simulation, after: actions)
      let observer = try #require(simulation.locationNames.firstIndex(of: cells[2]))
      times.append(fork.settlement.recoveryTimes[observer]?.seconds ?? .infinity)
      lostWrites += fork.outcome.lostWrites
    }
    let real = Self.median(cells[3][...].words.map { Double($0) ?? .infinity })
    let simulated = Self.median(times)
    #expect(real.isFinite == simulated.isFinite)
    #expect(!real.isFinite || abs(real - simulated) <= max(1, real / 4), "\(simulated)")
    // The one write that a real server is replicating at the moment of a failure survives by chance.
    let realLosses = cells[4][...].words.map { Int($0)! }
    #expect((lostWrites > 0) == (realLosses.max()! > 1), "\(lostWrites)")
  }

  /// Rows with the same cluster and the same faults are one case, and a row without a fault is none.
  @Test func manual_countsDistinctCases() throws {
    func words(_ bytes: [UInt8]) -> String {
      String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
        .joined(separator: " ")
    }
    func cases(_ rows: [String]) -> Int {
      let all = rows.map { $0.split(separator: " | ") }.compactMap { cells -> String? in
        let faults = cells[2].split(separator: ", ").map { $0.words.dropFirst() }
          .filter { !$0.isEmpty && $0.first != "set" }
        return faults.isEmpty ? nil : "\(cells[0]) \(faults.map { $0.joined(separator: " ") })"
      }
      return Set(all).count
    }
    let recorded = Set(try Self.rows().map { $0.split(separator: " | ").prefix(2) }).count
    let single = try Self.rows(of: "observed")
    let (all, disagreeing) = (cases(single), cases(single.filter { $0.hasSuffix("| no") }))
    let manual = words(try #require(EmbeddedFile.manualPages.first { $0.name == "model" }).bytes)
    #expect(manual.contains("All \(recorded) agree") && manual.contains("\(all) more failures"))
    #expect(manual.contains("\(disagreeing) disagree"))
  }
}
