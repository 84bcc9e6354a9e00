import CellUI
import ClusterSim

/// A state shown as a glyph, a word and a color, so that it never depends on color alone.
struct Mark: Equatable {
  let glyph: Unicode.Scalar
  let word: String
  let style: Style
  /// Whether the mark says that nothing is wrong with a host, and nothing is going on.
  var isNormal = false

  var phrase: Phrase { Phrase("\(glyph) \(word)", style) }
}

/// The words and symbols that represent the states of nodes and servers throughout the dashboard.
enum Words {
  /// Returns the symbol and word for the host's actual state, such as "killed", or "up" if nothing
  /// is wrong.
  static func truth(_ host: HostView, _ glyphs: Glyphs) -> Mark {
    if host.phase == .restarting {
      return Mark(glyph: glyphs.joining, word: "resizing", style: Style(.soft))
    }
    switch host.state {
    case .killed: return Mark(glyph: glyphs.dead, word: "killed", style: Style(.failed))
    case .frozen: return Mark(glyph: glyphs.frozen, word: "frozen", style: Style(.failed))
    case .left: return Mark(glyph: glyphs.left, word: "left", style: Style(.soft))
    case .up: break
    }
    if host.gray { return Mark(glyph: glyphs.slow, word: "gray", style: Style(.strong)) }
    if host.slowFactor > 1 {
      return Mark(glyph: glyphs.slow, word: "slow x\(host.slowFactor)", style: Style(.strong))
    }
    if host.phase != .serving {
      let word = host.phase == .starting ? "starting" : "draining"
      return Mark(glyph: glyphs.joining, word: word, style: Style(.soft))
    }
    switch host.ringRole {
    case .joining: return Mark(glyph: glyphs.joining, word: "joining", style: Style(.soft))
    case .leaving: return Mark(glyph: glyphs.joining, word: "leaving", style: Style(.soft))
    case .member, .left, .none:
      return Mark(glyph: glyphs.alive, word: "up", style: Style(.text), isNormal: true)
    }
  }

  static func server(_ server: RaftServerView, _ glyphs: Glyphs) -> Mark {
    if server.isRunning, let copied = server.snapshotProgress { return syncing(copied, glyphs) }
    return switch server.state {
    case .leader: Mark(glyph: "★", word: "leader", style: Style(.strong, .bold))
    case .staleLeader: Mark(glyph: glyphs.warning, word: "deposed", style: Style(.failed, .bold))
    case .follower: Mark(glyph: glyphs.alive, word: "follower", style: Style(.text))
    case .candidate: Mark(glyph: glyphs.suspect, word: "candidate", style: Style(.strong, .bold))
    case .leaderless: Mark(glyph: glyphs.left, word: "no leader", style: Style(.failed, .bold))
    case .learner: Mark(glyph: glyphs.joining, word: "learner", style: Style(.soft))
    case .stopped: Mark(glyph: glyphs.dead, word: "down", style: Style(.failed))
    }
  }

  private static func syncing(_ share: Double, _ glyphs: Glyphs) -> Mark {
    Mark(glyph: glyphs.joining, word: "sync \(Int(share * 100))%", style: Style(.soft))
  }

  static func server(_ server: ReplicaServerView, _ glyphs: Glyphs, _ settings: Settings) -> Mark {
    let words = settings.replication.decider
    if !server.isRunning { return Mark(glyph: glyphs.dead, word: "down", style: Style(.failed)) }
    if let copied = server.snapshotProgress { return syncing(copied, glyphs) }
    if server.role == .primary, !server.isBlank, server.counts {
      if server.isServing { return Mark(glyph: "★", word: words.leaderWord, style: .strong) }
      return Mark(
        glyph: glyphs.warning, word: server.isReady ? words.steppedDownWord : "starting",
        style: .strong)
    }
    if server.isBlank { return Mark(glyph: glyphs.left, word: "empty", style: Style(.soft)) }
    if !server.counts { return Mark(glyph: glyphs.joining, word: "learner", style: .soft) }
    if server.isDivergent {
      return Mark(glyph: glyphs.dead, word: "diverged", style: Style(.failed, .bold))
    }
    return Mark(glyph: glyphs.alive, word: words.replicaWord, style: Style(.text))
  }
}
