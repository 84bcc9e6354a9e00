import ClusterSim
import Formatting
import Products
import ScenarioFiles

/// Loads the scenario that the arguments name and applies their overrides.
public enum ScenarioLoader {
  /// Loads the scenario `name`, which is a file, a built-in scenario, a product, or `-` for
  /// standard input. Then applies `--seed` and the settings given in the `changes` option. If `notes` is set,
  /// prints a note on standard error about settings that have no effect. Throws `Failure`.
  public static func load(
    _ name: String, _ arguments: Arguments, changes: Option = .set, notes: Bool = true
  ) throws(Failure) -> Scenario {
    do throws(ScenarioError) {
      let file = name == "-" ? "/dev/stdin" : name
      var scenario = try NamedCluster.find(file).applying(
        overrides: arguments.all(changes), option: "--\(changes.name)")
      if let seed = try? arguments.seed() {
        scenario = scenario.withRecordingAsPlan
        scenario.configuration.seed = seed
      }
      if notes {
        Self.notes(on: scenario, named: name, changes: arguments.all(changes)).forEach(
          Descriptor.note)
      }
      return scenario
    } catch {
      throw error.kind == .unknownName ? Failure(error.message) : Failure(error)
    }
  }

  /// What the reader skipped, and a note on each `PATH=VALUE` override that is ignored or has a
  /// surprising effect. If the user wrote the scenario, the settings in its file get the same notes.
  /// Those that its actions set always do.
  public static func notes(on scenario: Scenario, named name: String, changes: [String]) -> [String]
  {
    let isUserDefined =
      !Catalog.allNames.contains(name) && !NamedCluster.engines.contains { $0.rawValue == name }
    let product = scenario.product.flatMap(Product.find)
    let settings = scenario.configuration.settings
    var messages = scenario.notes
    let paths = changes.map { String($0.prefix { $0 != "=" }) }
    for (path, change) in zip(paths, changes) {
      let setting = SettingCatalog.find(path, for: String(change.dropFirst(path.count + 1)))
      guard let ignored = setting?.ignored(in: settings) else { continue }
      messages.append("\(path) has no effect here: \(ignored)")
    }
    let planned = scenario.configuration.actions.compactMap { planned -> String? in
      if case .set(let path, _) = planned.action { path } else { nil }
    }
    for (setting, reason) in scenario.ignoredSettings {
      let given = paths.first { SettingCatalog.find($0)?.path == setting.path }
      let isOwn = isUserDefined && product?.value(of: setting.path) != setting.text(in: settings)
      guard isOwn || given != nil || planned.contains(setting.path) else { continue }
      messages.append("\(given ?? setting.path) has no effect here: \(reason)")
    }
    for warning in scenario.configuration.warnings
    where isUserDefined || paths.contains(where: warning.paths.contains) {
      messages.append(warning.text)
    }
    return messages.uniqued
  }

  /// The operands without their folders and extensions, if that still tells them apart.
  public static func shortNames(_ operands: [String]) -> [String] {
    let short = operands.map { $0.replacing(/^.*\/|\.ya?ml$/, with: "") }
    return short.uniqued.count == short.count ? short : operands
  }

  /// Warns on standard error about actions that are scheduled after the end of the run. There is no
  /// warning if the actions are late only because the user shortened the run with `--for`.
  public static func warnOfLateActions(_ scenario: Scenario, for length: SimDuration?) {
    guard scenario.lateActionsWarning(for: nil) != nil,
      let warning = scenario.lateActionsWarning(for: length)
    else { return }
    Descriptor.printError("clustertop: warning: \(warning)\n")
  }
}
