import ClusterSim
import ScenarioFiles

/// A product's own timer for declaring a primary dead, and the settings that follow from it.
struct FailoverTimer: Sendable {
  /// What the product calls the timer.
  let name: String
  let defaultValue: SimDuration
  /// The smallest and the largest value that the product accepts, if it has such limits.
  let least: SimDuration?
  let most: SimDuration?
  /// The setting in which an operator gives the timer, as a whole number of `unit`. Nil if there is none.
  let setting: (name: String, unit: SimDuration)?
  /// Another setting of the product that has to follow the timer, in the same unit. It is the timeout
  /// at `path`, minus `offset`.
  private let companion: (name: String, path: String, offset: SimDuration)?
  /// The shortest stall to which the product reacts is the timeout at `path`, minus `offset` or half of
  /// the timer, whichever is less. If nil, it is the timer.
  private let stall: (path: String, offset: SimDuration)?
  /// The smallest value that a fix proposes, because a smaller one needs faster heartbeats too.
  private let floor: SimDuration?
  /// How many round trips between data centers the product's guide wants the timer to last at least.
  private let roundTrips: Int
  /// The paths of the settings that change by the same amount as the timer.
  private let shifted: [String]
  /// The paths of the settings that change by half of that amount.
  private let halfShifted: [String]
  /// The paths of the settings that change in proportion to the timer.
  private let scaled: [String]

  static let range = SimDuration.milliseconds(100)...SimDuration.seconds(300)

  init(_ node: YAMLNode) throws(ScenarioError) {
    let fields = try node.fields(
      "`timeout`",
      known: [
        "name", "default", "least", "most", "floor", "setting", "companion", "stall", "round_trips",
        "shifts", "half_shifts", "scales",
      ])
    func words(_ name: String) throws(ScenarioError) -> [String] {
      try fields[name]?.line(limit: 200)[...].words.map(String.init) ?? []
    }
    name = try fields.require("name").line(limit: 64)
    defaultValue = try fields.require("default").span(in: Self.range)
    func duration(_ word: String?) -> SimDuration? {
      word.flatMap { try? SimDuration.parse($0).get() }
    }
    (least, floor) = (duration(try words("least").first), duration(try words("floor").first))
    most = duration(try words("most").first)
    let (own, other) = (try words("setting"), try words("companion"))
    setting = duration(own.last).map { (own[0], $0) }
    companion = other.count < 2 ? nil : (other[0], other[1], duration(other.last) ?? .zero)
    let shortest = try words("stall")
    stall = shortest.first.map { ($0, duration(shortest.last) ?? .zero) }
    roundTrips = try words("round_trips").first.flatMap { Int($0) } ?? 0
    (shifted, scaled) = (try words("shifts"), try words("scales"))
    halfShifted = try words("half_shifts")
  }

  /// The path of the setting that decides when a failover starts.
  var path: String { (shifted + scaled).first { $0 != "raft.heartbeat" }! }

  /// The paths of all settings that can follow from the timer.
  var paths: [String] { shifted + halfShifted + scaled + ["replication.step_down"] }

  /// The smallest value that the product's own rules allow in this cluster.
  func least(in cluster: ClusterConfiguration) -> SimDuration {
    max(least ?? Self.range.lowerBound, cluster.longestRoundTrip * roundTrips)
  }

  /// About a third of `present`, as a value that the product accepts in this cluster, with what its
  /// operator sets for that, such as `ttl to 20 and retry_timeout to 5`. Nil if there is no such value.
  func shortened(from present: SimDuration, of product: Product, in cluster: ClusterConfiguration)
    -> (value: SimDuration, words: String)?
  {
    guard let (name, unit) = setting else { return nil }
    let step = max(unit.milliseconds, present >= .seconds(6) ? 1000 : 100)
    let third = min(
      (present.milliseconds / 3 / step).rounded() * step, (most ?? present).milliseconds)
    let lowest = max(least(in: cluster), floor ?? unit).milliseconds
    let count = Int((max(third, lowest) / unit.milliseconds).rounded(.up))
    let value = unit * count
    guard value < present else { return nil }
    var words = "\(name) to \(count)"
    if let (name, path, offset) = companion,
      let text = settings(of: product, for: value).first(where: { $0.path == path })?.value,
      let timeout = try? SimDuration.parse(text).get()
    {
      words += " and \(name) to \(Int((timeout - offset).milliseconds / unit.milliseconds))"
    }
    return (value, words)
  }

  /// The shortest stall that can cause a failover in `cluster` once the timer is `value`.
  ///
  /// A timeout runs from the last heartbeat, which may be a whole interval older than the stall. With
  /// an election timeout of 400ms and a heartbeat every 40ms, a stall of 360ms can be enough.
  func shortestStall(at value: SimDuration, of product: Product, in cluster: ClusterConfiguration)
    -> SimDuration
  {
    var changed = cluster.settings
    for setting in settings(of: product, for: value) {
      try? changed.set(setting.path, to: setting.value)
    }
    guard let (path, offset) = stall, let text = SettingCatalog.find(path)?.text(in: changed),
      let timeout = try? SimDuration.parse(text).get()
    else { return value }
    return timeout - min(offset == .zero ? changed.raft.heartbeat : offset, value / 2)
  }

  /// Returns the settings of `product` that differ when its timer is `value`.
  func settings(of product: Product, for value: SimDuration) -> [Product.Setting] {
    let ratio = value.seconds / defaultValue.seconds
    return product.settings.compactMap { setting in
      guard let usual = try? SimDuration.parse(setting.value).get().seconds else { return nil }
      let seconds: Double
      if shifted.contains(setting.path) {
        // The offset is half of a heartbeat interval, which a very short timer must shorten too.
        seconds = max(
          usual + value.seconds - defaultValue.seconds, min(usual * ratio, value.seconds / 2))
      } else if halfShifted.contains(setting.path) {
        seconds = usual + (value.seconds - defaultValue.seconds) / 2
      } else if scaled.contains(setting.path)
        || setting.path == "replication.step_down" && ratio < 1
      {
        // A primary must step down before its shorter lease runs out. Patroni counts whole seconds.
        seconds = product.decider == .leaseStore ? (usual * ratio).rounded(.down) : usual * ratio
      } else {
        return nil
      }
      return Product.Setting(
        path: setting.path,
        value: SimDuration.milliseconds(Int64((seconds * 1000).rounded())).description,
        meaning: "follows from \(name), which is \(value)")
    }
  }
}
