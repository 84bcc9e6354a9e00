import ClusterSim
import Formatting

/// Describes a single simulation step in words.
public enum StepText {
  /// Describes a step in one line, such as `+0.31ms  n1 to n4: read user:5`.
  public static func line(_ step: StepView?, _ simulation: Simulation, after: SimDuration) -> String
  {
    guard let step else { return "Replaying the action that you took at this time." }
    let time = "+\(NumberFormat.millisecondDigits(nanoseconds: after.nanoseconds))ms  "
    guard let from = step.from else { return time + step.text }
    guard let to = step.to else { return time + "\(simulation.host(from).name) \(step.text)" }
    return time + "\(simulation.host(from).name) to \(simulation.host(to).name): \(step.text)"
  }

  public static func clock(_ instant: Instant) -> String { NumberFormat.clock(instant) }
}
