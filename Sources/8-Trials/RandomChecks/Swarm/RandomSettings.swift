import ClusterSim

/// Draws settings from `SettingCatalog`, knowing only each setting's kind and current value.
enum RandomSettings {
  /// Returns a setting that has an effect on this cluster, and a value for it. Choices and flags are
  /// drawn more often than numbers, because they select code rather than tune it.
  static func change(
    of settings: Settings, isLive: Bool, _ stream: inout RandomStream
  ) -> (path: String, value: String) {
    let wantsSwitch = stream.chance(1, 2)
    while true {
      let setting = stream.pick(SettingCatalog.all)
      guard setting.live || !isLive, setting.isSwitch || !wantsSwitch,
        setting.path != "storage.engine", setting.ignored(in: settings) == nil
      else { continue }
      return (setting.path, value(of: setting, in: settings, &stream))
    }
  }

  /// Returns a value within a factor of ten of the current one, or the smallest value that the
  /// setting allows. Larger values would mostly make the run slow.
  private static func value(
    of setting: SettingDefinition, in settings: Settings, _ stream: inout RandomStream
  ) -> String {
    let factor = stream.pick([0.1, 0.3, 0.5, 2, 3, 10])
    func number(_ current: Double, _ range: ClosedRange<Double>) -> Double {
      let small = range.lowerBound + Double(stream.below(4))
      let value = current == 0 || stream.chance(1, 3) ? small : current * min(3, factor)
      return min(range.upperBound, max(range.lowerBound, value))
    }
    func scaled(_ span: SimDuration) -> SimDuration {
      .microseconds(Int64((span == .zero ? 0.01 : span.seconds) * factor * 1e6))
    }
    switch (setting.kind.single, setting.get(settings)) {
    case (.choice(let names), _): return stream.pick(names)
    case (.flag, let value): return "\(value != .flag(true))"
    case (.share, _): return stream.pick(["0%", "1%", "10%", "50%", "100%"])
    case (.integer(let range), let value), (.bytes(let range), let value):
      let bounds = Double(range.lowerBound)...Double(range.upperBound)
      return "\(Int(number(Double(value.text) ?? 0, bounds)))"
    case (.number(let range), let value): return "\(number(Double(value.text) ?? 0, range))"
    case (.span(let range), .span(let span)):
      if range.lowerBound == .zero, stream.chance(1, 3) { return "0ms" }
      return min(range.upperBound, max(range.lowerBound, scaled(span))).description
    case (.distribution, .distribution(let distribution)):
      let mean = scaled(.nanoseconds(Int64(distribution.mean)))
      return stream.pick(
        ["constant 0ms", "constant \(mean)", "exponential \(mean)", "pareto \(mean / 2) 2"])
    case (_, let value): return value.text
    }
  }
}

extension SettingDefinition {
  var isSwitch: Bool {
    if case .choice = kind { true } else { kind == .flag }
  }
}
