import ClusterSim
import Formatting

/// Predicts how often the detector suspects a healthy node.
enum SuspicionPrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let settings = simulation.settings.membership
    guard settings.detector == .phi, settings.phiModel == .normal else { return nil }
    let nodes = simulation.storageNodes.count {
      simulation.host($0).state == .up && simulation.host($0).ringRole == .member
    }
    let interval = settings.gossipInterval.seconds
    let minutes = (simulation.now - simulation.steadyPeriod.since).seconds / 60
    let gaps = simulation.heartbeatGaps
    let predicted = gaps.map { gaps in
      let held = max(gaps.deviation, settings.phiMinDeviation.seconds)
      let silence =
        settings.phiPause.seconds + Simulation.deviations(forPhi: settings.phiSuspect) * held
      let deviation = max(gaps.deviation, 1e-9)
      let excess = deviation * Simulation.normalExcess(over: silence / deviation)
      let pairs = Double(nodes * (nodes - 1))
      return pairs * 60 / gaps.mean * min(1, excess / interval)
    }
    return Prediction(
      name: "wrong_suspicions", title: "false suspicions", unit: .perMinute,
      measured: minutes < 0.1 ? nil : Double(simulation.steadyPeriod.falseSuspicions) / minutes,
      predicted: predicted,
      formula:
        "n (n-1) E[max(0, g - t)] / (m I), where n is the number of nodes, g is the time between "
        + "heartbeats (mean m, standard deviation s), and I is the time between checks. The "
        + "timeout is t = m + phi_pause + z s, where z is the z-score with tail probability "
        + "10^-phi.",
      source:
        "phi accrual failure detector (Hayashibara et al., SRDS 2004), with normally distributed "
        + "heartbeat intervals, adjusted for one check per gossip round",
      inputs: [
        "\(nodes) nodes, phi_suspect \(NumberFormat.fixed(settings.phiSuspect, 1)); "
          + "mean heartbeat interval "
          + (gaps.map {
            "\(Prediction.Unit.milliseconds.text($0.mean * 1000)), sd "
              + Prediction.Unit.milliseconds.text($0.deviation * 1000)
          } ?? "-"),
        PredictionCatalog.since(simulation),
      ],
      assumptions: [
        PredictionCatalog.noFaults(simulation),
        .init(
          "heartbeat intervals are normally distributed (each round reaches every node)",
          settings.fanout >= nodes - 1 && isNormal(simulation.settings.network.localJitter)),
        .init("no message is lost", simulation.settings.network.loss == 0),
        .init(
          "the initial estimate of the heartbeat interval causes less than 5% of the variance",
          isFirstGapNegligible(gaps, simulation)),
      ],
      caveat:
        "The formula averages over all time offsets between the nodes' gossip rounds. In one run "
        + "the offsets are fixed, so the measured rate may differ from the prediction by 50%. "
        + "With Akka's defaults, both the measured and predicted "
        + "rates are 0. To see false suspicions, set membership.phi_suspect to 1 and phi_pause "
        + "to 0, and add network jitter.")
  }

  private static func isFirstGapNegligible(
    _ gaps: (mean: Double, deviation: Double)?, _ simulation: Simulation
  ) -> Bool {
    guard let gaps else { return false }
    let settings = simulation.settings.membership
    let weight = Simulation.weightOfFirstGap(
      of: simulation.now.seconds / settings.gossipInterval.seconds, window: settings.phiWindow)
    let off = settings.longestPhiGap.seconds - gaps.mean
    return weight * off * off < 0.05 * gaps.deviation * gaps.deviation
  }

  private static func isNormal(_ distribution: Distribution) -> Bool {
    switch distribution.first {
    case .normal: distribution.second == nil
    case .constant, .uniform, .exponential, .lognormal, .pareto: false
    }
  }
}
