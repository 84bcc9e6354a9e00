import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import ScenarioFiles
import Sessions

extension Option {
  fileprivate static let pictureSize = Option(
    "size", value: "WxH", "screen size in columns and rows, such as 120x40")
  fileprivate static let pictureTime = Option(
    "at", value: "TIME", "simulated time at which to take the screenshot, such as 30s")
  fileprivate static let pictureKeys = Option(
    "keys", value: "KEYS", "keys to press; +N waits N seconds, as in \"+15 P Enter +15\"")
  fileprivate static let pictureFrames = Option(
    "every", value: "TIME", "create an animation with this interval between frames, such as 500ms")
  fileprivate static let pictureForm = Option(
    "format", choices: ["svg", "text"], "output format")
}

extension Command {
  static let picture = Command(
    "picture", operands: "[SCENARIO]", count: 0...1,
    "Prints a screenshot of the dashboard; no terminal is needed",
    options: [
      .pictureSize, .pictureTime, .pictureKeys, .pictureFrames, .theme, .pictureForm, .seed, .set,
    ],
    notes: """
      The screenshot is written to stdout. SCENARIO can also be a lesson, and --every makes an \
      animation:
        clustertop picture --keys "+15 P Enter +15" > split.svg
        clustertop picture reload --keys "Enter B +25" > lesson.svg
        clustertop picture --every 500ms --keys "+4 P Enter +8 U +6" > split.svg
      If --keys has no +N wait, the keys are pressed halfway between the start and the --at time.
      """,
    run: { arguments throws(Failure) in try takePicture(arguments) })

  private static func takePicture(_ arguments: Arguments) throws(Failure) -> Int32 {
    let start = try DashboardStart(.init(operandOf: arguments), arguments)
    let title = "clustertop: \(start.lesson ?? start.scenario.name)"
    let size = try size(arguments.text(.pictureSize) ?? "120x40")
    let at = try arguments.duration(.pictureTime, in: .zero...Scenario.maxDuration)
    let steps = try steps(arguments.text(.pictureKeys) ?? "", at: at ?? .seconds(30))
    let theme = try ThemeStore.find(arguments.text(.theme) ?? ThemeStore.bundledNames[0])
    var session = HeadlessDashboard(start, theme: theme, size: size)
    if arguments.text(.pictureForm) == "text" { session.dropColor() }
    let frame = try arguments.duration(
      .pictureFrames, in: .milliseconds(50)...SimDuration.seconds(60))
    if let frame {
      guard arguments.text(.pictureForm) != "text" else {
        throw Failure("--every needs --format svg: text can't be animated")
      }
      try Descriptor.print(
        try renderAnimation(
          &session, steps, each: frame, theme.theme, title))
      return ExitCode.success
    }
    for step in steps {
      switch step {
      case .press(let key): session.pressAndWait(key)
      case .wait(let span): session.advance(span)
      }
    }
    if let at { session.advance(at - (session.now - .zero)) }
    session.settle()
    let shown = session.draw()
    let text =
      arguments.text(.pictureForm) == "text"
      ? shown.withoutColor.text
      : SVGPicture(shown, theme.theme).text(title: title)
    try Descriptor.print(text)
    return ExitCode.success
  }

  private static let maxFrames = 500

  private static func renderAnimation(
    _ session: inout HeadlessDashboard, _ steps: [Step], each frame: SimDuration, _ theme: Theme,
    _ title: String
  ) throws(Failure) -> String {
    var animation = SVGAnimation(theme)
    var count = 0
    for step in steps {
      var remaining = SimDuration.zero
      switch step {
      case .press(let key): session.pressAndWait(key)
      case .wait(let span): remaining = span
      }
      while remaining > .zero {
        session.advance(min(remaining, frame))
        remaining = remaining - frame
        session.settle()
        animation.add(session.draw())
        count += 1
        guard count <= maxFrames else {
          throw Failure("--every: more than \(maxFrames) frames; use a longer interval")
        }
      }
    }
    return animation.text(title: title, length: frame.seconds)
  }

  private enum Step {
    case press(Key)
    case wait(SimDuration)
  }

  private static func size(_ text: String) throws(Failure) -> Size {
    let parts = text.split(separator: "x").map { Int($0) }
    guard parts.count == 2, let width = parts[0], let height = parts[1],
      (1...500).contains(width), (1...200).contains(height)
    else {
      throw Failure("--size: invalid size '\(text)'; expected WxH up to 500x200, such as 120x40")
    }
    return Size(width: width, height: height)
  }

  /// Parses `--keys` into the key presses and waits that come before the picture is taken.
  private static func steps(_ text: String, at end: SimDuration) throws(Failure) -> [Step] {
    let words = text.split(separator: " ").map(String.init)
    var steps: [Step] = []
    for word in words {
      if word.count > 1, word.hasPrefix("+") {
        guard let seconds = Double(word.dropFirst()), (0...86_400).contains(seconds) else {
          throw Failure("--keys: invalid wait '\(word)'; expected 0 to 86400 seconds, such as +15")
        }
        steps.append(.wait(.seconds(seconds)))
      } else {
        guard let key = Key(word) else {
          throw Failure(
            "--keys: unknown key '\(word)'; expected a name such as K, ^P, F1, Enter, Esc or Space")
        }
        steps.append(.press(key))
      }
    }
    let isTimed = steps.contains { if case .wait = $0 { true } else { false } }
    return isTimed
      ? steps : [.wait(.seconds(end.seconds / 2))] + steps + [.wait(.seconds(end.seconds / 2))]
  }
}
