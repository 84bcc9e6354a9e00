import CommandSupport
import ScenarioFiles

extension Command {
  public static let schema = Command(
    "schema", "Prints a JSON Schema for scenario and lesson files",
    options: [],
    notes: """
      With the schema, an editor completes and explains fields, and marks mistakes as you type.
      Save it with `clustertop schema > clustertop.schema.json`. Then, if your editor uses the YAML \
      language server, begin each file with this line:
        # yaml-language-server: $schema=clustertop.schema.json
      """,
    run: { _ throws(Failure) in
      try Descriptor.print(ScenarioSchema.json.text + "\n")
      return ExitCode.success
    })
}
