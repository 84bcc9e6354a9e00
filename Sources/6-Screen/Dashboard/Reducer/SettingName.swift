import ClusterSim
import Formatting

/// What the screen calls a setting. The prompt and the help accept that in place of its path.
struct SettingName {
  let path: String
  let name: String
  /// The name inside a sentence.
  let noun: String
  var unit = ""

  static let all =
    ["N", "R", "W"].map { SettingName(path: "storage." + $0.lowercased(), name: $0, noun: $0) } + [
      SettingName(path: "workload.rate", name: "traffic", noun: "the traffic", unit: " req/s"),
      SettingName(
        path: "cache.capacity", name: "cache size", noun: "the cache size", unit: " keys"),
    ]

  static func of(_ path: String) -> SettingName? { all.first { $0.path == path } }

  /// Spells out a change of a setting, so that `N=5` becomes `set storage.n=5`, and `cache.ttl 5s`
  /// becomes `set cache.ttl 5s`. Any other command stays as it is.
  static func expanding(_ command: String) -> String {
    let text = command.hasPrefix("set ") ? command.dropFirst(4).trimmed : command
    func isSeparator(_ character: Character) -> Bool { character == " " || character == "=" }
    for known in all where text.lowercased().hasPrefix(known.name.lowercased()) {
      let rest = text.dropFirst(known.name.count)
      if rest.first.map(isSeparator) != false { return "set " + known.path + rest }
    }
    let path = String(text.prefix { !isSeparator($0) })
    return SettingCatalog.find(path) == nil ? command : "set " + text
  }
}
