import ClusterSim
import Platform
import ScenarioFiles
import Synchronization
import Testing

@testable import Studies

@Suite struct WorkTests {
  /// Counts the jobs that are under way.
  private final class Gauge: Sendable {
    let state = Mutex((now: 0, most: 0, ended: 0))

    func during(_ job: () throws -> Void) rethrows {
      state.withLock { $0 = ($0.now + 1, max($0.most, $0.now + 1), $0.ended) }
      defer { state.withLock { $0 = ($0.now - 1, $0.most, $0.ended + 1) } }
      try job()
    }
  }

  private static func waitForCancellation(_ work: Work) throws {
    while true {
      try work.check()
      Clock.sleep(milliseconds: 1)
    }
  }

  @Test(arguments: [1, 4]) func nestedJobs_shareTheThreads_andKeepTheirOrder(threads: Int) throws {
    let (work, gauge) = (Work(threads: threads), Gauge())
    let table = try work.map(Array(0..<5)) { row, work in
      try work.map(Array(0..<6)) { column, _ in
        gauge.during { Clock.sleep(milliseconds: 12 - 2 * column) }
        return 6 * row + column
      }
    }
    #expect(Array(table.joined()) == Array(0..<30) && work.progress > 0.999)
    let most = gauge.state.withLock { $0.most }
    #expect(most <= threads && (most > 1) == (threads > 1))
  }

  @Test func search_cancelsTheJobsThatWorkedAhead() throws {
    let gauge = Gauge()
    var seen: [Int] = []
    try Work(threads: 3).search([0, 1, 2]) { item, work in
      if item > 0 { return try gauge.during { try Self.waitForCancellation(work) } }
      while gauge.state.withLock({ $0.now < 2 }) { Clock.sleep(milliseconds: 1) }
    } until: { item, _ in
      seen.append(item)
      return true
    }
    while gauge.state.withLock({ $0.ended < 2 }) { Clock.sleep(milliseconds: 1) }
    #expect(seen == [0])
  }

  @Test func forksThatDontFit_runOneAtATime() throws {
    let (work, gauge) = (Work(threads: 4), Gauge())
    let cluster = try Simulation(Catalog.find("default", folder: nil).configuration)
    work.makeRoom(forForks: ForkMemory.limit / cluster.approximateBytes / 2 + 1, of: cluster)
    _ = try work.map(Array(0..<6)) { _, _ in gauge.during { Clock.sleep(milliseconds: 3) } }
    #expect(gauge.state.withLock { $0.most } == 1)
  }

  @Test func measurement_showsPartialAnswers_andDropsThoseToAnEarlierQuestion() {
    let gauge = Gauge()
    var measurement = Measurement<String>()
    for _ in 0..<2 {
      measurement.ask("first") { work, show in
        try gauge.during {
          show("partial")
          defer { show("late") }
          try Self.waitForCancellation(work)
        }
      }
    }
    while measurement.update() != .found {}
    #expect(measurement.answer == "partial" && measurement.isRunning)
    measurement.ask("second") { _, show in
      while gauge.state.withLock({ $0.ended == 0 }) { Clock.sleep(milliseconds: 1) }
      show("whole")
    }
    #expect(measurement.answer == nil)
    while measurement.update() != .idle { #expect([nil, "whole"].contains(measurement.answer)) }
    #expect(measurement.answer == "whole" && gauge.state.withLock { $0.most } == 1)
  }

  @Test func measurement_reportsAnError_afterItsLastAnswer_butNoCancellation() {
    func end(throwing error: any Error) -> (StudyProgress, Int?) {
      var measurement = Measurement<Int>()
      measurement.ask { _, show in
        show(1)
        throw error
      }
      var progress = StudyProgress.waiting
      while measurement.isRunning { progress = measurement.update() }
      return (progress, measurement.answer)
    }
    #expect(end(throwing: ActionError("no such host")) == (.failed("no such host"), 1))
    #expect(end(throwing: Work.Canceled()) == (.found, 1))
  }

  /// Each study keeps a core of its own, and together they borrow only those that are left.
  @Test func measurements_shareTheCores() {
    let (gauge, started) = (Gauge(), Gauge())
    var measurements = [Measurement<Int>(), Measurement<Int>()]
    for index in measurements.indices {
      measurements[index].ask { work, _ in
        started.during {}
        while started.state.withLock({ $0.ended < 2 }) { Clock.sleep(milliseconds: 1) }
        _ = try work.map(Array(0..<4 * SystemThread.cores)) { _, _ in
          gauge.during { Clock.sleep(milliseconds: 5) }
        }
      }
    }
    for index in measurements.indices { while measurements[index].update() != .idle {} }
    let (most, ended) = gauge.state.withLock { ($0.most, $0.ended) }
    #expect(most <= max(2, SystemThread.cores) && ended == 8 * SystemThread.cores)
  }

  /// The copies share their tables, their traces and their stores until each writes to them.
  @Test func copiesOnFourThreads_runLikeAClusterThatWasNeverCopied() throws {
    let configuration = try Catalog.find("web-shop", folder: nil).configuration
    @Sendable func hash(_ start: Simulation, killing node: Int) throws -> String {
      var run = start
      run.run(until: .zero + .seconds(1))
      try run.inject(.kill(host: run.host(run.storageNodes[node % run.storageNodes.count]).name))
      run.run(until: .zero + .seconds(3))
      return run.stateHash
    }
    var shared = try Simulation(configuration)
    shared.run(until: .zero + .seconds(1))
    let hashes = try Work(threads: 4).map(Array(0..<8)) { [shared] node, _ in
      try hash(shared, killing: node)
    }
    #expect(try hashes == (0..<8).map { try hash(Simulation(configuration), killing: $0) })
  }
}
