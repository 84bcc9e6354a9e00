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
      .noMotion,
    ],
    notes: """
      The screenshot is written to stdout. SCENARIO can also be a lesson, and --every makes an \
      animation:
        clustertop picture --keys "+15 P Enter +15" > split.svg
        clustertop picture reload --keys "Enter B +25" > lesson.svg
        clustertop picture --every 500ms --keys "+4 P Enter +8 U +6" > split.svg
      If --keys has no +N wait, the keys are pressed halfway between the start and the --at time. \
      Otherwise an animation begins at --at. Quoted text is typed, as in --keys "+5 ':kill n3' Enter".
      """,
    run: { arguments throws(Failure) in
      var picture = try Picture(.init(operandOf: arguments), arguments)
      try Descriptor.print(try picture.render())
      return ExitCode.success
    })
}

/// The dashboard that the options of `picture` describe, and the keys to play on it.
struct Picture {
  private(set) var dashboard: HeadlessDashboard
  private let title: String
  private let theme: Theme
  private let steps: [KeyScript.Step]
  private let time: SimDuration?
  private let firstFrame: SimDuration
  private let frameInterval: SimDuration?
  private let isText: Bool

  private static let maxFrames = 500

  init(_ request: DashboardStart.Request, _ arguments: Arguments) throws(Failure) {
    let start = try DashboardStart(request, arguments)
    title = "clustertop: \(start.lesson ?? start.scenario.name)"
    let size = try Self.size(arguments.text(.pictureSize) ?? "120x40")
    time = try arguments.duration(.pictureTime, in: .zero...Scenario.maxDuration)
    let keys = try KeyScript(arguments.text(.pictureKeys) ?? "").steps
    steps = Self.timed(keys, until: time ?? .seconds(30))
    firstFrame = steps.count == keys.count ? time ?? .zero : .zero
    let entry = try ThemeStore.find(arguments.text(.theme) ?? ThemeStore.bundledNames[0])
    theme = entry.theme
    frameInterval = try arguments.duration(
      .pictureFrames, in: .milliseconds(50)...SimDuration.seconds(60))
    isText = arguments.text(.pictureForm) == "text"
    if isText, frameInterval != nil {
      throw Failure("--every needs --format svg: text can't be animated")
    }
    dashboard = HeadlessDashboard(start, theme: entry, size: size)
    if isText { dashboard.dropColor() }
  }

  /// Plays the keys, and returns the screen as text, as an SVG or as an animation.
  mutating func render() throws(Failure) -> String {
    var (bar, batches) = (ProgressBar("picture"), 0)
    dashboard.didWork = {
      batches += 1
      bar.show(batches, of: "batches of events")
    }
    defer { bar.clear() }
    if let frameInterval { return try animation(each: frameInterval) }
    let screen = lastScreen()
    return isText ? screen.text : SVGPicture(screen, theme).text(title: title)
  }

  /// Plays the keys, finishes all measurements, and returns the screen.
  mutating func lastScreen() -> CellGrid {
    for step in steps {
      switch step {
      case .press(let key): dashboard.pressAndWait(key)
      case .wait(let span): dashboard.advance(span)
      }
    }
    if let time { dashboard.advance(time - (dashboard.now - .zero)) }
    dashboard.settle()
    return isText ? dashboard.draw().withoutColor : dashboard.draw()
  }

  private mutating func animation(each frame: SimDuration) throws(Failure) -> String {
    var animation = SVGAnimation(theme)
    var count = 0
    for step in steps {
      if case .press(let key) = step { dashboard.pressAndWait(key) }
      guard case .wait(var remaining) = step else { continue }
      while remaining > .zero {
        dashboard.advance(min(remaining, frame))
        remaining = remaining - frame
        dashboard.settle()
        guard dashboard.now >= .zero + firstFrame else { continue }
        animation.add(dashboard.draw())
        count += 1
        guard count <= Self.maxFrames else {
          throw Failure("--every: more than \(Self.maxFrames) frames; use a longer interval")
        }
      }
    }
    return animation.text(title: title, length: frame.seconds)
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

  /// Puts the keys halfway to `end`, unless they have waits of their own.
  private static func timed(_ steps: [KeyScript.Step], until end: SimDuration) -> [KeyScript.Step] {
    let isTimed = steps.contains { if case .wait = $0 { true } else { false } }
    let half = [KeyScript.Step.wait(.seconds(end.seconds / 2))]
    return isTimed ? steps : half + steps + half
  }
}
