import CellUI
import ClusterSim
import Formatting

/// Lists the keys of a small cache in the order of their eviction.
enum CacheContentsLine {
  private static let maxKeys = 12

  /// The lines about the selected cache server, or none if its keys are too many for this width.
  /// A large cache is left out even while it is nearly empty.
  static func lines(_ scene: Scene, width: Int) -> [Phrase] {
    let simulation = scene.simulation
    guard scene.settings.cache.enabled,
      let index = CachePanel.selectedServer(scene) ?? simulation.cacheServers.indices.first,
      let contents = simulation.cacheContents(index, limit: maxKeys),
      contents.capacity <= maxKeys
    else { return [] }
    let free = max(0, contents.capacity - contents.keys.count)
    let slots =
      contents.keys.map { Phrase(" \($0) ", Style(.text, .bold, on: .chip)) }
      + Array(repeating: Phrase(" · ", Style(.soft, on: .bar)), count: free)
    let keys = slots.reduce(Phrase.soft("next out ←")) { $0 + " " + $1 }
    guard keys.columns <= width else { return [] }
    let cache = simulation.cache(index)
    let counts =
      "\(counted(cache.hits, "hit")) and \(counted(cache.misses, "miss", "misses")) so far."
    let evicted = contents.lastEvicted.map { " \($0) was evicted last." } ?? ""
    return [keys, .longest([Phrase(counts + evicted), Phrase(counts)], within: width)]
  }
}
