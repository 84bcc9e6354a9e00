/// A fault that leaves a host running, the gravest first. The raw value is the action's verb.
public enum Degradation: String, CaseIterable, Sendable {
  case gray, lossy, slow
}

extension Action {
  public var degradation: Degradation? {
    if case .fault(let verb, _, _) = self { Degradation(rawValue: verb) } else { nil }
  }

  /// Whether a host's process dies, with or without its disk.
  public var isCrash: Bool {
    switch self {
    case .kill, .wipe: true
    default: false
    }
  }

  /// Whether a host crashes or freezes.
  public var stopsHost: Bool { if case .freeze = self { true } else { isCrash } }

  public var isOutage: Bool { if case .outage = self { true } else { false } }
  public var isBurst: Bool { if case .burst = self { true } else { false } }
  public var isHotKey: Bool { if case .hotKey = self { true } else { false } }
  public var isColdCache: Bool { if case .coldCache = self { true } else { false } }
}
