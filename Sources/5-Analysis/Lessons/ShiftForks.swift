import ClusterSim
import ScenarioFiles

/// Two runs of an on-call exercise without the learner: a baseline with no response, and a run with
/// the best known response.
struct ShiftForks {
  private var withoutResponse: Fork
  private var withBestResponse: Fork

  var baseline: Simulation { withoutResponse.simulation }
  var best: Simulation { withBestResponse.simulation }

  init(_ shift: Shift, _ simulation: Simulation) {
    withoutResponse = Fork(simulation, keepsPlan: true)
    withBestResponse = withoutResponse
    let time = shift.fault.at + OnCall.reactionTime
    for action in shift.fix { withBestResponse.schedule(TimedAction(at: time, action: action)) }
  }

  public mutating func run(until now: Instant) {
    _ = withoutResponse.run(until: now, events: .max)
    _ = withBestResponse.run(until: now, events: .max)
  }
}
