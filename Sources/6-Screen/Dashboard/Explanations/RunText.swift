import CellUI
import ClusterSim
import Formatting
import Studies

/// Words the runs of `WhatIfs`: their names, their harms, and their sides of the CAP theorem.
struct RunText {
  let whatIfs: WhatIfs
  private let scene: Scene

  init(_ whatIfs: WhatIfs, _ scene: Scene) {
    self.whatIfs = whatIfs
    self.scene = scene
  }

  /// Whether the runs are of other requests than the headline's.
  var isDated: Bool { !whatIfs.period.overlaps(scene.diagnosis.window) }

  var choice: CAPChoice { scene.capChoice }

  /// Whether the real run has the stricter of the two settings of `a`.
  var isRealStricter: Bool { choice.isStrict(in: scene.settings) }

  /// Whether the latest action was `a`. The other run then never switched, and switching back won't
  /// give what it has.
  var hasJustSwitched: Bool {
    scene.counterfactuals.costs.last.flatMap { choice.option(madeBy: $0.actions) } != nil
  }

  /// The runs without those that have the other option of `a`, which is panel 6's comparison.
  var runsBesidesTradeoff: [WhatIfs.Run] {
    whatIfs.runs.filter { run in
      guard case .without(let subject) = run.variant else {
        return run.variant != .oppositeTradeoff
      }
      return whatIfs.oppositeTradeoff == nil
        || choice.option(madeBy: subject.actions.uniqued) == nil
    }
  }

  /// Names one of the two runs of `a` by its settings, such as `R=1 W=1`.
  func settings(of run: WhatIfs.Run) -> String {
    let other = run.variant == .real ? nil : choice.opposite(of: scene.settings)
    return other?.name ?? choice.name(in: scene.settings)
  }

  func name(of run: WhatIfs.Run) -> Phrase {
    switch run.variant {
    case .real: isDated ? "the real run" : "now"
    case .oppositeTradeoff: .key("a") + Phrase(" with " + settings(of: run))
    case .without(let subject): Phrase("without " + name(of: subject))
    case .only(let subject): Phrase("only " + name(of: subject))
    case .noFault: "without any fault"
    }
  }

  /// Two actions of one kind, such as two partitions, are told apart by their times.
  private func name(of subject: WhatIfs.Subject) -> String {
    let first = subject.actions[0]
    let hasTwin = whatIfs.runs.contains { run in
      guard case .without(let other) = run.variant else { return false }
      return other != subject && other.actions[0].verb == first.verb
        && other.actions[0].host == first.host && other.actions[0].removedNode == first.removedNode
    }
    let actions = subject.actions.uniqued
    let ofEachHost = actions.uniqued(by: \.host)
    let named = ofEachHost.count > 1 ? [ActionRows.combined(ofEachHost)] : actions
    let option = choice.option(madeBy: actions)
    let nouns = option.map { [$0.name] } ?? named.map { $0.noun(scene.simulation) }.uniqued
    var noun = first.isSetting ? nouns.joined(separator: " ") : nouns.listed
    if first.isBurst, nouns.count > 1 { noun = counted(nouns.count, "burst") }
    return noun + (hasTwin ? " (\(NumberFormat.clock(wholeSeconds: subject.at)))" : "")
  }

  /// All harms of a run, such as `5% fail, 32% stale`, from long to short.
  func figures(of run: WhatIfs.Run) -> [Phrase] {
    let own = whatIfs.experience.alike(run.outcomes)
    return own.harms.isEmpty ? [.soft("100% ok")] : HarmText(own, scene).wordings(.brief, .terse)
  }

  /// The harms to one kind of request, such as `26% fail, 24% stale`.
  func figures(of run: WhatIfs.Run, _ requests: RequestKind) -> Phrase {
    let own = whatIfs.experience.alike(run.outcomes)[requests]
    return HarmText(own, scene).wordings(.labeled).first
      ?? .soft(run.outcomes[requests].total > 0 ? "100% ok" : "none sent")
  }

  /// A run's side of the CAP theorem.
  struct Label {
    /// What stands before the run's name.
    var word: Phrase = ""
    /// The side that the settings lean to, where they aren't on it.
    var leaning: CAPLabel?
    var meaning = ""
  }

  /// The label of one of the runs that `a` switches between. It is empty if the settings prove none.
  func label(of run: WhatIfs.Run) -> Label {
    let settings: Settings? =
      switch run.variant {
      case .real: scene.settings
      case .oppositeTradeoff: choice.opposite(of: scene.settings)?.applied(to: scene.settings)
      case .without, .only, .noFault: nil
      }
    guard let side = settings.flatMap(scene.capLabel) else { return Label() }
    let source = side == .cp ? run.staleSource?.source : nil
    let caveat = source.map { "the \($0) serves stale reads" }
    let needsCaveat = caveat != nil && run.outcomes.staleShare ?? 0 >= Diagnosis.freshThreshold
    guard scene.namesCAPSides else {
      return Label(
        word: .strong(side == .cp ? "refuse" : "answer"), leaning: side,
        meaning: needsCaveat ? caveat! : "")
    }
    let harm = run.outcomes.stalled > run.outcomes.failed ? "waiting" : "errors"
    let preference = side == .cp ? "prefers \(harm) to stale data" : "prefers stale data to errors"
    return Label(
      word: .soft(needsCaveat ? "DB is " : "") + .strong(side.rawValue),
      meaning: caveat ?? preference)
  }

  /// When the requests of some slices began, such as `00:13-00:15` or `00:35.1-36.0`.
  static func period(_ slices: Range<Int>) -> String {
    let ends = [slices.lowerBound, slices.upperBound].map(Diagnosis.start)
    if ends.allSatisfy({ $0 == .second($0.second) }) {
      return ends.map { NumberFormat.clock(wholeSeconds: $0) }.joined(separator: "-")
    }
    return
      "\(NumberFormat.clock(ends[0]))-\(NumberFormat.clock(ends[1]).split(separator: ":").last!)"
  }
}
