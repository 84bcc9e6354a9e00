import ClusterSim

public enum BoxID: Hashable, Sendable {
  case users, dataCenter, dns
  case tier(SystemTier)
  /// Placeholder boxes for adding a replica or a shard. They always have dotted borders.
  case replica, shard
  /// Servers that are not on the request path, such as the server for live updates.
  case otherServers

  /// Returns the kind of machine that is added when the user presses `A` with this box selected.
  func machineKind(_ settings: Settings) -> MachineKind? {
    switch self {
    case .dataCenter: .dataCenter
    case .replica: .replica
    case .shard: .shard
    case .tier(.cdn): .edge
    case .tier(.web): .web
    case .tier(.sessions): .sessionStore
    case .tier(.services): .service
    case .tier(.cache): .cache
    case .tier(.queue): .consumer
    case .tier(.database): settings.storage.engine == .leaderless ? .shard : .replica
    case .users, .dns, .otherServers, .tier(.proxy), .tier(.balancer): nil
    }
  }
}

public struct DiagramSelection: Equatable, Sendable {
  public var box: BoxID
  /// The selected machine. If nil, the box's first machine is selected.
  public var machine: NodeID?

  public init(box: BoxID = .tier(.web), machine: NodeID? = nil) {
    self.box = box
    self.machine = machine
  }
}

/// The structure of a cluster's system diagram: its boxes, and the hosts in each box.
struct DiagramOutline {
  /// The boxes in the order of the request path.
  let boxes: [BoxID]
  let machines: [MachineView]
  let hasSeveralLocations: Bool
  private let hosts: [BoxID: [NodeID]]

  init(_ simulation: Simulation) {
    let unordered = simulation.machines
    let machines = unordered.filter { !$0.isBroker } + unordered.filter(\.isBroker)
    self.machines = machines
    hasSeveralLocations = machines.contains { $0.location != machines[0].location }
    var hosts = Dictionary(grouping: machines) { BoxID.tier($0.tier) }.mapValues { $0.map(\.id) }
    let members = simulation.tierMembers
    for member in members.before + members.behind where SystemTier(rawValue: member.tier) == nil {
      hosts[member.tier == "dns" ? .dns : .otherServers, default: []].append(member.host)
    }
    self.hosts = hosts
    let all: [BoxID] = [
      .users, .dataCenter, .dns, .tier(.cdn), .tier(.proxy), .tier(.balancer), .otherServers,
      .tier(.web), .tier(.sessions), .tier(.services), .tier(.cache), .tier(.queue),
      .tier(.database), .replica, .shard,
    ]
    boxes = all.filter { box in
      switch box {
      case .users, .dataCenter, .tier(.web), .tier(.cache), .tier(.database): true
      // A multi-primary database can't add a shard, because it can't move keys between replica
      // groups.
      case .shard: simulation.settings.storage.engine != .multiPrimary
      // A leaderless database has no replica machines to add. It grows by adding nodes, and its
      // replication factor is a setting.
      case .replica: simulation.settings.storage.engine != .leaderless
      case .dns, .otherServers, .tier(.proxy), .tier(.balancer): hosts[box] != nil
      // These tiers get no requests without web servers, so they are offered only once the system
      // has web servers.
      case .tier(.cdn), .tier(.sessions), .tier(.services), .tier(.queue):
        hosts[box] != nil || hosts[.tier(.web)] != nil
      }
    }
  }

  func hosts(in box: BoxID) -> [NodeID] { hosts[box] ?? [] }

  /// Returns a valid version of `selection`, replacing a box or machine that no longer exists. The
  /// machine is nil only if the box is empty.
  func resolve(_ selection: DiagramSelection) -> DiagramSelection {
    let box = boxes.contains(selection.box) ? selection.box : .tier(.web)
    let hosts = hosts(in: box)
    return DiagramSelection(
      box: box, machine: hosts.first { $0 == selection.machine } ?? hosts.first)
  }

  /// The left and right arrows move between boxes. The up and down arrows move between the
  /// machines of a box, and then on to the box above or below it.
  func selection(
    after move: Move, from start: DiagramSelection, in layout: DiagramLayout
  ) -> DiagramSelection {
    let start = resolve(start)
    let hosts = hosts(in: start.box)
    let row = hosts.firstIndex { $0 == start.machine } ?? 0
    let next = moved(row, move, count: hosts.count)
    if next != row { return DiagramSelection(box: start.box, machine: hosts[next]) }
    guard [.left, .right, .up, .down].contains(move) else { return start }
    let step = move == .up || move == .left ? -1 : 1
    guard !layout.isList else {
      let index = boxes.firstIndex(of: start.box)! + step
      return boxes.indices.contains(index) ? DiagramSelection(box: boxes[index]) : start
    }
    guard let here = layout.items.first(where: { $0.box.id == start.box }) else { return start }
    let isVertical = move == .up || move == .down
    let wanted = band(of: start.box).rawValue + (isVertical ? step : 0)
    func offset(_ item: DiagramLayout.Item) -> Int {
      item.frame.x + item.frame.maxX - here.frame.x - here.frame.maxX
    }
    let nearest = layout.items
      .filter { band(of: $0.box.id).rawValue == wanted && (isVertical || offset($0) * step > 0) }
      .min { abs(offset($0)) < abs(offset($1)) }
    return nearest.map { DiagramSelection(box: $0.box.id) } ?? start
  }

  func band(of box: BoxID) -> DiagramLayout.Band {
    switch box {
    case .users, .tier(.balancer), .tier(.database): .middle
    case .tier(.web): boxes.contains(.tier(.balancer)) ? .middle : .top
    case .dns, .otherServers, .tier(.cdn), .tier(.sessions), .tier(.cache), .replica: .top
    case .dataCenter, .tier(.proxy), .tier(.services), .tier(.queue), .shard: .bottom
    }
  }
}

extension MachineView {
  /// Whether this host is the message broker rather than a consumer. The broker can't be removed or
  /// resized, so it is listed last in the queue's box.
  var isBroker: Bool { name == SystemTier.queue.rawValue && tier == .queue }
}
