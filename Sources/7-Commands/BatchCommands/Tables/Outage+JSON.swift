import FileFormats
import Studies

extension Outage {
  var json: JSONValue {
    func names(_ hosts: [String]) -> JSONValue { .array(hosts.map { .string($0) }) }
    return .object([
      ("outcome", .string(extent)), ("reason", .string(reason)), ("down", names(deadHosts)),
      ("not_in_sync", names(laggingHosts)), ("bring_back", .array(cures.map(names))),
    ])
  }
}
