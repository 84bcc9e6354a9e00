import ClusterSim
import Synchronization

/// The fields that a mapping in a file may have. `YAMLNode.fields` accepts exactly these, and
/// `ScenarioSchema` describes them to editors. The fields are listed on first use, because a file
/// needs few of the nested tables, and listing them all would delay the first frame.
package final class FieldTable: Sendable {
  /// What error messages call this kind of YAML mapping, such as `a step`.
  let what: String
  /// Returns a suggested replacement for an unknown field name, or nil if there is none.
  let advice: @Sendable (String) -> String?
  private let makeFields: @Sendable () -> [Field]
  private let known = Mutex<Contents?>(nil)

  private struct Contents {
    let fields: [Field]
    let required: [String]
    let indexByName: [String: Int]

    init(_ fields: [Field]) {
      self.fields = fields
      required = fields.filter(\.isRequired).map(\.name)
      indexByName = fields.indices.reduce(into: [:]) { $0[fields[$1].name] = $1 }
    }
  }

  package init(
    _ what: String, _ fields: @autoclosure @escaping @Sendable () -> [Field],
    advice: @escaping @Sendable (String) -> String? = { _ in nil }
  ) {
    self.what = what
    self.advice = advice
    makeFields = fields
  }

  private var contents: Contents {
    known.withLock { known in
      let contents = known ?? Contents(makeFields())
      known = contents
      return contents
    }
  }

  var fields: [Field] { contents.fields }

  /// The names of the fields that must be given.
  var required: [String] { contents.required }

  subscript(name: String) -> Field? {
    let contents = contents
    return contents.indexByName[name].map { contents.fields[$0] }
  }
}

package struct Field: Sendable {
  let name: String
  let type: FieldType
  /// A phrase that explains the field. It appears in editors and in the error for a missing field.
  let help: String
  let isRequired: Bool

  package init(_ name: String, _ type: FieldType, _ help: String, isRequired: Bool = false) {
    self.name = name
    self.type = type
    self.help = help
    self.isRequired = isRequired
  }
}

/// The type of a field's value.
package indirect enum FieldType: Sendable {
  /// Any YAML scalar.
  case text
  case nothing
  case flag
  case duration
  case integer(ClosedRange<Int>)
  /// A random seed, which is a whole number from 0 to 2^64 - 1.
  case seed
  case number(ClosedRange<Double>)
  case choice([String])
  case setting(SettingKind)
  case list(FieldType)
  /// A mapping whose keys the user chooses.
  case map(FieldType)
  case record(FieldTable)
  case anyOf([FieldType])
}
