import CellUI
import ClusterSim
import Formatting
import Products

/// A database's row in the table that compares them all in one partition:
///
///                                        east         west  lost writes
///     PostgreSQL  asynchronous     62% failed   62% failed          905
struct DatabaseRow {
  static let heading =
    "Databases in a simulated \(DatabaseComparison.partitionLength) partition: "
    + "leader in east, 2 nodes in west"
  static let columns = ["east", "west", "lost writes"]
  /// Only a name whose note is short is longer.
  static let nameWidth = 13

  private let product: Product
  private let options: (own: CAPChoice.Option, other: CAPChoice.Option)?
  private let results: [DatabaseComparison.Run: DatabaseComparison.Result]

  init(_ product: Product, _ status: SessionStatus) {
    (self.product, options, results) = (product, product.comparedOptions, status.databaseResults)
  }

  /// The setting with which it was measured, or what matters more.
  var note: String {
    guard product.fitsComparison else { return "can't have this layout" }
    return product.decider == .nobody ? "no failover" : options?.own.name ?? ""
  }

  var values: [Phrase] {
    guard product.fitsComparison else { return [] }
    // The columns keep their widths while the figures arrive.
    let width = "100% failed".columns
    guard let result = results[.init(product)] else {
      return Self.columns.map { _ in .soft("…".rightAligned(width)) }
    }
    let figures = result.sides.map { Self.harms($0).first ?? Figure("served", role: .fresh) }
    return (figures + [.alarms(result.lostWrites)]).map {
      Phrase($0.text.rightAligned(width), Style($0.role ?? .soft))
    }
  }

  /// All that was measured with each of its options.
  var details: String {
    let opens = "Enter opens its usual cluster: \(product.typicalCluster.about)"
    guard product.fitsComparison else { return "It needs a primary for each shard. " + opens }
    guard let options else {
      guard case .lacking(let reason) = product.choices().usual else { return opens }
      return "As it is: \(sentence(.init(product))) \(reason) \(opens)"
    }
    return "With \(options.own.name): \(sentence(.init(product))) "
      + "With \(options.other.name): \(sentence(.init(product, isSwitched: true))) \(opens)"
  }

  private func sentence(_ run: DatabaseComparison.Run) -> String {
    guard let result = results[run] else { return "measuring…" }
    let sides = zip(Self.columns, result.sides).map { side, outcomes in
      let harms = Self.harms(outcomes).map(\.text)
      return "\(side) \(harms.isEmpty ? "served" : harms.joined(separator: " and "))"
    }
    return sides.joined(separator: ", ") + ", \(counted(result.lostWrites, "write")) lost."
  }

  /// The shares that deserve a warning, the larger first. Requests that still wait count as failed.
  private static func harms(_ outcomes: Outcomes) -> [Figure] {
    let all = [
      (Figure.failed(outcomes.share(\.unserved)), "failed"), (.stale(outcomes.staleShare), "stale"),
    ]
    return all.filter { $0.0.role != nil }.sorted { $0.0.value ?? 0 > $1.0.value ?? 0 }
      .map { Figure("\($0.text) \($1)", role: $0.role) }
  }
}
