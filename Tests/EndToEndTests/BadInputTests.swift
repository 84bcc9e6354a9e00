import Platform
import Testing

/// Bad input is rejected before anything happens, with exit code 2 and one line on standard error
/// that gives the position and what was expected.
struct BadInputTests {
  private struct Case {
    let arguments: String
    /// The names and contents of the files to create.
    var files: [(String, String)] = []
    /// Strings that the error message must contain.
    let expected: [String]
  }

  private static let cases = [
    Case(arguments: "nosuchthing", expected: ["nosuchthing"]),
    Case(arguments: "defualt", expected: ["defualt", "did you mean 'default'"]),
    Case(arguments: "bnech", expected: ["bnech", "did you mean 'bench'"]),
    Case(arguments: "--sed 7", expected: ["--sed", "did you mean '--seed'"]),
    Case(arguments: "--seed", expected: ["--seed", "needs a value"]),
    Case(arguments: "--seed 7x default", expected: ["--seed", "7x", "whole number"]),
    Case(arguments: "--speed 1000", expected: ["--speed", "1000", "0.1 to 100"]),
    Case(arguments: "--theme nrod", expected: ["nrod", "did you mean 'nord'"]),
    Case(arguments: "--color=pink", expected: ["--color", "pink", "auto, rgb, 256, 16, mono"]),
    Case(arguments: "run", expected: ["SCENARIO is missing", "clustertop run SCENARIO"]),
    Case(arguments: "run default partition", expected: ["unexpected 'partition'"]),
    Case(arguments: "run partitoin", expected: ["partitoin", "did you mean 'partition'"]),
    Case(arguments: "run default --for 60", expected: ["--for", "60", "such as 250ms"]),
    Case(arguments: "run default --for 0s", expected: ["--for", "0s", "from 1ms"]),
    Case(arguments: "run default --format xml", expected: ["--format", "xml", "text", "json"]),
    Case(
      arguments: "run default --set storage.rr=1",
      expected: ["storage.rr", "did you mean 'storage.r'"]),
    Case(arguments: "run default --set storage.r=17", expected: ["storage.r", "17", "1 to 16"]),
    Case(arguments: "run default --set storage.r", expected: ["storage.r", "PATH=VALUE"]),
    Case(arguments: "run default --for 1s --history /proc/x", expected: ["/proc/x"]),
    Case(arguments: "run default --for 1s --history .", expected: [".", "is a folder"]),
    Case(arguments: "run missing.yaml", expected: ["missing.yaml", "No such file"]),
    Case(
      arguments: "cache t.csv", files: [("t.csv", "time,op,key\n1,get,\n2,get,\n")],
      expected: ["t.csv", "column `key` is empty"]),
    Case(arguments: "run .", expected: ["."]),
    // This file can be opened, but reading from its start always fails.
    Case(arguments: "run /proc/self/mem", expected: ["/proc/self/mem: can't be read"]),
    Case(
      arguments: "run broken.yaml", files: [("broken.yaml", "name: [a\nseed: 3\n")],
      expected: ["broken.yaml:1:7:"]),
    Case(
      arguments: "run misspelt.yaml", files: [("misspelt.yaml", "name: a\nstorrage: {n: 3}\n")],
      expected: ["misspelt.yaml:2:1", "did you mean 'storage'"]),
    Case(
      arguments: "run range.yaml", files: [("range.yaml", "storage:\n  r: 99\n")],
      expected: ["range.yaml:2:6", "99", "1 to 16"]),
    Case(
      arguments: "run wild.yaml",
      files: [("wild.yaml", "host:\n  read_service: pareto 1ms 0.001\n")],
      expected: ["wild.yaml:2:17", "`0.001`", "alpha from 0.5 to 1000.0"]),
    Case(
      arguments: "run slow.yaml",
      files: [("slow.yaml", "host: {read_service: exponential 500m}\n")],
      expected: ["slow.yaml:1:22", "`500m` is out of range", "0s to 60s"]),
    Case(
      arguments: "run default --set 'network.local_jitter=exponential 1e300s'",
      expected: ["--set network.local_jitter", "`1e300s` is not a duration", "such as 250ms"]),
    Case(
      arguments: "run default --set 'cache.service=lognormal 1ms 700'",
      expected: ["`700`", "sigma from 0.0 to 5.0"]),
    Case(
      arguments: "predict --latency 'mix 50% 1ms else pareto 5ms 0'",
      expected: ["`0` is not a valid parameter", "alpha from 0.5 to 1000.0"]),
    Case(
      arguments: "--theme odd.yaml",
      files: [("odd.yaml", "system: base16\nname: odd\npalette:\n  base00: \"nothing\"\n")],
      expected: ["odd.yaml:4:"]),
    Case(arguments: "--theme gone.yaml", expected: ["gone.yaml", "No such file"]),
    Case(arguments: "lesson two-coast", expected: ["did you mean 'two-coasts'"]),
    Case(arguments: "verify-lessons nothing", expected: ["unknown lesson 'nothing'"]),
    Case(arguments: "bench hodl", expected: ["hodl", "did you mean 'hold'"]),
    Case(arguments: "bench hold --size 0", expected: ["--size", "1 to"]),
    Case(
      arguments: "database 'SELECT colour FROM post'",
      expected: ["database error: no such column: colour"]),
    Case(arguments: "database 'SELEC 1'", expected: ["near \"SELEC\": syntax error"]),
    Case(arguments: "default", expected: ["not a terminal"]),
    Case(arguments: "lesson", expected: ["not a terminal"]),
  ]

  @Test func badInput_everyCase_printsOneLineAndExits2() {
    for bad in Self.cases {
      let files = bad.files.map { "printf '%s' '\($0.1)' > \($0.0); " }.joined()
      let outcome = Program.shell("\(files)\"$CT\" \(bad.arguments)")
      let context = "clustertop \(bad.arguments): \(outcome.errors)"
      #expect(outcome.code == 2, "\(context)")
      #expect(outcome.output.isEmpty, "\(context)")
      #expect(outcome.errors.hasPrefix("clustertop: "), "\(context)")
      #expect(outcome.errors.filter { $0 == "\n" }.count == 1, "\(context)")
      for text in bad.expected { #expect(outcome.errors.contains(text), "\(context)") }
    }
  }

  @Test func badInput_controlCharacters_areSanitized() {
    let outcome = Program.shell(#""$CT" run "$(printf 'a\033[31mb\ac')""#)
    #expect(outcome.code == 2)
    #expect(!outcome.errors.contains("\u{1b}"))
    #expect(outcome.errors.contains("a\u{241b}[31mb\u{2407}c"))
  }

  @Test func unknownTerminalType_isRejected() {
    let outcome = Program.shell(#"env TERM=nosuchterm script -qec "$CT" /dev/null </dev/null"#)
    #expect(outcome.code == 2)
    #expect(outcome.output.contains("TERM=nosuchterm is not in the terminfo database"))
  }
}
