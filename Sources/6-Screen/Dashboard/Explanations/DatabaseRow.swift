import CellUI
import ClusterSim
import Formatting
import Plots
import Products

/// A database's row in the table that compares them all in one partition. A strip for each side shows
/// what became of its writes, from the partition's start to its end:
///
///                                   east's writes     west's writes   lost
///     PostgreSQL  asynchronous   ▚▚▚▚▚▚╱╱╱╱╱╱╱╱╱╱  ╱╱╱╱╱╱╱╱╱╱▇▇▇▇▇▇    921
struct DatabaseRow {
  static let title = "In a simulated \(DatabaseComparison.partitionLength) partition:"
  static let columns = ["east's writes", "west's writes"].map { $0.leftAligned(cells) } + ["lost"]
  /// Only a name whose note is short is longer.
  static let nameWidth = 11
  /// The products by design. The designs that differ most in a partition come first.
  static let products = [Product.Kind.primary, .raft, .leaderless, .multiPrimary].flatMap(
    \.products)

  private static let cells = 15
  private static let kept = Style(.freshArea, shade: StackedOutcomes.shade)
  private static let lost = Style(.staleArea, shade: StackedOutcomes.shade)
  private static let failed = Phrase("▇", Style(.failedArea, shade: StackedOutcomes.shade))
  private static let unanswered = Phrase("\(StackedOutcomes.hatch.scalar)", Style(.failed))

  static let legend: Phrase = [
    (Phrase("▇", kept), "kept"), (Phrase("▇", lost), "acknowledged, then lost"), (failed, "failed"),
    (unanswered, "no answer within \(Outcomes.stallAfter)"),
  ].map { $0 + .soft(" " + $1) }.joined("  ")

  private let product: Product
  private let options: (own: CAPChoice.Option, other: CAPChoice.Option)?
  private let results: [DatabaseComparison.Run: DatabaseComparison.Result]

  init(_ product: Product, _ status: SessionStatus) {
    (self.product, options, results) = (product, product.comparedOptions, status.databaseResults)
  }

  /// Its design, and where the partition puts it.
  var group: String {
    switch product.kind {
    case .primary: "\(product.kind.title): the primary is alone in the east, two in the west"
    case .raft: "\(product.kind.title): the leader is alone in the east, two in the west"
    case .leaderless, .multiPrimary: "\(product.kind.title): one node in the east, two in the west"
    }
  }

  /// The setting with which it was measured, or what matters more.
  var note: String {
    guard product.fitsComparison else { return "needs more nodes" }
    return product.decider == .nobody ? "no failover" : options?.own.name ?? ""
  }

  var values: [Phrase] { product.fitsComparison ? values(of: .init(product)) : [] }

  /// The row of its other setting, if it has one.
  var other: ListRow? {
    guard product.fitsComparison, let options else { return nil }
    return ListRow(
      name: "or with", text: options.other.name,
      values: values(of: .init(product, isSwitched: true)),
      isDimmed: true, nameWidth: Self.nameWidth)
  }

  var details: String {
    let about = product.typicalCluster.about
    guard product.fitsComparison else {
      return "It needs a primary for each shard, and so more nodes. Enter opens \(about)"
    }
    let opens =
      product.opensAsCompared ? "Enter opens this cluster." : "Enter opens another layout: \(about)"
    guard case .lacking(let reason) = product.choices().usual, options == nil else { return opens }
    return "\(reason) \(opens)"
  }

  private func values(of run: DatabaseComparison.Run) -> [Phrase] {
    // The columns keep their widths while the figures arrive.
    let width = "9,999".columns
    guard let result = results[run] else {
      let waiting = Phrase.soft("…".leftAligned(Self.cells))
      return [waiting, waiting, .soft("".rightAligned(width))]
    }
    let count = NumberFormat.count(result.lostWrites).rightAligned(width)
    return result.sides.map(Self.strip) + [
      result.lostWrites > 0 ? .bold(count, .stale) : .soft(count)
    ]
  }

  /// A cell's height is the share of its writes that were acknowledged in time. If that is next to
  /// nothing, the cell says what became of most others. The share of yellow cells is that of the lost writes.
  static func strip(_ all: [DatabaseComparison.Writes]) -> Phrase {
    // The writes of the last second can still be answered after the heal.
    let seconds = all.dropLast()
    var unshownLoss = 0.0
    return (0..<cells).map { cell -> Phrase in
      let writes = seconds[cell * seconds.count / cells..<(cell + 1) * seconds.count / cells]
        .reduce(DatabaseComparison.Writes(), +)
      let acknowledged = Double(writes.kept + writes.lost)
      // The top eighth stays free, so that the strips of two rows don't fuse.
      let eighths = Int((7 * acknowledged / Double(max(1, writes.total))).rounded())
      guard eighths > 0 else { return writes.failed > writes.unanswered ? failed : unanswered }
      unshownLoss += Double(writes.lost) / acknowledged
      let isLost = writes.lost > 0 && unshownLoss >= 0.5
      if isLost { unshownLoss -= 1 }
      return Phrase("\(Glyphs.block.column(eighths))", isLost ? lost : kept)
    }.joined("")
  }
}
