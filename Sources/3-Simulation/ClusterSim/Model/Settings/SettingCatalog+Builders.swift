// Helper functions that define a setting from its key path and value type, so that each definition
// fits on one line.
extension SettingCatalog {
  typealias Path<Value> = WritableKeyPath<Settings, Value> & Sendable
  static let anySpan: ClosedRange<SimDuration> = .zero...(.seconds(60))
  static let longSpan: ClosedRange<SimDuration> = .milliseconds(1)...(.seconds(86_400))
  static let timer: ClosedRange<SimDuration> = .milliseconds(1)...(.seconds(600))

  static func integer(
    _ path: String, _ key: Path<Int>, _ range: ClosedRange<Int>, _ meaning: String,
    live: Bool = true
  ) -> SettingDefinition {
    whole(path, key, .integer(range), meaning, live: live)
  }

  static func bytes(
    _ path: String, _ key: Path<Int>, _ range: ClosedRange<Int>, _ meaning: String
  ) -> SettingDefinition {
    whole(path, key, .bytes(range), meaning, live: true)
  }

  static func number(
    _ path: String, _ key: Path<Double>, _ range: ClosedRange<Double>, _ meaning: String
  ) -> SettingDefinition {
    real(path, key, .number(range), meaning)
  }

  static func share(
    _ path: String, _ key: Path<Double>, _ meaning: String
  ) -> SettingDefinition {
    real(path, key, .share, meaning)
  }

  static func span(
    _ path: String, _ key: Path<SimDuration>, _ meaning: String,
    _ range: ClosedRange<SimDuration> = timer, live: Bool = true
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .span(range), meaning: meaning, live: live,
      get: { .span($0[keyPath: key]) },
      put: { if case .span(let value) = $1 { $0[keyPath: key] = value } })
  }

  static func flag(
    _ path: String, _ key: Path<Bool>, _ meaning: String, live: Bool = true
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .flag, meaning: meaning, live: live,
      get: { .flag($0[keyPath: key]) },
      put: { if case .flag(let value) = $1 { $0[keyPath: key] = value } })
  }

  static func distribution(
    _ path: String, _ key: Path<Distribution>, _ meaning: String
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .distribution, meaning: meaning, live: true,
      get: { .distribution($0[keyPath: key]) },
      put: { if case .distribution(let value) = $1 { $0[keyPath: key] = value } })
  }

  static func choice<Choice: RawRepresentable<String> & CaseIterable & Sendable>(
    _ path: String, _ key: Path<Choice>, _ meaning: String, live: Bool = true
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .choice(Choice.allCases.map(\.rawValue)), meaning: meaning, live: live,
      get: { .word($0[keyPath: key].rawValue) },
      put: {
        if case .word(let word) = $1, let value = Choice(rawValue: word) {
          $0[keyPath: key] = value
        }
      })
  }

  /// Defines a setting for the replication factor. Its value is either a total or a count per
  /// location.
  static func replicationFactor(_ path: String, _ meaning: String) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .byLocation(.integer(1...16)), meaning: meaning, live: true,
      get: { settings in
        settings.storage.replicasPerLocation.isEmpty
          ? .integer(settings.storage.n)
          : .byLocation(
            settings.storage.replicasPerLocation.map { .init($0.location, .integer($0.value)) })
      },
      put: { settings, value in
        settings.storage.replicasPerLocation = []
        if case .integer(let count) = value { settings.storage.n = count }
        guard case .byLocation(let entries) = value else { return }
        for entry in entries {
          guard case .integer(let count) = entry.value else { continue }
          settings.storage.replicasPerLocation.append(.init(entry.location, count))
        }
        settings.storage.n = settings.storage.replicasPerLocation.reduce(0) { $0 + $1.value }
      })
  }

  /// Defines a setting for the number of voters. Its value is either a total or a count per
  /// location.
  static func voters(_ path: String, _ meaning: String) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .byLocation(.integer(0...15)), meaning: meaning, live: false,
      get: { settings in
        let entries = settings.replication.votersPerLocation
        return entries.isEmpty
          ? .integer(settings.replication.voterCount)
          : .byLocation(entries.map { .init($0.location, .integer($0.value)) })
      },
      put: { settings, value in
        settings.replication.votersPerLocation = []
        if case .integer(let count) = value { settings.replication.voterCount = count }
        guard case .byLocation(let entries) = value else { return }
        settings.replication.voterCount = 0
        for entry in entries {
          guard case .integer(let count) = entry.value else { continue }
          settings.replication.votersPerLocation.append(.init(entry.location, count))
          settings.replication.voterCount += count
        }
      })
  }

  /// Defines the setting for the latency between locations. It takes either one value for all pairs
  /// of locations or a value for each pair.
  static func latencies(_ path: String, _ meaning: String) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: .byLocation(.span(anySpan)), meaning: meaning, live: true,
      get: { settings in
        let network = settings.network
        if network.pairs.isEmpty { return .span(network.between) }
        return .byLocation(
          network.pairs.map { .init($0.location, .span($0.value)) }
            + [.init("default", .span(network.between))])
      },
      put: { settings, value in
        settings.network.pairs = []
        if case .span(let latency) = value { settings.network.between = latency }
        guard case .byLocation(let entries) = value else { return }
        for entry in entries {
          guard case .span(let latency) = entry.value else { continue }
          if entry.location == "default" {
            settings.network.between = latency
          } else {
            settings.network.pairs.append(.init(entry.location, latency))
          }
        }
      })
  }

  private static func whole(
    _ path: String, _ key: Path<Int>, _ kind: SettingKind, _ meaning: String, live: Bool
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: kind, meaning: meaning, live: live,
      get: { .integer($0[keyPath: key]) },
      put: { if case .integer(let value) = $1 { $0[keyPath: key] = value } })
  }

  private static func real(
    _ path: String, _ key: Path<Double>, _ kind: SettingKind, _ meaning: String
  ) -> SettingDefinition {
    SettingDefinition(
      path: path, kind: kind, meaning: meaning, live: true,
      get: { .number($0[keyPath: key]) },
      put: { if case .number(let value) = $1 { $0[keyPath: key] = value } })
  }
}
