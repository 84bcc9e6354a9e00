import Platform
import Testing

/// Every command rejects a malicious file quickly and with little memory, in one line that gives
/// the position.
struct HostileFileTests {
  private struct Case {
    let name: String
    /// Shell commands that make the file `f`.
    let make: String
    /// What the scenario reader's message must contain.
    let expected: String
  }

  private static let cases = [
    Case(
      name: "100 MB", make: "head -c 100000000 /dev/zero | tr '\\0' 'a' > f", expected: "1024 KiB"),
    Case(
      name: "random bytes",
      make: "{ printf '\\377'; head -c 50000 '\(Program.path)' | tail -c 40000; } > f",
      expected: "f:1:1"),
    Case(
      name: "deep lists", make: "head -c 100000 /dev/zero | tr '\\0' '[' > f",
      expected: "nesting exceeds the limit of 32 levels"),
    Case(
      name: "deep blocks",
      make: "awk 'BEGIN { for (i = 0; i < 200; i++) { printf \"%*sa:\\n\", i, \"\" } }' > f",
      expected: "nesting exceeds the limit of 32 levels"),
    Case(
      name: "aliases",
      make: "printf 'a: &a [x, x]\\nb: &b [*a, *a]\\nc: &c [*b, *b]\\n' > f",
      expected: "f:1:4: anchors (`&name`) are not supported"),
    Case(
      name: "many values", make: "{ echo 'actions:'; yes -- '- 1' | head -n 100000; } > f",
      expected: "exceeds the limit of 20000 values"),
    Case(
      name: "long text", make: "{ printf 'name: '; head -c 9000 /dev/zero | tr '\\0' 'n'; } > f",
      expected: "f:1:7: a value exceeds the limit of 4096 bytes"),
    Case(
      name: "escape in a name",
      make: #"printf 'cluster: {nodes: [{name: "n\\e[31m", location: a}]}' > f"#,
      expected: "n\u{241b}[31m"),
    Case(name: "raw escape", make: #"printf 'name: a\033[2Jb\n' > f"#, expected: "f:1:8"),
    Case(name: "unknown key", make: "printf 'storrage: {n: 3}\\n' > f", expected: "f:1:1"),
    Case(name: "wrong unit", make: "printf 'storage: {timeout: 3h}\\n' > f", expected: "f:1:20"),
    Case(name: "too far", make: "printf 'for: 99999999999s\\n' > f", expected: "f:1:6"),
    Case(name: "two documents", make: "printf 'name: a\\n---\\nname: b\\n' > f", expected: "f:"),
    Case(name: "nothing", make: ": > f", expected: "is empty"),
    Case(name: "no end", make: "ln -s /dev/zero f", expected: "f"),
  ]

  /// The shell limits each run to 2s of CPU time and 400 MB of address space.
  @Test func hostileFile_asScenario_isRejectedWithinLimits() {
    for bad in Self.cases {
      let outcome = Program.shell(
        "\(bad.make); ulimit -t 2 -v 400000; exec \"$CT\" run ./f --for 1s")
      let context = "\(bad.name): exit \(outcome.code): \(outcome.errors)"
      #expect(outcome.code == 2, "\(context)")
      #expect(outcome.output.isEmpty, "\(context)")
      #expect(outcome.errors.hasPrefix("clustertop: ./f"), "\(context)")
      #expect(outcome.errors.filter { $0 == "\n" }.count == 1, "\(context)")
      #expect(!outcome.errors.contains("\u{1b}"), "\(context)")
      #expect(outcome.errors.contains(bad.expected), "\(context)")
    }
  }

  /// Commands that read other formats must not trap or hang on the same files.
  @Test func hostileFile_inOtherCommands_isRejected() {
    for bad in Self.cases where bad.name != "no end" {
      for command in ["check ./f", "merge ./f", "replay ./f --headless", "--theme ./f"] {
        let outcome = Program.shell("\(bad.make); ulimit -t 5 -v 400000; exec \"$CT\" \(command)")
        let context = "\(command), \(bad.name): exit \(outcome.code): \(outcome.errors.prefix(300))"
        #expect(outcome.code == 2, "\(context)")
        #expect(outcome.errors.filter { $0 == "\n" }.count == 1, "\(context)")
        #expect(!outcome.errors.contains("\u{1b}"), "\(context)")
      }
    }
  }
}
