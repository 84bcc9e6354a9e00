import CellUI

/// Shares a number of screen rows among blocks of text that each have several versions. Each block
/// starts empty, and grows in the order of the calls to `grow`.
struct RowBudget<Block: Hashable> {
  private var shown: [Block: [Phrase]] = [:]
  private var free: Int

  init(rows: Int) { free = rows }

  subscript(block: Block) -> [Phrase] { shown[block] ?? [] }

  /// Shows the first of these versions that fits. If none does, the block stays as it is.
  mutating func grow(_ block: Block, to versions: some Sequence<[Phrase]>) {
    let room = free + self[block].count
    guard let lines = versions.first(where: { $0.count <= room }) else { return }
    shown[block] = lines
    free = room - lines.count
  }
}
