import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles
import Studies

/// Describes the dashboard in plain sentences instead of panels, for screen readers and pipes
/// (`--plain`).
public enum PlainText {
  /// Describes the state of the cluster in a few lines. The first line summarizes the outcomes of
  /// client requests.
  public static func status(_ scene: Scene) -> [String] {
    let simulation = scene.simulation
    let recent = simulation.metrics.recentTotal
    let time =
      scene.state.isPaused ? "Paused" : "Running at \(AppReducer.short(scene.state.speed))x speed"
    var lines = [
      Headline(scene).phrase().text,
      "\(time), time \(NumberFormat.clock(scene.now)), seed \(simulation.configuration.seed). "
        + "\(scene.up) of \(scene.present) nodes up.",
      recent.operations.latest.isNaN
        ? "Nothing measured yet."
        : service(scene).capitalizedFirst,
    ]
    for (index, name) in simulation.locationNames.enumerated() {
      lines.append(
        "\(name): \(shares(scene.diagnosis.byLocation[index]))"
          + "\(NumberFormat.wholePercent(scene.usable[index])) percent of keys available.")
    }
    lines.append(sentence(QuorumPanel.summary(scene).text).capitalizedFirst)
    return lines + Why(scene).lines().map { "Why: " + $0.text }
      + (WriteBars(scene).map { $0.sentences + $0.price.prefix(1).map(\.text) } ?? whatIfs(scene))
  }

  /// One sentence for each what-if run that panel 6 would show.
  private static func whatIfs(_ scene: Scene) -> [String] {
    guard !scene.isInLesson, let whatIfs = scene.explanation.comparison else { return [] }
    let text = RunText(whatIfs, scene)
    return ([whatIfs.oppositeTradeoff].compactMap { $0 } + whatIfs.quoted).map { run in
      let isOpposite = run.variant == .oppositeTradeoff
      let name = isOpposite ? "with " + text.settings(of: run) : text.name(of: run).text
      return "\(name.capitalizedFirst): \(text.figures(of: run)[0].text)."
    }
  }

  /// Describes each storage node in one sentence.
  public static func nodes(_ scene: Scene) -> [String] {
    let observer =
      scene.settings.actsOnGossip
      ? scene.observer.map { scene.nodes[$0].name } ?? "nobody" : "the cluster"
    return scene.nodes.indices.map { index in
      let node = scene.nodes[index]
      let belief = scene.belief(index)?.name ?? "unknown"
      let truth = Words.truth(node, .ascii).word
      return "\(node.name) in \(scene.simulation.locationNames[node.location]): \(belief) to "
        + "\(observer), really \(truth), owns \(NumberFormat.percentDigits(node.ringShare)) percent, "
        + "\(NumberFormat.compact(node.hintsHeld)) hints stored, \(node.queue) requests queued."
    }
  }

  /// Describes each logged event in one sentence, oldest first, skipping the first `number` events.
  public static func events(_ log: EventLog, since number: Int) -> [String] {
    let fresh = min(max(0, log.total - number), log.count)
    return (0..<fresh).reversed().map { age in
      let entry = log.latest(age)
      let who = entry.kind == .you ? "You: " : ""
      return "\(NumberFormat.clock(entry.at)) \(who)\(entry.text)."
    }
  }

  /// Adds a period unless the text already ends with punctuation.
  public static func sentence(_ text: String) -> String {
    text.last.map { ".!?:".contains($0) } == true ? text : text + "."
  }

  /// The state of the cluster in one sentence, printed after every command.
  public static func brief(_ scene: Scene) -> String {
    let recent = scene.simulation.metrics.recentTotal
    let up = "\(NumberFormat.clock(scene.now)): \(scene.up) of \(scene.present) nodes up"
    guard recent.operations.latest.isFinite else { return up + ", nothing measured yet." }
    return up + ", " + service(scene)
  }

  /// The throughput, the outcomes, the latency, and any stalled requests and lost writes.
  private static func service(_ scene: Scene) -> String {
    let recent = scene.simulation.metrics.recentTotal
    let (stalled, lost) = (scene.diagnosis.stalledCount, scene.simulation.lostWrites.harmful)
    guard stalled > 0 || recent.availability.latest.isFinite else { return "no responses lately." }
    return "\(NumberFormat.compact(recent.operations.latest)) operations per second, "
      + shares(scene.diagnosis.outcomes)
      + (stalled > 0 ? "\(counted(stalled, "request")) waiting, " : "")
      + (lost > 0 ? "\(counted(lost, "write")) lost, " : "")
      + scene.simulation.workLostInTiers.map { "\($0.count) \($0.text), " }.joined()
      + "99th percentile \(scene.diagnosis.latency(0.99))."
  }

  /// The shares of requests that succeeded and of reads that were stale, each followed by a comma.
  private static func shares(_ outcomes: Outcomes) -> String {
    guard outcomes.total > 0 else { return "" }
    func percent(_ share: Double) -> String { NumberFormat.percent(share).dropLast() + " percent" }
    let kinds: [RequestKind?] = outcomes.worseKind == nil ? [nil] : RequestKind.allCases
    return kinds.map { kind in
      "\(percent((kind.map { outcomes[$0] } ?? outcomes).share(\.succeeded))) available"
        + (kind.map { " for \($0.plural)" } ?? "") + ", "
    }.joined() + (outcomes.staleShare.map { "\(percent($0)) of reads stale, " } ?? "")
  }

  /// Returns the text of the lesson's current step, including its question with numbered choices,
  /// or its goal.
  public static func lesson(_ lesson: LessonRunner) -> [String] {
    guard let step = lesson.step else {
      return lesson.lesson.sources.map { "Source: \($0)" }
        + ["The lesson is done. You can keep experimenting with this cluster."]
    }
    let say = lesson.text(step.say, in: lesson.start)
    var lines = ["Step \(lesson.stepIndex + 1) of \(lesson.lesson.steps.count). \(say)"]
    if lesson.stage == .asking, let prediction = step.predict {
      lines += lesson.twinRuns.map { TwinTable(evidenceOf: $0).sentences } ?? []
      lines.append("Predict first: " + lesson.text(prediction.ask, in: lesson.start))
      switch prediction.kind {
      case .choices(let choices):
        lines += choices.enumerated().map { "\($0 + 1): \($1.text)" }
        lines.append("Type the number of your choice, or type 'skip'.")
      case .number(let metric, _, _):
        let what = metric.unit == .share ? "a percentage" : "a number"
        lines.append("Type 'answer' followed by \(what), or type 'skip'.")
      }
    } else if lesson.stage == .asking, let estimate = step.estimate {
      lines += [estimate.ask, "Type 'answer' followed by \(estimate.example), or type 'skip'."]
    } else if lesson.stage == .asking, case .scope(let questions) = step.kind {
      let asked = lesson.askedQuestions[lesson.stepIndex] ?? []
      if let last = asked.last { lines = [questions[last].answer] }
      lines += questions.indices.filter { !asked.contains($0) }.map {
        "\($0 + 1): \(questions[$0].text)"
      }
      lines.append(
        "You may ask \(counted(lesson.questionsLeft, "question")). Type a number, or type 'skip'.")
    } else if lesson.stage == .asking, let design = step.design {
      lines += step.goals.map { "Goal: \($0.text.plain)." }
      lines += design.parts.map { part in
        let price = part.price > 0 ? ", at \(NumberFormat.trimmed(part.price, 6)) each" : ""
        return "\(part.name): \(part.values.listed(with: "or"))\(price)."
      }
      if let budget = design.budget { lines.append("Budget: \(MetricUnit.count.words(budget)).") }
      let example = design.values(lesson.designChoice).joined(separator: ", ")
      lines.append("Type 'answer' and one value for each, such as 'answer \(example)'.")
    } else if let growth = step.growth, lesson.stage == .watching {
      lines.append("Type 'run \(Int(growth.watchDuration.seconds))s' to see the load rise.")
    } else {
      if step.growth != nil {
        lines = lesson.earlyScore.map { [LessonLines.verdict($0)] } ?? []
        lines.append(
          "Type a change, such as 'add web', 'add replica x2', 'resize web large' or 'remove cache'."
        )
      }
      lines += lesson.goals.map { "\($0.holds ? "Reached" : "Still to do"): \($0.text)." }
      if lesson.wait == .forResult { lines.append("Waiting for the result.") }
      if let puzzle = step.puzzle { lines.append(puzzle.rules) }
      lines += step.offers.map { "\($0.label.capitalizedFirst): type '\($0.action.text)'." }
      if lesson.instrument == .messages, step.offers.isEmpty {
        let key = lesson.keyByHand(in: lesson.start)
        let sides = lesson.start.locationNames.joined(separator: ", ")
        let write = lesson.addsItems ? "append \(key) ITEM" : "write \(key)"
        lines.append(
          "Type '\(write) via SIDE' or 'read \(key) via SIDE', where SIDE is \(sides) or a "
            + "node. An empty line lets it finish, and 'messages key \(key)' shows what happened.")
        if let request = lesson.heldRequest {
          lines.append(
            "To hold a request's messages, type one such as '\(request.text)'. 'release NUMBER' "
              + "delivers a message, and 'drop NUMBER' loses it.")
        }
      }
      if let control = step.control {
        let name = control.name.map { "For \($0): type" } ?? "Type"
        lines.append(
          "\(name) 'set \(control.path)' followed by one of: "
            + "\(control.values.joined(separator: ", ")).")
      }
    }
    return lines
  }

  /// Says why the step can't end, and how to go on. Empty if nothing is in its way.
  public static func obstacle(_ lesson: LessonRunner, in simulation: Simulation) -> [String] {
    guard lesson.stage == .acting else { return [] }
    if case .inVain(let measured)? = lesson.wait {
      return ["This run turned out differently: \(measured). Type 'retry' to restart the step."]
    }
    guard let mistake = lesson.mistake(in: simulation) else {
      return lesson.hasMissedGoals(in: simulation)
        ? ["That hasn't reached the goal. Type 'retry' to restart the step."] : []
    }
    return [mistake + " Type 'retry' to restart the step, or 'undo'."]
  }

  /// The replays of a finished step: what became of its items, and their messages.
  public static func replays(_ lesson: LessonRunner, of run: Simulation) -> [String] {
    var lines = lesson.replays.compactMap(\.items).map {
      "Replayed with \($0.name): \($0.itemsText); \($0.outcomeText)."
    }
    guard let query = lesson.messageQuery(in: run) else { return lines }
    for replay in lesson.drawnReplays.map({ lesson.replays[$0] }) {
      guard replay.row == nil, case (let diagram, let original?)? = replay.diagrams(query, of: run)
      else { continue }
      let changes = DiagramChanges(diagram, from: original, until: replay.simulation.now)
      lines.append("Your run, replayed with \(replay.name):")
      lines += MessageText.lines(diagram, replay.simulation, changed: changes.newRows)
    }
    return lines
  }

  /// What a finished step has put on the whiteboard, or beside a published result.
  public static func details(ofConclusion lesson: LessonRunner) -> [String] {
    guard let step = lesson.step else { return [] }
    if step.row != nil { return DesignTable(lesson)?.sentences(of: lesson.tableRows.count) ?? [] }
    if let twins = lesson.twinRuns { return TwinTable(answersOf: twins).sentences }
    if let estimate = step.estimate {
      return [(estimate.operands + [estimate.result]).joined(separator: " ") + "."]
    }
    if let published = step.published, let own = lesson.results.last?.ownFigure {
      return ["Your run: \(own). \(published.source): \(published.figure)."]
    }
    guard case .scope = step.kind else { return [] }
    return lesson.requirements.map { ($1 ? "" : "You didn't ask: ") + $0.answer }
  }

  public static func losers(_ losers: [DesignNeighbors.Loser]) -> [String] {
    (losers.isEmpty ? [] : ["Similar designs that fail:"])
      + losers.map { "With \($0.change), it misses \($0.goal). Measured: \($0.measured)." }
  }

  /// Describes the result of a finished lesson step.
  public static func result(_ result: LessonRunner.StepResult) -> [String] {
    var lines = ["Done at \(NumberFormat.clock(result.at))."]
    if let report = result.report {
      lines += (report.machines + report.service + [report.priceRow]).map {
        sentence("\($0.label): from \($0.before) to \($0.after)")
      }
      lines += report.explanations
    } else if let score = result.score {
      lines.append(LessonLines.verdict(score))
    }
    return lines + [result.conclusion]
  }

  /// Describes the system that the learner has built, and the failure that would hurt that system
  /// most.
  public static func grownSystem(_ simulation: Simulation, risks: [Risk]) -> [String] {
    let architecture = Architecture(simulation)
    return [architecture.summary(of: simulation)]
      + architecture.tiers.map {
        sentence("\($0.tier.title): \($0.sizes), \(NumberFormat.dollars($0.price))")
      }
      + Risk.ranked(risks).prefix(1).map { risk, cost in
        "Weakest point: \(architecture.title(of: risk)). \(cost.summary().capitalizedFirst)."
      }
  }
}
