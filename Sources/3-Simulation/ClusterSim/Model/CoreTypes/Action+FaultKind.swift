extension Action {
  public var hostFault: HostFault? { if case .fault(let kind, _, _) = self { kind } else { nil } }

  /// The fault, if it is one that makes its host serve worse.
  public var degradation: HostFault? {
    [.gray, .lossy, .slow].contains(hostFault) ? hostFault : nil
  }

  /// Whether a host's process dies, with or without its disk.
  public var isCrash: Bool { isKill || isWipe }

  /// Whether a host crashes or freezes.
  public var stopsHost: Bool { isCrash || isFreeze }

  public var isKill: Bool { if case .kill = self { true } else { false } }
  public var isWipe: Bool { if case .wipe = self { true } else { false } }
  public var isFreeze: Bool { if case .freeze = self { true } else { false } }
  public var isRead: Bool { if case .read = self { true } else { false } }
  public var isWrite: Bool { if case .write = self { true } else { false } }
  public var isOutage: Bool { if case .outage = self { true } else { false } }
  public var isBurst: Bool { if case .burst = self { true } else { false } }
  public var isHotKey: Bool { if case .hotKey = self { true } else { false } }
  public var isColdCache: Bool { if case .coldCache = self { true } else { false } }
}
