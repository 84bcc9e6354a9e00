import ClusterSim
import ScenarioFiles

extension FailureResults {
  /// Names the client that every verdict assumes, such as `Client: redis-py, timeout 5s, reads primary,
  /// writes async.`
  public var clientLine: String {
    let named = scenario.product == nil ? nil : product
    let timeout =
      "\(named?.clientTimeout ?? "timeout") \(scenario.configuration.settings.client.timeout)"
    let parts = [driver(of: named), timeout] + levels(of: named)
    return "Client: " + parts.compactMap { $0 }.joined(separator: ", ") + "."
  }

  private func driver(of product: Product?) -> String? {
    let settings = scenario.configuration.settings
    let isOwn = ["client.discovery", "client.down_after"].allSatisfy { path in
      var own = Settings()
      if let value = product?.setting(path)?.value { try? own.set(path, to: value) }
      return SettingCatalog.find(path).map { $0.text(in: own) == $0.text(in: settings) } == true
    }
    if isOwn, let name = product?.client { return name }
    return settings.client.routing == .direct
      ? "discovery \(settings.client.discovery.rawValue)" : nil
  }

  private func levels(of product: Product?) -> [String] {
    let settings = scenario.configuration.settings
    let storage = settings.storage
    func holds(_ changes: [(path: String, value: String)]) -> Bool {
      changes.allSatisfy { SettingCatalog.find($0.path)?.text(in: settings) == $0.value }
    }
    func size(_ level: Settings.Level, _ count: Int) -> String {
      level == .count ? "\(count)" : level.rawValue.uppercased()
    }
    switch storage.engine {
    case .leaderless:
      let sizes = "R=\(size(storage.readLevel, storage.r)) W=\(size(storage.writeLevel, storage.w))"
      // Where the product's default is a sloppy quorum, the same sizes can mean either.
      let isChosen = product?.setting("storage.quorum") != nil && storage.quorum == .strict
      return [sizes] + (isChosen ? [product?.terms["storage.quorum=strict"] ?? "strict"] : [])
    case .multiPrimary: return []
    default:
      let (usualRead, usualWrite) =
        storage.engine == .raft
        ? (settings.raft.reads.rawValue, nil)
        : (settings.replication.reads.rawValue, settings.replication.mode.rawValue)
      let read = product?.reads.first { holds($0.settings) }?.id ?? usualRead
      let write = usualWrite.map { product?.writeLevels.first { holds($0.settings) }?.name ?? $0 }
      return ["reads " + read] + (write.map { ["writes " + $0] } ?? [])
    }
  }
}
