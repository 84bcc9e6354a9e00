import ClusterSim
import Dials

/// Plays the messages of the map's write and read once, whenever their outcome has changed.
struct QuorumPlayback {
  /// How far the messages have got, from 0 to 1. Nil once they have all arrived.
  private(set) var progress: Double?
  private var shown: Shown?
  private var start: Int64?

  private struct Shown: Equatable {
    let outcome: WriteAndRead.Outcome
    /// How many replies each of the two requests had.
    let replies: [Int]
  }

  private static let nanoseconds = 1.2e9

  /// - Parameter wall: The wall time in nanoseconds, or nil to show the end.
  mutating func advance(to wall: Int64?, _ result: QuorumStudy.Result?) {
    let wanted = result.map {
      Shown(outcome: $0.usual.outcome, replies: $0.usual.requests.map($0.usual.replies))
    }
    if wanted != shown { (shown, start) = (wanted, wall) }
    progress = wall.flatMap { wall in start.map { Double(wall - $0) / Self.nanoseconds } }
    if progress ?? 1 >= 1 { (progress, start) = (nil, nil) }
  }
}

extension WriteAndRead {
  /// The time in the what-if run up to which a playback has shown the messages. Each takes as long as
  /// any other, since a timeout would otherwise leave no time for the rest.
  func moment(at progress: Double) -> Int64 {
    let moments = requests.flatMap {
      [$0.invoked, $0.coordinatedAt, $0.ended] + $0.targets.map(\.repliedAt)
    }.filter { $0 >= write.invoked }.sorted()
    return moments[min(moments.count - 1, Int(progress * Double(moments.count)))]
  }
}
