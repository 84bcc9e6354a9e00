import ClusterSim
import Formatting
import Lessons
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// One table of outcomes feeds every share of requests on the screen.
@Suite struct OutcomeTableTests {
  /// The requests that began in the diagnosed window, each classed from its own trace.
  private struct History {
    private var requests: [(noun: String, location: Int, word: String)] = []

    init(_ simulation: Simulation) {
      let window = Diagnosis.window(simulation)
      let traces = simulation.traces
      for number in 1...traces.count {
        guard let trace = traces.trace(number),
          window.contains(Diagnosis.slice(at: Instant(nanoseconds: trace.invoked)))
        else { continue }
        let word =
          switch trace.outcome {
          case .pending: trace.isStalled ? "no answer" : "in flight"
          case .ok: trace.latency! >= .seconds(1) ? "no answer" : trace.isStale ? "stale" : "fresh"
          default: trace.latency! > .seconds(1) ? "no answer" : "failed"
          }
        guard word != "in flight" else { continue }
        requests.append((trace.isRead ? "reads" : "writes", Int(trace.location), word))
      }
    }

    /// The share of `noun` that a label on the screen stands for.
    func percent(_ label: Substring, of noun: Substring, in location: Int? = nil) -> String {
      let word = label.hasPrefix("fail") ? "failed" : String(label)
      let all = requests.filter {
        (noun == "requests" || $0.noun == noun) && (location ?? $0.location) == $0.location
      }
      return NumberFormat.percent(Double(all.count { $0.word == word }) / Double(all.count))
    }
  }

  /// Each share on the screen, with its label and the requests that it is a share of.
  private static func shares(in text: String) -> [(Substring, label: Substring, noun: Substring)] {
    let lines = text.split(separator: "\n")
    var found: [(Substring, label: Substring, noun: Substring)] = []
    // Beside the map, the panel is a frame with two rows for the headline and one for the figures.
    let headline: [Substring] =
      lines[1].hasPrefix("╭")
      ? lines[2...4].map { $0.dropFirst().prefix { $0 != "│" } }
      : lines[1...3].filter { !$0.contains(#/^ \S (failed|stale|no answer) /#) }
    for match in headline.joined().split(separator: " ").joined(separator: " ").matches(
      of:
        /([\d.]+%)(?: of (\w+))?(?: and ([\d.]+%) of (\w+))? (?:are |get )?(fail|no answer|stale)/
    ) {
      found.append((match.1, match.5, match.2 ?? (match.5 == "stale" ? "reads" : "requests")))
      if let share = match.3 { found.append((share, match.5, match.4!)) }
    }
    for line in lines[2...7] {
      guard let label = line.prefixMatch(of: #/ \S (failed|stale|no answer) /#)?.1 else {
        continue
      }
      for match in line.prefix(32).matches(of: /([\d.]+%)(?: of)?(?: (reads|writes|requests))?/) {
        found.append((match.1, label, match.2 ?? (label == "stale" ? "reads" : "requests")))
      }
    }
    for line in lines where line.hasPrefix(" now ") {
      for match in line.matches(of: /(?:(reads|writes) )?([\d.]+%)(?: of (\w+))?/) {
        let verb = line[match.range.upperBound...].firstMatch(of: /fail|no answer|stale/)!.0
        found.append((match.2, verb, verb == "stale" ? "reads" : match.1 ?? match.3 ?? "requests"))
      }
    }
    return found
  }

  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 4, thorough: 16))
  func everyShare_isACountOfTheRunsRequests(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 107)
    let changes = [
      "storage.engine=\(random.pick(Settings.Engine.allCases).rawValue)", "workload.rate=120",
      "workload.read_share=\(random.pick([50, 90]))%", "workload.keys=40",
      "cache.enabled=\(random.chance(1, 2))", "client.timeout=\(random.pick([1, 5]))s",
      "storage.timeout=\(random.pick(["200ms", "4s"]))", "observe.traces=4096",
    ]
    let (width, height) = random.pick([(80, 24), (120, 40)])
    var live = try LiveDashboard("default", changes, width: width, height: height)
    var actions = ["K", "Down K", "Y", "Down Down L", "P Enter", "P Enter a"]
    live.play("+2")
    for _ in 0..<2 + random.below(2) {
      live.play(actions.remove(at: random.below(actions.count)) + " +\(3 + random.below(3))")
      live.settle()
      let (history, text) = (History(live.simulation), live.text)
      let shares = Self.shares(in: text)
      #expect(!shares.isEmpty || text.contains("Measuring"), "\(text)")
      for (share, label, noun) in shares {
        #expect(share == history.percent(label, of: noun), "\(label) \(noun)\n\(text)")
      }
      let heading =
        /(east|west) clients (\d+)%(?: of (\w+))? (?:get )?(fail|no answer|stale)/
      for match in text.matches(of: heading) {
        let noun = match.4 == "stale" ? "reads" : match.3 ?? "requests"
        let share = history.percent(match.4, of: noun, in: match.1 == "east" ? 0 : 1)
        #expect(abs(Double(match.2)! - Double(share.dropLast())!) < 1, "\(share)\n\(text)")
      }
      for (location, frame) in text.split(separator: "\n")[2].split(separator: "clients: ")
        .dropFirst().enumerated()
      {
        for match in frame.matches(of: /(\d+)%(?: of (\w+))? (?:get )?(fail|no answer|stale)/) {
          let noun = match.3 == "stale" ? "reads" : match.2 ?? "requests"
          let share = history.percent(match.3, of: noun, in: location)
          #expect(abs(Double(match.1)! - Double(share.dropLast())!) < 1, "\(share)\n\(text)")
        }
      }
      let figures = text[
        try #require(text.firstRange(of: #/■ failed +[\d-]|% (fail|no answer|stale)(?= {3})/#))
          .lowerBound...]
      let lost = try #require(
        figures.firstMatch(of: /([\d,]+)(\+?)(?: writes?)? (?:lost|overwritten)( so far)?/))
      let loss = live.simulation.loss
      let isLost = loss.harmful > 0 || loss.concurrent == 0
      #expect(lost.0.contains("lost") == isLost, "\(text)")
      #expect(lost.1 == NumberFormat.count(isLost ? loss.harmful : loss.concurrent), "\(text)")
      #expect((lost.2.isEmpty && lost.3 == nil) == live.simulation.areLostWritesSettled, "\(text)")
    }
  }

  /// The share of requests that a step has the learner predict, if it does.
  private static func predictedShare(_ step: Lesson.Step) -> (name: String, location: String?)? {
    guard case .number(.measured(let name, .part(let location, _)), _, _)? = step.predict?.kind,
      ["availability", "stale_share"].contains(name), step.growth == nil
    else { return nil }
    return (name, location)
  }

  private static let predictingLessons = Catalog.lessonNames.filter {
    (try? Catalog.builtIn($0))?.lesson?.steps.contains { predictedShare($0) != nil } == true
  }

  @Test(arguments: predictingLessons)
  func gradedShare_isTheOneInThePicture(lesson id: String) throws {
    var live = try LiveDashboard()
    live.session.startLesson(id)
    let steps = try #require(live.session.activeLesson).runner.lesson.steps
    for step in steps[...steps.lastIndex { Self.predictedShare($0) != nil }!] {
      live.command("skip")
      let runner = try #require(live.session.activeLesson).runner
      try #require(runner.stage == .concluding, "\(live.text)")
      if let (name, location) = Self.predictedShare(step) {
        let table = Scene(live.simulation, live.state, lesson: runner).diagnosis
        let index = location.flatMap(live.simulation.locationNames.firstIndex)
        let shown = index.map { table.byLocation[$0] } ?? table.outcomes
        let share = name == "stale_share" ? shown.staleShare : shown.share(\.succeeded)
        #expect(NumberFormat.percent(share) == runner.results.last?.score?.measured, "\(live.text)")
      }
      live.play("Enter")
    }
  }
}
