/// The four one-way message delays of the WARS model: write request, acknowledgment, read request
/// and response. Each is sampled independently for every replica and operation.
public struct LatencyModel: Equatable, Sendable {
  public var write: DelayModel
  public var acknowledgment: DelayModel
  public var read: DelayModel
  public var response: DelayModel
  /// The extra delay in milliseconds for a message between data centers. A value above 0 also puts
  /// every replica in its own data center, and makes each request come from a randomly chosen one.
  public var remote: Double

  public init(
    write: DelayModel, acknowledgment: DelayModel, read: DelayModel, response: DelayModel,
    remote: Double = 0
  ) {
    self.write = write
    self.acknowledgment = acknowledgment
    self.read = read
    self.response = response
    self.remote = remote
  }

  /// Creates a model that uses the same delay distribution for all four WARS messages: write,
  /// acknowledgment, read and response.
  public init(_ delay: DelayModel) {
    self.init(write: delay, acknowledgment: delay, read: delay, response: delay)
  }

  init(write: DelayModel, others: DelayModel, remote: Double = 0) {
    self.init(
      write: write, acknowledgment: others, read: others, response: others, remote: remote)
  }
}

/// Delays measured in production and fitted by Bailis, Venkataraman, Franklin, Hellerstein, Stoica
/// ("Probabilistically Bounded Staleness", VLDB 2012, table 3).
public enum PublishedFit: String, CaseIterable, Sendable {
  case linkedInSSD = "lnkd-ssd"
  case linkedInDisk = "lnkd-disk"
  /// The delays fitted to Yammer's production data by Bailis et al. The Pareto tail parameter is
  /// 3.5, which is the value that their simulator used for the published results.
  case yammer = "ymmr"
  /// The delay model fitted to Yammer's production data. Its tail parameter is 3.35, exactly as
  /// printed in the paper by Bailis et al.
  case yammerAsPrinted = "ymmr-paper"
  case wideArea = "wan"

  public var model: LatencyModel {
    let ssd = DelayModel(
      0.9122, .pareto(lowest: 0.235, alpha: 10), else: .exponential(mean: 1 / 1.66))
    let disk = DelayModel(
      0.38, .pareto(lowest: 1.05, alpha: 1.51), else: .exponential(mean: 1 / 0.183))
    switch self {
    case .linkedInSSD: return LatencyModel(ssd)
    case .linkedInDisk: return LatencyModel(write: disk, others: ssd)
    case .yammer: return Self.yammer(alpha: 3.5)
    case .yammerAsPrinted: return Self.yammer(alpha: 3.35)
    case .wideArea: return LatencyModel(write: disk, others: ssd, remote: 75)
    }
  }

  private static func yammer(alpha: Double) -> LatencyModel {
    LatencyModel(
      write: DelayModel(
        0.939, .pareto(lowest: 3, alpha: alpha), else: .exponential(mean: 1 / 0.0028)),
      others: DelayModel(
        0.982, .pareto(lowest: 1.5, alpha: 3.8), else: .exponential(mean: 1 / 0.0217)))
  }

  public var about: String {
    switch self {
    case .linkedInSSD: "LinkedIn's Voldemort on solid-state disks"
    case .linkedInDisk: "LinkedIn's Voldemort on spinning disks"
    case .yammer: "Yammer's Riak, with the Pareto shape (3.5) used for the PBS paper's results"
    case .yammerAsPrinted: "Yammer's Riak, with the Pareto shape (3.35) printed in the PBS paper"
    case .wideArea: "like lnkd-disk, but the replicas are in separate data centers, 75ms apart"
    }
  }
}
