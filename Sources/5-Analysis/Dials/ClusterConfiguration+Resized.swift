import ClusterSim

extension ClusterConfiguration {
  /// The same cluster with another number of nodes, and without any actions. Each location keeps its
  /// share of the nodes, and at least one if there are enough. New nodes copy the zones and weights of its others.
  public func resized(to count: Int) -> ClusterConfiguration {
    let groups = locations.map { location in nodes.filter { $0.location == location.name } }
      .filter { !$0.isEmpty }
    var sizes = groups.map { _ in 0 }
    for _ in 0..<count {
      let emptiest = sizes.indices.min {
        sizes[$0] * groups[$1].count < sizes[$1] * groups[$0].count
      }
      sizes[emptiest!] += 1
    }
    let kept = Set(zip(groups, sizes).flatMap { $0.prefix($1).map(\.name) })
    var resized = self
    (resized.nodes, resized.actions) = (nodes.filter { kept.contains($0.name) }, [])
    let taken = Set(nodes.flatMap { [$0.name] + $0.aliases } + locations.map(\.name))
    var names = (1...).lazy.map { "n\($0)" }.filter { !taken.contains($0) }.makeIterator()
    for (group, size) in zip(groups, sizes) where size > group.count {
      resized.nodes += (group.count..<size).map { index in
        let model = group[index % group.count]
        return Node(
          name: names.next()!, location: model.location, zone: model.zone, weight: model.weight)
      }
    }
    return resized
  }
}
