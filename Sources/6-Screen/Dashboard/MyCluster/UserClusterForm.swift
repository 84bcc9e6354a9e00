import CellUI
import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies

/// The user's answers about their own cluster.
public struct UserClusterForm: Equatable, Sendable {
  enum Field: Equatable {
    case product
    case location(Int)
    case racks, voters, replicas, spread, timeout, read, write, minInSync, minReplicas, ping

    /// The number of the question that this field belongs to, starting at 1.
    var question: Int {
      switch self {
      case .product: 1
      case .location, .racks, .voters: 2
      case .replicas, .spread, .timeout: 3
      case .read, .write, .minInSync, .minReplicas: 4
      case .ping: 5
      }
    }
  }

  /// A preview of the user's cluster, which the form computes before any fault is injected.
  struct Preview: Equatable {
    var keys: [Int] = []
    var names: [String] = []
    var failures = 0
    var problem: String?
  }

  @Indirect public private(set) var cluster = UserCluster()
  private(set) var field = Field.product
  /// The text field in which the user is renaming the selected location, or nil if no name is being
  /// edited.
  var nameInput: InputLine?
  /// Whether the next digit extends the current number instead of replacing it.
  private var isTyping = false
  private(set) var preview = Preview()
  /// The status message that is shown after the user pastes the output of a database command into
  /// the form. The next change to the form clears the message.
  private(set) var pasted: String?

  public init() {
    // The form shows the database and its nodes, so the user accepts them by leaving them as they are.
    cluster.answeredQuestions = [.product, .nodes]
  }

  /// The form fields that apply to the user's cluster, in display order.
  var fields: [Field] {
    var fields = [Field.product] + cluster.locations.indices.map { .location($0) }
    if cluster.askedRacks != nil { fields.append(.racks) }
    if cluster.product.voters != nil { fields.append(.voters) }
    if !cluster.product.isFullyReplicated {
      fields += cluster.locations.count > 1 ? [.replicas, .spread] : [.replicas]
    }
    if cluster.failoverTimer != nil { fields.append(.timeout) }
    if cluster.product.reads.count > 1 { fields.append(.read) }
    if cluster.product.writes.count > 1 { fields.append(.write) }
    if minInSync != nil { fields.append(.minInSync) }
    if cluster.minReplicasToWrite != nil { fields.append(.minReplicas) }
    if cluster.locations.count > 1 { fields.append(.ping) }
    return fields
  }

  /// Kafka's `min.insync.replicas`; nil for other products.
  var minInSync: Int? { cluster.value(of: "replication.min_in_sync").flatMap { Int($0) } }

  /// The choices that the form offers for placing the hosts that vote on failovers: no dedicated
  /// voters, voters in the same locations as the nodes, or a layout with one voter at a separate
  /// witness site.
  private var voterLayouts: [[UserCluster.Location]] {
    let names = cluster.locations.map(\.name)
    let site = UserCluster.Location(names.contains("witness") ? "witness-2" : "witness", 1)
    let withSite = cluster.product.decider == .members ? [] : cluster.spreadVoters(2)
    return [
      [], cluster.spreadVoters(1), cluster.spreadVoters(3), withSite + [site],
      cluster.spreadVoters(5),
    ]
  }

  var isLastQuestion: Bool { field.question == fields.last!.question }

  public mutating func updatePreview() {
    pasted = nil
    preview = Preview()
    preview.problem = cluster.problem
    preview.names = cluster.nodeNames
    guard preview.problem == nil else { return }
    do {
      let (scenario, simulation) = (try cluster.scenario(), try cluster.simulation())
      preview.failures = RiskStudy(simulation, of: scenario).risks.count
      preview.keys = simulation.storageNodes.map { node in
        simulation.keyReplicas(on: node).count(where: \.isKept)
      }
    } catch { preview.problem = error.message }
  }

  // MARK: Moving

  mutating func nextField(_ step: Int) {
    field = fields.cycled(from: field, by: step)
    isTyping = false
  }

  /// Goes to the first field of the next or the previous question.
  mutating func nextQuestion(_ step: Int) {
    let questions = fields.map(\.question)
    let others = questions.filter { step > 0 ? $0 > field.question : $0 < field.question }
    guard let wanted = step > 0 ? others.min() : others.max() else { return }
    field = fields[questions.firstIndex(of: wanted)!]
    isTyping = false
  }

  /// Moves up or down, for `↑` and `↓`. The first question has a row for each kind of database, so
  /// the move goes through those rows before it leaves the question.
  mutating func nextRow(_ step: Int) {
    let kinds = Product.Kind.allCases
    let row = (kinds.firstIndex(of: cluster.product.kind) ?? 0) + step
    guard field == .product, kinds.indices.contains(row), let first = kinds[row].products.first
    else { return nextQuestion(step) }
    cluster.product = first
    updatePreview()
  }

  // MARK: Changing

  /// Moves the current field to its previous or next value, for `←` and `→`.
  mutating func change(_ step: Int) {
    isTyping = false
    switch field {
    case .product:
      cluster.product = Product.listed.cycled(from: cluster.product, by: step)
    case .location(let index):
      let count = cluster.locations[index].nodes + step
      if cluster.isPasted, cluster.locations.count > 1 {
        movePastedNode(step, to: index)
      } else {
        cluster.locations[index].nodes = min(UserCluster.maxNodes, max(1, count))
      }
      fitReplicas()
    case .racks: try? cluster.apply(racks: "\((cluster.askedRacks ?? 1) + step)")
    case .voters: cluster.voters = voterLayouts.cycled(from: cluster.voters, by: step)
    case .minInSync: try? cluster.apply(minInSync: "\((minInSync ?? 1) + step)")
    case .minReplicas:
      try? cluster.apply(minReplicas: "\((cluster.minReplicasToWrite?.value ?? 0) + step)")
    case .timeout:
      let now = cluster.failoverTimer?.value ?? .zero
      let steps = [0.5, 1, 2, 3, 5, 6, 9, 10, 15, 20, 30, 45, 60].map { SimDuration.seconds($0) }
      let next = step > 0 ? steps.first { $0 > now } : steps.last { $0 < now }
      if let next { try? cluster.apply(timeout: next.description) }
    case .replicas: setReplicas(replicaCount.count + step)
    case .spread:
      let (count, isEach) = replicaCount
      if isEach {
        cluster.replicas = .total(count)
      } else {
        setReplicasPerLocation(min(count, cluster.locations.map(\.nodes).min() ?? 1))
      }
    case .read: cluster.read = cluster.product.reads.cycled(from: cluster.read, by: step)
    case .write: cluster.write = cluster.product.writes.cycled(from: cluster.write, by: step)
    case .ping:
      let now = Int(cluster.ping.nanoseconds / 1_000_000)
      let steps = [1, 2, 5, 10, 14, 20, 30, 50, 80, 100, 150, 200, 300]
      let next = step > 0 ? steps.first { $0 > now } : steps.last { $0 < now }
      if let next { try? cluster.apply(ping: "\(next)ms") }
    }
    updatePreview()
  }

  /// Moves a pasted node between a data center and its neighbor, and drops one that is left empty.
  private mutating func movePastedNode(_ step: Int, to index: Int) {
    var locations = cluster.locations
    locations[index].nodes += step
    locations[index > 0 ? index - 1 : 1].nodes -= step
    cluster.locations = locations.filter { $0.nodes > 0 }
    field = .location(min(index, cluster.locations.count - 1))
  }

  /// The number of replicas, and whether it is that of each location.
  var replicaCount: (count: Int, isEach: Bool) {
    switch cluster.replicas {
    case .total(let count): (count, false)
    case .each(let replicas): (replicas.map(\.value).max() ?? 1, true)
    }
  }

  private mutating func setReplicas(_ count: Int) {
    if replicaCount.isEach {
      setReplicasPerLocation(count)
    } else {
      cluster.replicas = .total(max(1, count))
    }
  }

  private mutating func setReplicasPerLocation(_ count: Int) {
    cluster.replicas = .each(cluster.locations.map { .init($0.name, min(max(1, count), $0.nodes)) })
  }

  /// Updates the per-location replica counts after the locations change.
  private mutating func fitReplicas() {
    if cluster.isAnswered(.replicas), replicaCount.isEach { setReplicas(replicaCount.count) }
  }

  /// Handles a typed digit. The first digit replaces the field's number, and later digits are
  /// appended to it.
  mutating func type(_ digit: Int) {
    func joined(_ current: Int) -> Int { isTyping ? min(999, current * 10 + digit) : digit }
    switch field {
    case .location(let index):
      let count = joined(cluster.locations[index].nodes)
      guard count > 0 else { return removeLocation() }
      cluster.locations[index].nodes = count
      fitReplicas()
    case .replicas: setReplicas(replicaCount.isEach ? digit : joined(replicaCount.count))
    case .ping:
      try? cluster.apply(ping: "\(joined(Int(cluster.ping.nanoseconds / 1_000_000)))ms")
    case .racks: try? cluster.apply(racks: "\(digit)")
    case .minInSync: try? cluster.apply(minInSync: "\(digit)")
    case .minReplicas: try? cluster.apply(minReplicas: "\(digit)")
    case .timeout:
      try? cluster.apply(timeout: "\(joined(Int(cluster.failoverTimer?.value.seconds ?? 0)))s")
    case .product, .voters, .spread, .read, .write: return
    }
    isTyping = true
    updatePreview()
  }

  /// Fills in the form's first two questions from the pasted output of a database's status command.
  /// Returns whether the text described a cluster.
  @discardableResult
  mutating func paste(_ text: String) -> Bool {
    do throws(PasteError) {
      guard let found = try PastedCluster.readOnce(text) else {
        pasted =
          "Unrecognized format. Paste the output of "
          + PastedCluster.commands.joined(separator: ", ") + "."
        return false
      }
      found.apply(to: &cluster)
      field = .product
      updatePreview()
      pasted =
        (["Found \(counted(cluster.nodeCount, "node"))."]
        + cluster.notes.filter { !$0.isRoutine }.map(\.assumption.note)).joined(separator: " ")
      return true
    } catch {
      pasted = error.message
      return false
    }
  }

  mutating func addLocation() {
    let names = ["dublin", "oslo", "paris", "madrid", "rome", "vienna", "prague", "lisbon"]
    guard cluster.locations.count < UserCluster.maxLocations,
      let name = names.first(where: { name in !cluster.locations.contains { $0.name == name } })
    else { return }
    var locations = cluster.locations
    let last = locations[locations.count - 1].nodes
    // The pasted nodes are all that there are, so a new data center gets some of them.
    let moved = cluster.isPasted ? last / 2 : 0
    locations[locations.count - 1].nodes -= moved
    cluster.locations = locations + [.init(name, moved > 0 ? moved : last)]
    field = .location(cluster.locations.count - 1)
    fitReplicas()
    updatePreview()
  }

  /// Removes the selected location, unless it is the only one.
  mutating func removeLocation() {
    guard case .location(let index) = field, cluster.locations.count > 1 else { return }
    // A paste has fixed the nodes, so they move to the neighboring location.
    if cluster.isPasted {
      movePastedNode(-cluster.locations[index].nodes, to: index)
    } else {
      cluster.locations.remove(at: index)
    }
    (field, isTyping) = (.location(max(0, index - 1)), false)
    fitReplicas()
    updatePreview()
  }

  /// Commits the edited location name. Returns an error message if the name is invalid, or nil on
  /// success.
  mutating func rename() -> String? {
    guard let name = nameInput?.text, case .location(let index) = field else { return nil }
    var changed = cluster
    let previous = cluster.locations[index].name
    changed.locations[index].name = name
    if changed.voters.contains(where: { $0.name == previous }) {
      changed.voters = changed.voters.map { .init($0.name == previous ? name : $0.name, $0.nodes) }
    }
    if let problem = changed.problem, cluster.problem == nil { return problem }
    nameInput = nil
    cluster = changed
    fitReplicas()
    updatePreview()
    return nil
  }
}
