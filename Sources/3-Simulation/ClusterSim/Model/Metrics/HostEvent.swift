/// A logged event that often happens to several hosts at once, so that one line can name them all.
public struct HostEvent: Sendable, Equatable {
  public enum Kind: Sendable, Equatable {
    case suspected(by: String, detector: Settings.Detector)
    case declaredDead(by: String)
    /// The observer is nil if every running node has seen the host.
    case seenAlive(by: String?)
    case finishedHandoff
    case left
  }

  public let kind: Kind
  public var hosts: [String]

  public var text: String {
    let names = hosts.joined(separator: ", ")
    return switch kind {
    case .suspected(let observer, let detector):
      "\(observer) suspects \(names): no \(detector == .swim ? "ack to a ping" : "heartbeats")"
    case .declaredDead(let observer): "\(observer) declares \(names) dead"
    case .seenAlive(let observer):
      "\(observer ?? "every running node") sees \(names) as alive again"
    case .finishedHandoff: "\(names) finished hinted handoff to others"
    case .left: "\(names) \(hosts.count == 1 ? "has" : "have") left the cluster"
    }
  }
}
