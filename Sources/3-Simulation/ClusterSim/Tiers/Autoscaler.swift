/// Chooses a service's number of pods, as the Kubernetes Horizontal Pod Autoscaler does. Every 15
/// seconds it asks for `ceil(pods * load / target)` pods. One step can at most double the pods or
/// add four, whichever is more.
struct Autoscaler {
  static let period = SimDuration.seconds(15)
  /// The number of pods doesn't change while the load is within this fraction of the target.
  private static let tolerance = 0.1
  /// How long the autoscaler remembers its recommended sizes, in periods (20 periods are five
  /// minutes). The service never shrinks below the largest remembered size, so a short lull doesn't
  /// remove pods.
  private static let stabilizationWindow = 20

  private var recent: [Int] = []

  /// - Parameters:
  ///   - load: The mean utilization of the running pods, from 0 to 1.
  ///   - starting: Pods that were requested but are not serving yet.
  static func size(running: Int, starting: Int = 0, load: Double, target: Double) -> Int {
    let all = running + starting
    var ratio = load / target
    // Treat a pod that is still starting as a pod with no load. Otherwise the autoscaler would
    // request the same extra pods again in every period.
    if ratio > 1 { ratio *= Double(running) / Double(all) }
    if abs(ratio - 1) <= tolerance || ratio < 1 && load > target { return all }
    // Subtract a tiny amount before rounding up, because a ratio such as 1.2 is inexact in floating
    // point. Otherwise 50 pods could scale to 61 instead of 60.
    return max(1, Int((ratio * Double(all) - 1e-9).rounded(.up)))
  }

  mutating func decide(running: Int, starting: Int, load: Double, target: Double) -> Int {
    if recent.isEmpty { recent = [running + starting] }
    recent.append(Self.size(running: running, starting: starting, load: load, target: target))
    if recent.count > Self.stabilizationWindow { recent.removeFirst() }
    let size = recent[recent.count - 1]
    let all = running + starting
    return size >= all ? min(size, max(2 * all, all + 4)) : min(all, recent.max()!)
  }
}
