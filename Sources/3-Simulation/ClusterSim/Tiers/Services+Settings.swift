// The settings and metrics of the services tier.
extension Services {
  static let settings = [
    SettingCatalog.integer(
      "path.services.count", \.tiers.services.count, 0...2000,
      "number of microservices that each request calls; 0 means none (a monolith)",
      live: false
    ),
    SettingCatalog.choice(
      "path.services.calls", \.tiers.services.calls,
      "fan-out: the web server calls all services in parallel; chain: each service calls the next",
      live: false),
    SettingCatalog.integer(
      "path.services.pods", \.tiers.services.pods, 1...1000,
      "pods per service; each pod handles one call at a time", live: false),
    SettingCatalog.distribution(
      "path.services.service", \.tiers.services.service,
      "service time of a call on one CPU"),
    SettingCatalog.integer(
      "path.services.cpus", \.tiers.services.cpus, 1...1000,
      "CPUs per pod; the work of each call is divided among them"),
    SettingCatalog.share(
      "path.services.serial", \.tiers.services.serial,
      "share of a call's work that can't run in parallel (the serial fraction in Amdahl's law)"),
    SettingCatalog.share(
      "path.services.coherence", \.tiers.services.coherence,
      "coordination overhead that each extra CPU adds, as a share of a call's single-CPU time"
    ),
    SettingCatalog.share(
      "path.services.errors", \.tiers.services.errors,
      "error rate of the last service that a request calls; only that service is faulty"),
    SettingCatalog.span(
      "path.services.timeout", \.tiers.services.timeout, "timeout for each call to a service"),
    SettingCatalog.integer(
      "path.services.retries", \.tiers.services.retries, 0...10,
      "how many times a failed call is retried"
    ),
    SettingCatalog.number(
      "path.services.retry_budget", \.tiers.services.retryBudget, 0...10,
      "maximum ratio of retries to original calls; "
        + "the limit has no effect if it is greater than or equal to path.services.retries"),
    SettingCatalog.flag(
      "path.services.breaker", \.tiers.services.breaker,
      "circuit breaker: a caller stops calling a service if 50% or more of recent calls fail"),
    SettingCatalog.share(
      "path.autoscaler.target", \.tiers.services.target,
      "target utilization for the autoscaler, which adds or removes pods; "
        + "0% disables autoscaling"),
    SettingCatalog.span(
      "path.autoscaler.start_up", \.tiers.services.startUp, "how long a new pod takes to start",
      .zero...(.seconds(3600))),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("calls", "calls sent to services", \.callsMade),
    .count("retries", "calls that were retried", \.retries),
    .count(
      "short_circuited", key: "not_asked", metric: "not_asked",
      "calls blocked by an open circuit breaker", \.shortCircuited),
    .count("opened", "times a circuit breaker opened", \.opened),
    .gauge("pods", "running pods", \.pods),
  ]
  struct Options: TierOptionSet {
    typealias Owner = Services
    var count = 0
    var calls = Calls.fanOut
    var pods = 4
    var service = Distribution.exponential(.milliseconds(2))
    var cpus = 1
    var serial = 0.0
    var coherence = 0.0
    var errors = 0.0
    var timeout = SimDuration.milliseconds(100)
    var retries = 1
    var retryBudget = 0.1
    var breaker = true
    var target = 0.0
    var startUp = SimDuration.seconds(20)

    /// Returns how long a job takes on a pod with several CPUs, given that it takes `work` on one
    /// CPU. The job's serial part is not sped up, and its parallel part is divided among the CPUs.
    /// Each extra CPU also adds some time for coordinating with the others (the coherency cost).
    func time(for work: Int64) -> Int64 {
      if cpus == 1 { return work }
      let count = Double(cpus)
      return Int64(Double(work) * (serial + (1 - serial) / count + coherence * (count - 1)))
    }
  }
  enum Calls: String, CaseIterable, Sendable {
    case fanOut = "fan-out"
    case chain
  }
}
