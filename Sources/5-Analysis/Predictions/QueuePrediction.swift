import ClusterSim
import Consistency
import Formatting

/// Predicts the queueing delay at the busiest node with the M/M/c model.
enum QueuePrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let queues = simulation.storageNodes.compactMap { node in
      simulation.queueStats(of: node).map { (node: node, line: $0) }
    }
    guard let busiest = queues.max(by: { $0.line.utilization < $1.line.utilization }) else {
      return nil
    }
    let (queue, host) = (busiest.line, simulation.settings.host)
    let load = queue.rate * queue.service / 1000
    let wait = MMcQueue.meanWait(load: load, servers: queue.servers)
    return Prediction(
      name: "queue_wait", title: "queueing delay at \(simulation.host(busiest.node).name)",
      unit: .milliseconds, measured: queue.wait, predicted: wait.map { $0 * queue.service },
      formula: "mean wait = C(c, a) S / (c - a), where C is the Erlang C formula, c is the number "
        + "of workers, S is the mean service time, and a is the arrival rate times S",
      source: "the M/M/c queueing model (Erlang, 1917)",
      inputs: [
        "the busiest node: \(NumberFormat.fixed(queue.rate, 1)) operations per second, S = "
          + "\(Prediction.Unit.milliseconds.text(queue.service)), c = \(queue.servers), "
          + "\(NumberFormat.percent(queue.utilization, decimals: 1)) busy",
        PredictionCatalog.since(simulation),
      ],
      assumptions: [
        .init(
          "service times are exponential, and similar for reads and writes",
          [host.readService, host.writeService].allSatisfy(isExponential)
            && isZero(host.syncService)
            && (simulation.settings.workload.readShare == 1
              || areSimilar(host.readService.mean, host.writeService.mean))
        ),
        .init(
          "arrivals are Poisson, without bursts of cache misses",
          !simulation.settings.cache.enabled || simulation.settings.cache.coalesce),
        .init("the queue is not full", queue.wait <= queue.service * Double(host.queue)),
        .init("the workers are not overloaded", load < Double(queue.servers)),
        PredictionCatalog.steadyLoad(queue, capacity: host.queue, simulation),
        .init(
          "the measurement period is long enough",
          PredictionCatalog.isLongEnough(queue, simulation)),
        PredictionCatalog.hasNoRetries(simulation),
        PredictionCatalog.noFaults(simulation),
      ],
      caveat: "Reads and writes have different mean service times, so the mix is not exactly "
        + "exponential. A request's replica operations don't arrive independently of each other.")
  }

  /// Whether two mean service times, for reads and writes, are within a factor of two. If they
  /// differ by more, the combined service time is too far from exponential, and the formula
  /// underestimates the wait.
  private static func areSimilar(_ one: Double, _ other: Double) -> Bool {
    max(one, other) <= 2 * min(one, other)
  }

  static func isExponential(_ distribution: Distribution) -> Bool {
    switch distribution.first {
    case .exponential: distribution.second == nil
    case .constant, .uniform, .normal, .lognormal, .pareto: false
    }
  }

  private static func isZero(_ distribution: Distribution) -> Bool {
    distribution == .constant(.zero)
  }
}
