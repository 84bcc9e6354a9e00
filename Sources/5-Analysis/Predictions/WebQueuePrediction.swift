import ClusterSim
import Consistency
import Formatting

/// Predicts the queueing delay at the busiest web server with the M/M/c model. A request holds a
/// worker during the web server's own work and while it waits for the cache or database.
enum WebQueuePrediction {
  static func of(_ simulation: Simulation) -> Prediction? {
    let queues = simulation.webServers.indices.compactMap { index in
      simulation.queueStats(ofWeb: index).map { (index: index, line: $0) }
    }
    guard let busiest = queues.max(by: { $0.line.utilization < $1.line.utilization }) else {
      return nil
    }
    let (queue, path) = (busiest.line, simulation.settings.path)
    let load = queue.rate * queue.service / 1000
    let wait = MMcQueue.meanWait(load: load, servers: queue.servers)
    let own = path.service.mean / 1e6
    let keepsPoisson: Bool =
      switch path.policy {
      case .random: true
      case .roundRobin, .leastConnections, .twoChoices, .hash: path.servers == 1
      }
    return Prediction(
      name: "web_queue_wait",
      title: "queueing delay at \(simulation.host(simulation.webServers[busiest.index]).name)",
      unit: .milliseconds, measured: queue.wait, predicted: wait.map { $0 * queue.service },
      formula: "mean wait = C(c, a) S / (c - a), where C is the Erlang C formula, c is the number "
        + "of workers, S is the mean service time, and a is the arrival rate times S",
      source: "the M/M/c queueing model (Erlang, 1917)",
      inputs: [
        "the busiest web server: \(NumberFormat.fixed(queue.rate, 1)) requests per second, "
          + "service time S = \(Prediction.Unit.milliseconds.text(queue.service)), c = "
          + "\(queue.servers), \(NumberFormat.percent(queue.utilization, decimals: 1)) busy",
        PredictionCatalog.since(simulation),
      ],
      assumptions: [
        .init(
          "service times are roughly exponential",
          QueuePrediction.isExponential(path.service) && own > 0.9 * queue.service),
        .init("the load balancer picks servers at random", keepsPoisson),
        .init("the queue is not full", queue.wait <= queue.service * Double(path.queue)),
        .init("the workers are not overloaded", load < Double(queue.servers)),
        PredictionCatalog.steadyLoad(queue, capacity: path.queue, simulation),
        .init(
          "the measurement period is long enough for a stable mean",
          PredictionCatalog.isLongEnough(queue, simulation)),
        PredictionCatalog.hasNoRetries(simulation),
        PredictionCatalog.noFaults(simulation),
      ],
      caveat:
        "Service time includes waiting for the cache or database, which is not exponentially "
        + "distributed. A load-aware balancing policy makes the queue shorter than the formula "
        + "predicts.")
  }
}
