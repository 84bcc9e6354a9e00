import CellUI
import ClusterSim
import Formatting
import Studies

extension Leaders {
  /// The node's leadership label: `★ leader`, `☆ leader?` or, with several groups, `★ 3 shards`, and
  /// `★ 2, ☆ 1` if it also claims one. Nil if the node leads no group.
  func mark(_ node: NodeID) -> Phrase? {
    guard let lead = leads[node] else { return nil }
    let isSingleGroup = groups == 1
    // A group whose shards have all moved away leads no key.
    guard isSingleGroup || lead.shards + lead.claims > 0 else { return nil }
    if lead.groups > 0 {
      // A node's row has no room for a longer word than "shards".
      let count = shardWord.count > 5 ? "leads \(lead.shards)" : counted(lead.shards, shardWord)
      let shards = lead.claims > 0 ? "\(lead.shards), ☆ \(lead.claims)" : count
      return Phrase("★ " + (isSingleGroup ? word : shards), Style(.strong, .bold, on: .chip))
    }
    return .strong(isSingleGroup ? "☆ \(word)\(word.count < 7 ? "?" : "")" : "☆ deposed")
  }
}
