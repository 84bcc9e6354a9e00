import CellUI
import ClusterSim
import Formatting
import Testing

@testable import Dashboard
@testable import Plots

/// The outcome chart is accurate from the first second.
@Suite struct ChartTests {
  /// Clients send 600 req/s from the start, and the top of the chart is 4% above that rate.
  @Test func steadyRate_isLevel_atEveryWidthAndTime() throws {
    var cluster = try Fixture.cluster(seconds: 0)
    for seconds in [3.0, 8, 16, 29, 47] {
      cluster.run(until: .zero + .seconds(seconds))
      let record = cluster.metrics.outcomes
      for width in [40, 51, 86, 165, 240] {
        let heights = OutcomeChart(record, width: width).columns(
          record, top: OutcomeChart.top(cluster)
        ).map { $0.sum() }
        let begin = width - Int(Double(width) * (seconds - 0.5) / OutcomeChart.span)
        for (column, height) in heights.enumerated() where column >= max(0, begin) {
          #expect(abs(height * 1.04 - 1) < 0.13, "\(width) wide at \(seconds) s: \(column)")
        }
      }
    }
  }

  /// Half of the requests fail soon after a partition, however early in the run it starts.
  @Test func earlyPartition_isRedWithinASecondOfTheFirstFailure() throws {
    let partition: (Double, [Key]) = (1, ["P", .enter])
    var bench = try Golden.bench(at: 1, [partition])
    while bench.simulation.metrics.outcomes.total.failed < 5 {
      bench.simulation.run(until: bench.simulation.now + .milliseconds(50))
    }
    let seconds = (bench.simulation.now - Instant.zero).seconds + 1
    bench = try Golden.bench(at: seconds, [partition])
    for (width, height) in [(80, 24), (120, 40), (200, 50)] {
      let grid = Fixture.draw(bench.simulation, bench.state, width: width, height: height).grid
      let red = (0..<height / 2).reduce(0) { sum, y in
        sum
          + (0..<width).count { x in
            let cell = grid[x, y]
            return cell.scalar != "■"
              && (cell.style.role == .failedArea || cell.style.background == .failedArea)
          }
      }
      #expect(red >= 2, "\(width)x\(height)")
      GoldenScreenTests().check("early-cut-\(width)x\(height)", text: Golden.picture(grid))
    }
  }

  /// A column covers a third of a second, so some of these actions share a column.
  @Test func rapidActions_duringAnOutage_areDrawn() throws {
    var quick: [(Double, Action)] = []
    for index in 0..<3 {
      quick.append((24 + Double(index) * 0.4, Action.kill(host: "n1")))
      quick.append((24.2 + Double(index) * 0.4, Action.restart(host: "n1")))
    }
    let cluster = try Fixture.cluster(
      seconds: 28, actions: [(10, .partition(.halves))] + quick + [(25.4, .heal(fault: nil))])
    let grid = Fixture.draw(cluster, AppState(), width: 103, height: 40).grid
    #expect(grid.text.contains("% fail ─"))
  }

  /// No column before an action shows any of the action's effect.
  @Test func loss_isNotDrawnBeforeItsCause() throws {
    let cluster = try Fixture.cluster(seconds: 30, actions: [(20, .partition(.halves))])
    let record = cluster.metrics.outcomes
    let chart = OutcomeChart(record, width: 86)
    let columns = chart.columns(
      record, actionTimes: [.zero + .seconds(20)], top: OutcomeChart.top(cluster))
    let actionColumn = try #require(chart.column(of: .zero + .seconds(20)))
    #expect(columns[..<actionColumn].allSatisfy { $0[2] < 0.001 })
    #expect(columns[(actionColumn + 20)...].allSatisfy { $0[2] > 0.05 })
  }
}
