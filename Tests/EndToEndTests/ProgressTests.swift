import Testing

struct ProgressTests {
  @Test(arguments: [
    (
      "risks postgresql --fail 'kill n1' --set workload.rate=20",
      ["risks of"]
    ), ("picture --format text --keys +2", ["picture: "]),
  ])
  func everyPartOfAWait_hasItsBar(_ command: String, _ labels: [String]) {
    let screen = TmuxScreen(120, 40, recording: true)
    screen.start("\(command) > /dev/null; echo ended with $?")
    screen.wait("ended with 0")
    screen.wait("the bars") { _ in labels.allSatisfy { screen.bytes.contains($0) } }
  }
}
