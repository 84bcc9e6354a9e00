import ClusterSim
import Consistency
import FileFormats
import Formatting

/// Compares a metric's measured value with the value that a published formula or model predicts for
/// the current settings.
public struct Prediction: Sendable {
  public enum Unit: String, Sendable {
    /// A fraction from 0 to 1, such as a share of requests.
    case share
    case milliseconds = "ms"
    case seconds = "s"
    /// A number of gossip intervals.
    case rounds
    /// Events per minute.
    case perMinute = "per min"
    /// A number without a unit.
    case ratio
  }

  public struct Assumption: Sendable, Equatable {
    public let text: String
    /// Whether the assumption currently holds closely enough.
    public let holds: Bool

    init(_ text: String, _ holds: Bool) {
      self.text = text
      self.holds = holds
    }
  }

  /// The prediction's unique key in JSON output.
  public let name: String
  /// The prediction's short label on the dashboard.
  public let title: String
  public let unit: Unit
  /// The measured value, or nil if nothing has been measured yet.
  public let measured: Double?
  /// The value that the formula predicts. Nil if the formula doesn't apply to the current settings
  /// or there is too little data.
  public let predicted: Double?
  public let formula: String
  public let source: String
  /// Lines of text that list the formula's inputs and the counts used to compute the measured
  /// value.
  public let inputs: [String]
  public let assumptions: [Assumption]
  /// An explanation of why the measured value may differ from the prediction, even if all
  /// assumptions hold.
  public let caveat: String
  /// The margin of error, which is two standard errors. Nil if no margin is estimated.
  public var error: Double?

  public var difference: Double? {
    measured.flatMap { measured in predicted.map { measured - $0 } }
  }

  public var violatedAssumptions: [String] { assumptions.filter { !$0.holds }.map(\.text) }
}

extension Prediction.Unit {
  /// The value as shown, with its unit; `-` if there is none.
  public func text(_ value: Double?) -> String {
    guard let value, value.isFinite else { return "-" }
    switch self {
    case .share: return NumberFormat.percent(value, decimals: 2)
    case .milliseconds: return NumberFormat.fixed(value, abs(value) < 10 ? 3 : 1) + "ms"
    case .seconds: return NumberFormat.fixed(value, 2) + "s"
    case .rounds: return NumberFormat.fixed(value, 2) + " rounds"
    case .perMinute: return NumberFormat.fixed(value, value < 10 ? 3 : 1) + "/min"
    case .ratio: return NumberFormat.fixed(value, 3)
    }
  }
}

public enum PredictionCatalog {
  public static func all(_ simulation: Simulation) -> [Prediction] {
    // Skip this staleness prediction with the primary-replica engine, because `ReplicaPrediction`
    // predicts stale reads for that engine.
    (simulation.replicationMetrics == nil ? [StalenessPrediction.of(simulation)] : [])
      + AvailabilityPrediction.of(simulation) + LatencyPrediction.of(simulation)
      + ReplicaPrediction.of(simulation)
      + [
        SuspicionPrediction.of(simulation),
        QueuePrediction.of(simulation), WebQueuePrediction.of(simulation),
        RingPrediction.of(simulation),
        DetectionPrediction.of(simulation), GossipPrediction.of(simulation),
      ].compactMap { $0 } + CachePrediction.of(simulation) + QueryPrediction.of(simulation)
  }

  /// Builds the `predictions` object that `run --format json` prints. It has one field per
  /// prediction.
  public static func json(_ simulation: Simulation) -> JSONValue {
    .object(
      all(simulation).map { prediction in
        (
          prediction.name,
          .object([
            ("measured", .number(prediction.measured)),
            ("predicted", .number(prediction.predicted)),
            ("predicted_error", .number(prediction.error)),
            ("difference", .number(prediction.difference)),
            ("unit", .string(prediction.unit.rawValue)),
            ("assumptions_broken", .array(prediction.violatedAssumptions.map { .string($0) })),
          ])
        )
      })
  }

  /// The assumption that no fault is active, which several predictions share.
  static func noFaults(_ simulation: Simulation) -> Prediction.Assumption {
    .init("no fault is active", simulation.activeFaultTimelines.isEmpty)
  }

  /// Whether the load looks steady, judging by the queue's peak length. A peak that random arrivals
  /// can't explain indicates a burst or a backlog. Requests then wait longer than a steady-state
  /// formula predicts.
  static func isSteady(_ queue: QueueView) -> Bool {
    queue.maxLength
      <= MMcQueue.longest(load: queue.rate * queue.service / 1000, servers: queue.servers)
  }

  /// Checks the prediction's assumption that the load is steady. The check fails if the queue grew
  /// unusually long. A small queue fills up before that can happen, so the check also fails if the
  /// run had a fault and the queue was ever full.
  static func steadyLoad(_ queue: QueueView, capacity: Int, _ simulation: Simulation)
    -> Prediction.Assumption
  {
    let hasBacklog = queue.maxLength >= capacity && simulation.lastEndedFault != nil
    return .init("load is steady: no bursts, no backlog", isSteady(queue) && !hasBacklog)
  }

  /// Whether the queue was observed long enough to measure its mean wait reliably, that is, with a
  /// standard error below a quarter of the mean. A busier queue must be observed for longer (see
  /// the heavy-traffic result in Whitt, Planning queueing simulations, 1989).
  static func isLongEnough(_ queue: QueueView, _ simulation: Simulation) -> Bool {
    let length = (simulation.now - simulation.steadyPeriod.since).seconds * 1000
    let services = length * Double(queue.servers) / max(queue.service, 1e-6)
    return 4 < 0.5 * (1 - queue.utilization) * services.squareRoot()
  }

  static func hasNoRetries(_ simulation: Simulation) -> Prediction.Assumption {
    .init(
      "clients don't retry",
      simulation.settings.client.retries == 0 || simulation.metrics.total.retries == 0)
  }

  static func since(_ simulation: Simulation) -> String {
    "since \(simulation.steadyPeriod.since), when the settings, ring or faults last changed"
  }
}
