import CellUI
import ClusterSim
import Formatting
import Studies

/// Words a node's status, such as `? suspected`, for every panel that lists nodes.
enum NodeMark {
  /// The columns of the longest status.
  static let width = "✗ unreachable".columns

  static func phrase(_ view: Viewpoint, _ index: Int) -> Phrase {
    let (symbol, word) = parts(view.status(index), of: view.scene.nodes[index], view.scene)
    return symbol.isEmpty ? word : symbol + Phrase(" ", word.parts[0].style) + word
  }

  /// A narrow column has only this. A cross would say of a running node that it is dead.
  static func symbol(_ view: Viewpoint, _ index: Int) -> Phrase {
    let (status, scene) = (view.status(index), view.scene)
    guard status != .looksDead, status != .unreachable else { return .bold("?", .failed) }
    let (symbol, word) = parts(status, of: scene.nodes[index], scene)
    return symbol.isEmpty ? Phrase(String(word.text.prefix(1)), word.parts[0].style) : symbol
  }

  /// The status beside a trace of heartbeats, which stands for the symbol of a node that is believed alive.
  static func besideTrace(_ status: NodeFacts.Status, of host: HostView, _ scene: Scene) -> Phrase {
    let (symbol, word) = parts(status, of: host, scene)
    let isPlain = [.alive, .looksAlive, .joining, .leaving, .draining].contains(status)
    return isPlain || symbol.isEmpty ? word : symbol + Phrase(" ", word.parts[0].style) + word
  }

  /// One status for several nodes, such as `looks dead`, or `2 of 3 look dead` if the observer's beliefs differ.
  static func summary(_ view: Viewpoint, _ indices: [Int]) -> (belief: Belief?, words: Phrase) {
    let beliefs = indices.map(view.belief)
    let worst: Belief? = [.dead, .suspect, .alive].first { (belief: Belief) in
      beliefs.contains(belief)
    }
    let count = beliefs.count { $0 == worst }
    let share = count < beliefs.count ? "\(count) of \(beliefs.count) " : ""
    let words: Phrase =
      switch worst {
      case .dead?:
        Phrase(share + (share.isEmpty || count == 1 ? "looks" : "look") + " dead", Style(.failed))
      case .suspect?: .bold(share + "suspected", .stale)
      case .alive?:
        Phrase(
          share + (indices.allSatisfy { view.status($0) != .looksAlive } ? "alive" : "looks alive"))
      default: .soft("unknown")
      }
    return (share.isEmpty ? worst : nil, words)
  }

  private static func parts(_ status: NodeFacts.Status, of host: HostView, _ scene: Scene) -> (
    symbol: Phrase, word: Phrase
  ) {
    func bold(_ symbol: String, _ word: String, _ role: Role) -> (Phrase, Phrase) {
      (.bold(symbol, role), .bold(word, role))
    }
    func alive(_ word: String) -> (Phrase, Phrase) {
      (Phrase(status == .looksAlive ? "◐" : "●", scene.colors[host]), Phrase(word))
    }
    func soft(_ word: String) -> (Phrase, Phrase) {
      (.soft(status == .left ? "○" : "·"), .soft(word))
    }
    return switch status {
    case .leader: ("", scene.leaders.mark(host.id)!)
    case .faulty(let fault):
      bold("≈", "\(fault)" + (scene.facts(of: host).leads ? " ★" : ""), .stale)
    case .givenUp(let fault?): bold("≈", "\(fault)", .failed)
    case .givenUp(nil): bold("?", "silent", .failed)
    case .alive: alive("alive")
    case .joining: alive("joining")
    case .leaving: alive("leaving")
    case .draining: alive("draining")
    case .looksAlive: alive("looks alive")
    case .frozen: bold("✗", "frozen", .failed)
    case .dead: bold("✗", "dead", .failed)
    case .looksDead: ("", Phrase("looks dead", Style(.failed)))
    case .suspected: bold("?", "suspected", .stale)
    case .unreachable: bold("✗", "unreachable", .failed)
    case .noMajority: bold("●", "no majority", .stale)
    case .noLease: bold("✗", "no lease", .failed)
    case .acksLate: bold("?", "acks late", .stale)
    case .silent(let length):
      bold("?", "silent" + (length.map { " \(Int($0.seconds))s" } ?? ""), .stale)
    case .timingOut(let silence, let timeout):
      bold("?", "\(Int(silence.seconds))s of \(Int(timeout.seconds.rounded(.up)))s", .stale)
    case .left: soft("left")
    case .unknown: soft("unknown")
    case .noReplica: soft("no replica")
    case .follower: soft("follower")
    case .noLeader: soft("no leader")
    }
  }

  /// What follows a host's name, in place of a blank, if it is beyond a partition.
  static func scissors(_ host: HostView, _ scene: Scene) -> Phrase {
    .bold(scene.facts(of: host).isBeyondPartition ? "✂" : "", .failed)
  }

  /// The same for all nodes of a data center that has no room for their names, such as `  ✂ n7`.
  static func beyondPartition(in location: Int, _ scene: Scene) -> Phrase {
    let own = scene.links.beyond.intersection(NodeSet(scene.simulation.nodes(in: location)))
    guard !own.isEmpty else { return "" }
    return .bold(
      "  ✂ " + (own.count > 1 ? counted(own.count, "node") : scene.name(Array(own)[0])), .failed)
  }
}
