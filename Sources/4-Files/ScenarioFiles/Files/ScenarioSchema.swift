import ClusterSim
import FileFormats

/// A JSON Schema (draft 7) for scenario and lesson files. It is generated from the same field
/// tables that the file parsers use. It describes fields, types and ranges. Only the parsers
/// validate host names and conditions.
public struct ScenarioSchema {
  private typealias Keywords = [(String, JSONValue)]

  /// The entries of the JSON Schema's `definitions` section. Each `FieldTable` is defined there
  /// once, however often it is used.
  private var definitions: [(name: String, schema: JSONValue)] = []

  public static var json: JSONValue {
    var schema = ScenarioSchema()
    let root = schema.keywords(of: ScenarioReader.fields)
    return .object(
      [
        ("$schema", .string("http://json-schema.org/draft-07/schema#")),
        ("title", .string("clustertop scenario or lesson")),
      ] + root + [("definitions", .object(schema.definitions.map { ($0.name, $0.schema) }))])
  }

  private mutating func keywords(of table: FieldTable) -> Keywords {
    let properties: Keywords = table.fields.map { field in
      (field.name, .object([("description", .string(field.help))] + keywords(of: field.type)))
    }
    return Self.type("object")
      + [("properties", .object(properties)), ("additionalProperties", .bool(false))]
      + (table.required.isEmpty ? [] : [("required", Self.strings(table.required))])
  }

  private mutating func keywords(of type: FieldType) -> Keywords {
    switch type {
    case .text: return [("type", Self.strings(["string", "number", "boolean"]))]
    case .nothing: return Self.type("null")
    case .flag: return Self.keywords(of: SettingKind.flag)
    case .duration: return Self.duration
    case .integer(let range): return Self.keywords(of: SettingKind.integer(range))
    case .seed:
      return Self.type("integer") + [("minimum", .integer(0)), ("maximum", .unsigned(.max))]
    case .number(let range): return Self.keywords(of: SettingKind.number(range))
    case .choice(let words): return Self.choice(words)
    case .setting(let kind): return Self.keywords(of: kind)
    case .list(let item): return Self.type("array") + [("items", .object(keywords(of: item)))]
    case .map(let value): return Self.map(keywords(of: value))
    case .anyOf(let types): return Self.anyOf(types.map { keywords(of: $0) })
    case .record(let table):
      // JSON Schema draft 7 ignores keywords next to `$ref`, such as `description`. Wrapping the
      // reference in `allOf` avoids that.
      let reference: Keywords = [("$ref", .string("#/definitions/\(define(table))"))]
      return [("allOf", .array([.object(reference)]))]
    }
  }

  /// Adds a schema definition for the `FieldTable` if needed, and returns the definition's name.
  private mutating func define(_ table: FieldTable) -> String {
    let schema = JSONValue.object(keywords(of: table))
    if let known = definitions.first(where: { $0.schema == schema }) { return known.name }
    var name = table.what.split { !$0.isLetter }.filter { $0 != "a" && $0 != "an" }.joined(
      separator: "-")
    if definitions.contains(where: { $0.name == name }) { name += "-\(definitions.count)" }
    definitions.append((name, schema))
    return name
  }

  private static func keywords(of kind: SettingKind) -> Keywords {
    switch kind {
    case .integer(let range):
      type("integer") + [
        ("minimum", .integer(range.lowerBound)), ("maximum", .integer(range.upperBound)),
      ]
    case .number(let range):
      type("number") + [
        ("minimum", .number(range.lowerBound)), ("maximum", .number(range.upperBound)),
      ]
    case .share: anyOf([keywords(of: SettingKind.number(0...1)), pattern("[0-9.]+ *%")])
    case .span: duration
    case .bytes(let range):
      anyOf([keywords(of: SettingKind.integer(range)), pattern("[0-9]+(KiB|MiB|B)")])
    case .flag: anyOf([type("boolean"), anyCase(["true", "false", "yes", "no", "on", "off"])])
    case .choice(let words): anyOf([choice(words), anyCase(words)])
    case .distribution: type("string")
    case .byLocation(let kind):
      anyOf([keywords(of: kind), map(keywords(of: kind)), pattern("[{].*[}]")])
    }
  }

  private static let duration = pattern(
    "([0-9]+([.][0-9]+)? *(\(SimDuration.units.flatMap(\.names).joined(separator: "|"))) *)+")

  /// Returns the schema for a field whose value is one of `words`. An editor's YAML parser may read
  /// `1.3` as a number or `off` as false, so the schema accepts those values too.
  private static func choice(_ words: [String]) -> Keywords {
    let parsed = words.compactMap { word -> JSONValue? in
      if case .flag(let flag)? = try? SettingKind.flag.parse(word) { return .bool(flag) }
      return Double(word).map { .number($0) }
    }
    return [("enum", .array(words.map(JSONValue.string) + parsed))]
  }

  private static func anyCase(_ words: [String]) -> Keywords {
    let alternatives = words.map { word in
      word.map { $0.isLetter ? "[\($0)\($0.uppercased())]" : $0 == "." ? "[.]" : "\($0)" }.joined()
    }
    return pattern(alternatives.joined(separator: "|"))
  }

  private static func type(_ name: String) -> Keywords { [("type", .string(name))] }

  private static func pattern(_ text: String) -> Keywords {
    type("string") + [("pattern", .string("^(\(text))$"))]
  }

  private static func map(_ value: Keywords) -> Keywords {
    type("object") + [("additionalProperties", .object(value))]
  }

  private static func anyOf(_ options: [Keywords]) -> Keywords {
    options.count == 1 ? options[0] : [("anyOf", .array(options.map { .object($0) }))]
  }

  private static func strings(_ texts: [String]) -> JSONValue {
    .array(texts.map(JSONValue.string))
  }
}
