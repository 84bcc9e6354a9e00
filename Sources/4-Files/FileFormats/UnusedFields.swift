import Formatting

/// The fields of a log or a table that have no part in its requests.
public struct UnusedFields: Equatable, Sendable {
  /// A field as the user knows it, with its values in the first lines.
  typealias Field = (name: String, values: [ArraySlice<UInt8>])

  public private(set) var names: [String] = []
  /// Says which of them hold other hosts or statuses than those that are used.
  public internal(set) var doubts: [String] = []

  init() {}

  /// - Parameters:
  ///   - hosts: the hosts that are used, or nil if the user chose them or the keys are no URLs.
  ///   - statuses: the same for the statuses.
  init(_ fields: [Field], hosts: [ArraySlice<UInt8>]?, statuses: [ArraySlice<UInt8>]?) {
    names = fields.map(\.name).uniqued
    if let hosts = hosts.map({ Set($0.map(\.withoutPort)) }) {
      doubt("host", FieldChoices.hostOption, among: fields) { values in
        let sites = values.filter { $0.isDomain && !$0.isClientOrPod }.map(\.withoutPort)
        let services = hosts.isEmpty ? values.filter(\.isService) : []
        return 2 * sites.count > values.count && !hosts.isSuperset(of: sites)
          || 2 * services.count > values.count && Set(services).count > 1
      }
    }
    if let statuses {
      // A size or a duration looks like a status only by chance, and is rarely 200.
      doubt("status", FieldChoices.statusOption, among: fields) { values in
        values != statuses && values.allSatisfy(\.isStatus)
          && values.contains { $0.isOne(of: "200") }
      }
    }
  }

  private mutating func doubt(
    _ noun: String, _ option: String, among fields: [Field], fits: ([ArraySlice<UInt8>]) -> Bool
  ) {
    let others = fields.filter { fits($0.values) }.map(\.name).uniqued.prefix(6)
    guard !others.isEmpty else { return }
    doubts.append(
      "could have its \(noun) in field \(Array(others).listed(with: "or")), which is not used; "
        + "choose with \(option) FIELD or none")
  }
}
