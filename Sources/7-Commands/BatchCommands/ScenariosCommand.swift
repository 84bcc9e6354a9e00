import CommandSupport
import FileFormats
import Formatting
import Products
import ScenarioFiles

extension Command {
  public static let scenarios = Command(
    "scenarios", "Lists the built-in scenarios and databases, and describes them",
    options: [.textOrJSON],
    run: { arguments throws(Failure) in
      var scenarios: [Scenario] = []
      do throws(ScenarioError) {
        for name in Catalog.allNames {
          if let scenario = try Catalog.builtIn(name) { scenarios.append(scenario) }
        }
        for name in NamedCluster.names {
          if let scenario = try NamedCluster.generated(name) { scenarios.append(scenario) }
        }
      } catch { throw Failure(error.description) }
      try Descriptor.print(arguments.wantsJSON ? json(scenarios) : text(scenarios))
      return ExitCode.success
    })

  private static func text(_ scenarios: [Scenario]) -> String {
    scenarios.map { scenario in
      scenario.name + (scenario.source.map { "  (\($0.text))" } ?? "") + "\n"
        + scenario.about.wrapped(width: 76).map { "    \($0)\n" }.joined()
    }.joined()
  }

  private static func json(_ scenarios: [Scenario]) -> String {
    let items = scenarios.map { scenario -> JSONValue in
      .object([
        ("name", .string(scenario.name)), ("about", .string(scenario.about)),
        ("source", scenario.source.map { .string($0.text) } ?? .null),
        ("seconds", .number(scenario.duration.seconds)),
        ("objectives", .array(scenario.objectives.map { .string($0.text) })),
      ])
    }
    return JSONValue.object([("scenarios", .array(items))]).text + "\n"
  }
}
