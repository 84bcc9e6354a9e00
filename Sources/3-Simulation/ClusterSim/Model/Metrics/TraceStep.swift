/// An event in an operation's trace, such as a failed attempt or a request to a node that was not
/// the leader. Steps are used for events that have no field of their own in the trace.
public struct TraceStep: Sendable, Equatable {
  public enum Kind: Equatable, Sendable {
    /// An attempt sent to the host `to` failed for the given reason. The client will retry.
    case failed(FailureReason)
    /// The client retried the request, sending it to the host `to`.
    case retried
    /// The client did not retry: its location's retry budget is used up.
    case overBudget
    /// The Raft server on the host `to` refused the request because it is not the leader.
    case notLeader
    /// The Raft server on the host `to` refused the request, because the key's shard has moved away
    /// or is being moved.
    case shardMoves
    /// The request is forwarded to the host `to`. With Raft, this means that the coordinator is
    /// trying another server. In the web tier, it means that a web server is calling a service.
    case asked
    /// No Raft leader is known, so the coordinator waits briefly before trying again.
    case noLeader
    /// The load balancer sent the request to the web server `to`.
    case balanced
    /// The load balancer had no healthy web server to send the request to.
    case noWebServer
    /// The web server rejected the request because its queue was full.
    case queueFull
    /// A worker on the web server started to process the request. The request had waited for this
    /// many nanoseconds.
    case begun(waited: Int64)
    /// The web server worked on the request for `worked` nanoseconds and then called the host `to`.
    /// If it makes a second call for the same request, `worked` is 0 for that call.
    case forwarded(worked: Int64)
    /// The web server responds to the load balancer.
    case responded
    /// `passed` records that the request went through a host in front of the load balancer, such as
    /// a CDN edge. `returned` records that the response came back through that host.
    case passed
    case returned

    /// The step's name in exported history files.
    public var name: String {
      switch self {
      case .failed(let reason): reason.name
      case .retried: "again"
      case .overBudget: "over-budget"
      case .notLeader: "not-leader"
      case .shardMoves: "shard-moves"
      case .asked: "asked"
      case .noLeader: "no-leader"
      case .balanced: "balanced"
      case .noWebServer: "no-web-server"
      case .queueFull: "line-full"
      case .begun: "begun"
      case .forwarded: "passed-on"
      case .responded: "answered"
      case .passed: "passed"
      case .returned: "came-back"
      }
    }
  }
  public let kind: Kind
  /// The host that performed the step, such as a client, a web server or a coordinator.
  public let by: NodeID
  public let to: NodeID?
  /// Virtual time in nanoseconds.
  public let at: Int64
  /// The number of the operation that this step belongs to.
  let number: UInt64
  /// The index of the operation's previous step; -1 for the first.
  let previous: Int32
}
