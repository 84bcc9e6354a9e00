import ClusterSim

extension WriteAndRead {
  /// What the two clients got.
  public struct Outcome: Equatable {
    let ends: [OperationTrace.Outcome]
    let failures: [FailureReason?]
    let isStale: Bool
  }

  /// The nodes by data center, and in each the replicas before the stand-ins, so that a replica keeps
  /// its place in the picture.
  public func nodesByLocation(in simulation: Simulation) -> [Node] {
    nodes.map {
      (place: (simulation.host($0.id).location, $0.standsInFor == nil ? 0 : 1, $0.id), node: $0)
    }
    .sorted { $0.place < $1.place }.map(\.node)
  }

  public var outcome: Outcome {
    Outcome(
      ends: requests.map(\.outcome), failures: requests.map(\.failure),
      isStale: read?.isStale == true)
  }

  public var requests: [OperationTrace] { [write] + (read.map { [$0] } ?? []) }

  /// How many nodes were there for one of the two requests.
  public func replies(to request: OperationTrace) -> Int {
    nodes.count { $0.part(in: request).isInQuorum }
  }
}

extension WriteAndRead.Node {
  public func part(in request: OperationTrace) -> WriteAndRead.Part {
    request.isRead ? read : write
  }
}

extension WriteAndRead.Part {
  public var isInQuorum: Bool { self == .counted || self == .usable }
}
