import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import ScenarioFiles

/// `clustertop risks --orders`, which tries every order of a scenario's requests by hand.
struct OrdersCommand {
  let scenario: Scenario
  let arguments: Arguments

  func run() throws(Failure) -> Int32 {
    for option in [Option.failure, .sequences, .failureTime, .failureDuration]
    where arguments.has(option) {
      throw Failure("--orders tries no failures, so it can't be combined with --\(option.name)")
    }
    StopSignal.watch()
    let played = try playedRun()
    var search: OrderSearch
    do { search = try OrderSearch(OrderPlan(played)) } catch {
      throw scenario.failure(error.message)
    }
    try ProgressBar.repeating("orders of \(scenario.name)") {
      search.advance(effort: 1000) ? search.progress : nil
    }
    let lines = arguments.wantsJSON ? [json(search).text] : text(search)
    try Descriptor.print(lines.map { $0 + "\n" }.joined())
    return ExitCode.success
  }

  /// The scenario's own run, which decides each request's coordinator.
  private func playedRun() throws(Failure) -> Simulation {
    let configuration = scenario.configuration
    var simulation = try scenario.newSimulation()
    let end = (configuration.actions.last?.at ?? .zero) + configuration.settings.client.timeout
    for moment in [.zero] + configuration.actions.map(\.at) + [end] {
      try simulation.runUnlessStopped(until: moment)
      if let reason = OrderPlan.refusal(of: simulation.settings) { throw scenario.failure(reason) }
    }
    let requests = configuration.actions.filter { $0.action.requestedKey != nil }.map(\.action.text)
    if let refused = simulation.refusedActions.first(where: { requests.contains($0.action) }) {
      throw scenario.failure("\(refused.action) at \(refused.at): \(refused.reason)")
    }
    return simulation
  }

  private func json(_ search: OrderSearch) -> JSONValue {
    let orders: JSONValue = .object([
      ("tried", .integer(search.tried)), ("violations", .integer(search.violations)),
      ("complete", .bool(search.isComplete)), ("states", .integer(search.states)),
      ("requests", .array(search.requests.map { .string($0.text) })),
      ("coverage", .string(search.heading)),
      ("caveats", .array(search.caveats.map(JSONValue.string))),
      ("scenario", scenarioText(search).map(JSONValue.string) ?? .null),
    ])
    return .object([
      ("scenario", .string(scenario.name)), ("seed", .unsigned(scenario.configuration.seed)),
      ("orders", orders),
    ])
  }

  private func text(_ search: OrderSearch) -> [String] {
    var lines = ["\(search.heading): \(search.summary)."] + search.caveats
    lines += [""] + search.requests.map { "  " + $0.text } + [""]
    lines += [
      "An order is a sequence of starts and deliveries, up to the last result. Replies arrive at once.",
      "A client waits for its result before it sends its next request.",
      "Messages that can change nothing are left out, and equal states share a run: "
        + "\(counted(search.states, "state")).",
    ]
    let changes = scenario.configuration.actions.map(\.action).filter { !$0.isOperation }
    if !changes.isEmpty {
      lines.append(
        "Every order has the settings and nodes that the run ends with, and none includes "
          + "\(changes.map(\.text).listed(first: 3)).")
    }
    guard let text = scenarioText(search) else { return lines }
    return lines + [
      "", "The shortest that fails. Save it as a file; `clustertop FILE` draws it.", "",
    ]
      + text.split(separator: "\n").map { "    \($0)" }
  }

  private func scenarioText(_ search: OrderSearch) -> String? {
    guard let example = search.example else { return nil }
    let text = try? RecordingText.text(
      example.configuration, Recording(), end: example.end,
      comment: "An order of messages that is not linearizable.")
    return text.map { $0 + "opens: {screen: messages, at: \(example.end - Instant.zero)}\n" }
  }
}
