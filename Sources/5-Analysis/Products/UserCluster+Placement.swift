import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

// Parses the answers that say where the nodes are.
extension UserCluster {
  /// Sets the nodes from `text`. It is one number, or one per data center, such as
  /// `frankfurt=3,paris=3`. Pasted nodes fill the data centers in the order of the pasted output,
  /// unless `text` names them, as in `frankfurt=db1+db3,paris=db2`.
  public mutating func apply(nodes text: String) throws(AnswerError) {
    defer { if problem == nil { answeredQuestions.append(.nodes) } }
    if isPasted, Int(text) == nodeCount { return }
    let text = Int(text) == nil ? text : "here=\(text)"
    let pairs = try Self.pairs(text, "such as frankfurt=3,paris=3")
    let pasted = locations
    if isPasted, pairs.contains(where: { Int($0.1) == nil }) {
      let groups = try groups(
        pairs.map { $0.1[...] }, "each data center's nodes, such as a=n1+n3,b=n2")
      if product.isFullyReplicated, layout.shards.isEmpty { layout.shards = [Array(0..<nodeCount)] }
      layout.reorder(Array(groups.joined()))
      locations = zip(pairs, groups).map { Location($0.0, $1.count) }
      hasKnownPlacement = true
    } else {
      let given = try Self.counts(text, "nodes", Self.maxNodes)
      if isPasted, given.count == pasted.count, given.allSatisfy(pasted.contains) { return }
      place(given)
      if given.map(\.nodes) != pasted.map(\.nodes) { hasKnownPlacement = false }
    }
    if isPasted { fitReplicas(formerlyIn: pasted) }
  }

  private mutating func place(_ given: [Location]) {
    var given = given
    // The user may count the arbiters too, since the pasted output lists them as members.
    let slots = given.indices.flatMap { repeatElement($0, count: given[$0].nodes) }
    if product.decider == .members, !layout.arbiters.isEmpty,
      slots.count == nodeCount + layout.arbiters.count
    {
      var arbiters = given.map { Location($0.name, 0) }
      for location in layout.arbiters.map({ slots[$0.position] }) {
        given[location].nodes -= 1
        arbiters[location].nodes += 1
      }
      given.removeAll { $0.nodes == 0 }
      voters = arbiters.filter { $0.nodes > 0 }
    }
    locations = given
  }

  /// Adapts a pasted replication factor to new data centers, or drops it if it doesn't fit them.
  private mutating func fitReplicas(formerlyIn pasted: [Location]) {
    if pasted.map(\.name) != ["here"], pasted.map(\.nodes) != locations.map(\.nodes) {
      add(note: "the data centers that were given are used instead of the pasted ones")
    }
    guard let replicas = chosenReplicas else { return }
    if case .each(let counts) = replicas {
      let fits =
        counts.count == locations.count
        && zip(counts, locations).allSatisfy { $0.value <= $1.nodes }
      chosenReplicas = fits ? .each(zip(locations, counts).map { .init($0.name, $1.value) }) : nil
    } else if replicationFactor > nodeCount {
      chosenReplicas = nil
    }
    if chosenReplicas == nil {
      add(
        note:
          "the pasted replication factor, \(replicas.description), doesn't fit the nodes and is not used"
      )
    }
  }

  /// Says which pasted nodes were put into which data center. Nil if the pasted output said so.
  var placementRemark: String? {
    guard isPasted, locations.count > 1, !layout.nodes.isEmpty, !hasKnownPlacement else {
      return nil
    }
    let nodes = nodes
    let parts = locations.filter { $0.nodes > 0 }.map { location in
      Self.list(nodes.filter { $0.location == location.name }.map(\.node.name))
        + " in \(location.name)"
    }
    return "the pasted nodes are assumed to fill the data centers in order: "
      + parts.joined(separator: "; ")
  }

  /// Sets the racks from `text`. It is either the number of racks in each data center, among which
  /// the nodes take turns, or each rack's nodes, such as `n1+n2,n3+n4` or `a=n1+n2,b=n3+n4`.
  public mutating func apply(racks text: String) throws(AnswerError) {
    let nodes = nodes
    let hasPastedRacks = isPasted && racks == nil && layout.nodes.contains { $0.zone != nil }
    if Int(text) != nil {
      let count = try Self.number(text, of: "racks", in: 1...Self.maxNodes)
      let isAsPasted = locations.allSatisfy { location in
        Set(nodes.filter { $0.location == location.name }.map(\.node.zone)).count == count
      }
      if hasPastedRacks, isAsPasted { return }
      for index in layout.nodes.indices { layout.nodes[index].zone = nil }
      racks = count > 1 ? count : nil
    } else {
      let parts = text.split(separator: ",").map { $0.split(separator: "=", maxSplits: 1) }
      let groups = try groups(
        parts.map { $0.last ?? "" }, "a number of racks, or each rack's nodes, such as n1+n2,n3+n4")
      var zones = [String?](repeating: nil, count: nodeCount)
      for (number, (part, group)) in zip(parts, groups).enumerated() {
        let name = part.count > 1 ? part[0].words.joined(separator: " ") : "rack\(number + 1)"
        guard Name.isName(name), !zones.contains(name) else {
          throw AnswerError(
            "'\(Sanitized.line(name))' is not a valid, unused name for a rack; \(Name.rule)")
        }
        guard Set(group.map { nodes[$0].location }).count == 1 else {
          throw AnswerError("the nodes of \(name) are in different data centers")
        }
        for index in group { zones[index] = name }
      }
      layout.addNodes(upTo: nodeCount)
      for index in zones.indices { layout.nodes[index].zone = zones[index] }
      racks = nil
    }
    if hasPastedRacks {
      add(
        note:
          "the racks that were given replace the pasted \(layout.zonesAreMachines ? "machines" : "ones")"
      )
    }
    layout.zonesAreMachines = false
  }

  /// Parses lists of nodes that together name every node once.
  private func groups(_ lists: [Substring], _ expected: String) throws(AnswerError) -> [[Int]] {
    let groups = try lists.map { list throws(AnswerError) in try indices(ofNodes: list, expected) }
    guard !groups.contains([]), !groups.isEmpty else { throw AnswerError("expected \(expected)") }
    for (index, name) in nodeNames.enumerated() {
      let count = groups.joined().count { $0 == index }
      if count != 1 {
        throw AnswerError(
          "\(name) is \(count == 0 ? "missing" : "listed twice"); list every node once")
      }
    }
    return groups
  }

  /// Parses a list such as `n1+n4`. A node is given by its name, an alias or its broker number.
  func indices(ofNodes list: Substring, _ expected: String) throws(AnswerError) -> [Int] {
    let nodes = nodes.map(\.node)
    return try list.split(separator: "+").map { part throws(AnswerError) in
      let word = part.words.joined(separator: " ")
      let index =
        nodes.firstIndex { $0.name == word || $0.name == "n\(word)" || $0.aliases.contains(word) }
      guard let index else {
        throw AnswerError(
          "'\(Sanitized.line(word))' is not one of the nodes \(Self.list(nodes.map(\.name))); "
            + "expected \(expected)")
      }
      return index
    }
  }
}
