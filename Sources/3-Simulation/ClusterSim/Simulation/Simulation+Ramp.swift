/// A change of the request rate that is spread evenly over a period.
struct TrafficRamp {
  let startRate: Double
  let targetRate: Double
  let start: Instant
  let length: SimDuration
}

// Ramps the request rate gradually. A ramp updates the setting `workload.rate` as it goes, so the
// setting always holds the current rate.
extension Simulation.State {
  mutating func startRamp(
    to rate: Double, over length: SimDuration, _ issued: IssuedAction
  ) throws(ActionError) {
    guard (0...1_000_000).contains(rate), length > .zero else {
      throw ActionError(
        "ramp: expected 0 to 1,000,000 requests per second, and a duration above 0s")
    }
    world.note(issued)
    ramp = TrafficRamp(
      startRate: world.settings.workload.rate, targetRate: rate, start: world.now, length: length)
    world.metrics.beginPhase(changed: issued.action.text, at: world.now)
  }

  /// Moves the request rate one step along the ramp. Called whenever metrics are sampled.
  mutating func advanceRamp() {
    guard let ramp else { return }
    let progress = (world.now - ramp.start).seconds / ramp.length.seconds
    if progress < 1 {
      world.settings.workload.rate =
        (ramp.startRate + (ramp.targetRate - ramp.startRate) * progress).rounded()
    } else {
      world.settings.workload.rate = ramp.targetRate
      self.ramp = nil
    }
    beginSteadyPeriod()
  }
}
