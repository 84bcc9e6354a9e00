import ClusterSim
import CommandSupport

/// Parses a node list such as `a, b, c=2`. Each entry is a name with an optional weight, or
/// `host:port:weight`.
enum NodeList {
  /// Parses a list of nodes. Throws `Failure` if a name is empty or unprintable, or if a weight is
  /// invalid.
  static func parse(_ text: String, _ option: Option) throws(Failure) -> [PlacementNode] {
    var nodes: [PlacementNode] = []
    for part in text.split(omittingEmptySubsequences: false, whereSeparator: { ",;".contains($0) })
    {
      do { nodes.append(try PlacementNode(typed: part)) } catch {
        throw Failure("--\(option.name): \(error)")
      }
    }
    return nodes
  }
}
