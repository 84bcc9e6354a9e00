import Testing

/// Checks `clustertop schema` with an independent validator, Debian's python3-jsonschema.
struct SchemaTests {
  /// Runs `setup`, and then prints the name of each of `files` that the schema rejects.
  private func rejected(_ files: String, setup: String) -> Program.Outcome {
    Program.shell(
      """
      set -e
      "$CT" schema > schema.json
      \(setup)
      /usr/bin/python3 - \(files) <<'END'
      from jsonschema import Draft7Validator, exceptions; import json, sys, yaml
      schema = json.load(open("schema.json"))
      Draft7Validator.check_schema(schema)
      validator = Draft7Validator(schema)
      for path in sys.argv[1:]:
          error = exceptions.best_match(validator.iter_errors(yaml.safe_load(open(path))))
          if error:
              print(path)
              print(path, list(error.absolute_path), error.message[:200], file=sys.stderr)
      print(len(sys.argv) - 1)
      END
      """)
  }

  @Test func schema_acceptsEveryBuiltInAndGeneratedFile() {
    let outcome = rejected(
      "*.yaml $(find '\(Program.package)/Sources/Library' -name '*.yaml' ! -path '*/Products/*')",
      setup: """
        "$CT" lessons --new mine > /dev/null
        "$CT" new --kind cassandra --nodes a=3,b=3 > new.yaml
        printf 'kill n1\\nrun 1s\\nheal\\n' | "$CT" --plain --record session.yaml > /dev/null
        """)
    #expect(Int(outcome.output.dropLast()) ?? 0 > 100, "\(outcome)")
  }

  /// The reader and the schema must agree on both lists.
  @Test func schema_agreesWithTheReader() {
    let valid = [
      "{for: 1m30s, nodes: 5, replication_factor: 5, storage: {r: QUORUM}}",
      "{cache: {enabled: True}, path: {proxy.tls: 1.3, web: {servers: 2}}}",
      "actions: [{at: 1s, kill: [n1, n2]}, {at: 2s, heal: }, {at: 3s, partition: [n1]}]",
    ]
    let invalid = [
      "kind: cassandra", "storage: {n: 17}", "storage: {engine: paxos}", "for: 90",
      "workload: {read_share: 2}", "actions: [{kill: n1}]", "actions: [{at: 1s, revive: n1}]",
      "cluster: {nodes: [{location: a}]}", "lesson: {title: t, topic: t, steps: [{say: s}]}",
    ]
    let texts = valid + invalid
    let outcome = rejected(
      texts.indices.map(String.init).joined(separator: " "),
      setup: texts.enumerated().map { index, text in
        "echo '\(text)' > \(index); \"$CT\" run ./\(index) --for 1ms &> /dev/null || echo \(index)"
      }.joined(separator: "\n"))
    let numbers = texts.indices.suffix(invalid.count).map { "\($0)\n" }.joined()
    #expect(outcome.output == numbers + numbers + "\(texts.count)\n", "\(outcome.errors)")
  }
}
