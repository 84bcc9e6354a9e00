import ClusterSim
import Formatting

/// Defines the YAML fields of a scenario file's settings sections. They are generated from
/// `SettingCatalog`.
enum SettingFields {
  /// The top-level YAML sections, such as `cache` and `storage`. The setting `cache.ttl` belongs to
  /// the section `cache`.
  static let sections = groups(below: "")

  /// The YAML fields that name a setting by its full dotted path, such as `cache.ttl`.
  static let paths = settings(below: "")

  /// Returns advice on how to write a setting that is misnamed or in the wrong section.
  static func advice(for path: String) -> String? {
    let meant =
      SettingCatalog.find(path).map { [$0.path] } ?? SettingCatalog.meant(by: path)
    return forms(of: meant)
  }

  /// Returns a guess for a field that neither `advice(for:)` nor a typo explains: a section of that
  /// name, settings of this section that share a word with it, or that setting in another section.
  private static func guess(for word: String, in section: String) -> String? {
    if ScenarioReader.fields[word] != nil {
      return "`\(word)` belongs at the top level of the file"
        + (sections.contains { $0.name == word } ? ", as a section with its own fields" : "")
    }
    func stems(_ name: some StringProtocol) -> Set<String> {
      Set(
        name.lowercased().split { "_-. ".contains($0) }.map {
          String($0.dropLast($0.hasSuffix("s") ? 1 : 0))
        })
    }
    let (prefix, wanted) = (section + ".", stems(word))
    let overlaps = SettingCatalog.all.map(\.path).filter { $0.hasPrefix(prefix) }.map {
      (path: $0, count: stems($0.dropFirst(prefix.count)).intersection(wanted).count)
    }
    let most = max(1, overlaps.map(\.count).max() ?? 0)
    let near = overlaps.filter { $0.count == most }.map { "'\($0.path.dropFirst(prefix.count))'" }
    if (1...4).contains(near.count) { return "did you mean \(near.joined(separator: " or "))?" }
    let elsewhere = SettingCatalog.meant(by: word)
    return elsewhere.count == 1 ? forms(of: elsewhere) : nil
  }

  /// Returns the text to add to the error for a setting's invalid value, which is usually empty.
  static func advice(forValue text: String, of path: String) -> String {
    let engines = Settings.Engine.allCases.map(\.rawValue)
    guard path == "storage.engine", Nearest.name(to: text, among: engines) == nil else { return "" }
    return "; if that is a product, `clustertop new --kind \(Name.isName(text) ? text : "NAME")` "
      + "writes a scenario for it"
  }

  /// Returns a setting's value in the syntax of `--set`. The YAML node is a scalar, or may be a
  /// mapping if the setting has a value per location.
  static func text(of node: YAMLNode, _ path: String) throws(ScenarioError) -> String {
    guard case .mapping(let entries) = node.content,
      case .byLocation? = SettingCatalog.find(path)?.kind
    else { return try node.scalar(path) }
    var values: [String] = []
    for entry in entries {
      values.append("\(entry.key): \(try entry.value.scalar("\(path) of \(entry.key)"))")
    }
    return "{\(values.joined(separator: ", "))}"
  }

  private static func forms(of paths: [String]) -> String? {
    let forms = paths.map { path in
      let section = path.prefix { $0 != "." }
      return "`\(section): {\(path.dropFirst(section.count + 1)): …}`"
    }
    return forms.isEmpty ? nil : "write " + forms.joined(separator: " or ")
  }

  private static func settings(below prefix: String) -> [Field] {
    SettingCatalog.all.filter { $0.path.hasPrefix(prefix) }.flatMap { setting in
      let kinds = [setting.kind] + (setting.level.map { [$0.kind] } ?? [])
      return setting.spellings.map {
        Field(
          String($0.dropFirst(prefix.count)), .anyOf(kinds.map(FieldType.setting)),
          "\(setting.meaning) (default \(setting.text(in: defaults)))")
      }
    }
  }

  private static let defaults = Settings()

  private static func fields(of group: String) -> [Field] {
    settings(below: group + ".") + groups(below: group + ".")
      + (group == "workload" ? TraceReader.fields : [])
  }

  /// Returns one field for each group of settings whose paths begin with `prefix`. Groups may nest:
  /// inside the section `path`, both `web.servers: 3` and `web: {servers: 3}` are valid.
  private static func groups(below prefix: String) -> [Field] {
    let below = SettingCatalog.all.filter { $0.path.hasPrefix(prefix) }
      .map { $0.path.dropFirst(prefix.count).split(separator: ".") }
    return below.filter { $0.count > 1 }.map { $0[0] }.uniqued.map { name in
      let path = prefix + name
      let table = FieldTable("`\(path)`", fields(of: path)) { word in
        let isTypo = Nearest.name(to: word, among: fields(of: path).map(\.name)) != nil
        return advice(for: "\(path).\(word)") ?? (isTypo ? nil : guess(for: word, in: path))
      }
      return Field(String(name), .record(table), "settings whose paths begin with \(path)")
    }
  }
}
