import ClusterSim

/// A guided lesson. In each step the learner makes a prediction, breaks something and sees the
/// result.
public struct Lesson: Equatable, Sendable {
  public let title: String
  /// The heading under which the menu lists the lesson.
  public let topic: String
  /// The topics in the system design review that this lesson covers, identified by their headings.
  public let review: [String]
  public private(set) var steps: [Step]
  /// Citations of what the lesson replays or accompanies. The words before a citation's first colon
  /// name the work, as in "DDIA 9: The cost of linearizability".
  public var sources: [String] = []
  /// The dashboard panel that the lesson teaches.
  public var instrument: Instrument?
  /// An explanation of why each scaling change, such as adding a cache, helps. Each is shown after
  /// the learner makes that change.
  public var explanations: [ChangeExplanation] = []
  /// The steps with each set of the lesson's numbers. Empty if it has no such sets.
  public var draws: [[Step]] = []
  /// The number of the step whose picture the last page shows, or 0 for no picture. Nil unless the
  /// lesson chooses.
  public var ending: Int?
  @Indirect public var table: Table?

  /// Whether it runs on several databases, and so ends on the table of all.
  public var comparesDatabases: Bool { Set(steps.compactMap(\.database)).count > 1 }

  /// The lesson with the numbers of a play. The first play is number 0.
  public func drawn(forPlay play: Int) -> Lesson {
    var lesson = self
    if !draws.isEmpty { lesson.steps = draws[play % draws.count] }
    return lesson
  }

  public struct Step: Equatable, Sendable {
    /// What the learner does. The last four kinds have no goals, and end with the learner's answer.
    public indirect enum Kind: Equatable, Sendable {
      /// Acts on the running cluster until the goals hold.
      case task
      /// Takes a night on call.
      case shift(Shift)
      /// Scales the system for an extra load, within a budget.
      case growth(GrowthStage)
      /// Designs the cluster before it runs. The goals are checked at the end of the run.
      case design(Design)
      /// Works out a figure.
      case estimate(Estimate)
      /// Chooses among questions for an interviewer.
      case scope([ScopeQuestion])
      /// Compares the run so far with its twin, which lacks the writes across the partition. The question
      /// comes from the two runs.
      case twin
      /// Predicts the step's row or its first replay, in which its question and conclusion are measured.
      case replay
    }

    public internal(set) var kind = Kind.task
    /// The instructions for the learner, in two or three short sentences.
    public let say: LessonText
    /// The new cluster that this lesson step starts. If nil, the step continues with the current
    /// cluster.
    public internal(set) var cluster: ClusterConfiguration?
    /// The ID of the database product on which the step runs, if the latest `setup` names one.
    public internal(set) var database: String?
    /// The question asked before the learner acts. The simulation is paused until it is answered.
    @Indirect public var predict: Prediction?
    /// The setting that the learner can change in this step.
    public internal(set) var control: Control?
    /// All goals must hold together for `holdDuration` without a break.
    public internal(set) var goals: [Goal] = []
    public internal(set) var holdDuration = SimDuration.zero
    /// A hint, which is shown only on request.
    public let hint: String
    public let conclude: LessonText
    /// The actions that the learner is meant to take, timed from the start of the step. They are
    /// also performed by the lesson's automated test, and when the learner skips the step.
    public internal(set) var act: [TimedAction] = []
    /// Wrong approaches that a learner might try. The lesson's automated test checks that none of
    /// them reaches the step's goals.
    public internal(set) var bypasses: [Bypass] = []
    /// Whether the learner must find out what is wrong without any help. If so, undo and heal are
    /// disabled.
    public var isUnguided = false
    /// The dashboard panel to keep on screen during this step. It overrides the lesson's panel.
    public var instrument: Instrument?
    /// What the conclusion asserts. The step ends only when this is true, too. Unlike a goal, it is
    /// not shown, because it would give away the answer.
    @Indirect public var expectation: Condition?
    /// The example that the message view shows with the conclusion.
    public var diagram: DiagramEnding?
    /// The limit on the learner's actions, in a task or a stage of growth.
    @Indirect public var puzzle: Puzzle?
    /// The changes with which the conclusion repeats the learner's run, besides a puzzle's remedy.
    public var replays: [Replay] = []
    /// The index of the row that the conclusion adds to the lesson's table.
    public internal(set) var row: Int?
    /// Whether the conclusion also tries every order of the learner's requests.
    public var triesOrders = false
    @Indirect public var published: PublishedResult?
    /// The actions that the digit keys perform in this step, in order.
    public var offers: [Offer] = []

    static let maxGoals = 6

    public var shift: Shift? { if case .shift(let shift) = kind { shift } else { nil } }
    public var growth: GrowthStage? { if case .growth(let stage) = kind { stage } else { nil } }
    public var design: Design? { if case .design(let design) = kind { design } else { nil } }
    public var estimate: Estimate? { if case .estimate(let sum) = kind { sum } else { nil } }

    /// Whether the lesson can play the step on the learner's behalf.
    public var hasSolution: Bool {
      switch kind {
      case .shift: false
      case .design(let design): design.trials.contains(where: \.wins)
      case .task, .growth, .estimate, .scope, .twin, .replay: true
      }
    }

    public var isOnWhiteboard: Bool {
      switch kind {
      case .estimate, .scope: true
      case .task, .shift, .growth, .design, .twin, .replay: false
      }
    }

    /// Whether the step ends with the learner's answer, without running the cluster.
    public var endsWithAnswer: Bool {
      switch kind {
      case .estimate, .scope, .twin, .replay: true
      case .task, .shift, .growth, .design: false
      }
    }

    /// Whether the text tells the learner what to do, so that the keys may help with that.
    public var isGuided: Bool { (kind == .task || endsWithAnswer) && !isUnguided && puzzle == nil }

    /// The actions of the solution that the learner takes with the dashboard's usual keys.
    public var unofferedActions: [Action] {
      act.map(\.action).filter { action in !offers.contains { $0.action == action } }
    }
  }

  /// An action that a step puts on a key, because the dashboard's own keys can't give its details.
  public struct Offer: Equatable, Sendable {
    public let label: String
    public let action: Action
  }

  /// A goal, as a sentence for the learner and the condition that checks it.
  public struct Goal: Equatable, Sendable {
    public let text: LessonText
    public let condition: Condition
  }

  /// A setting that the learner can change in a lesson step, and the values to choose from, in
  /// order.
  public struct Control: Equatable, Sendable {
    public let path: String
    public let values: [String]
    /// The name that the lesson displays for the setting.
    public var name: String?
  }

  /// A question that the learner answers before acting. The answer is compared with the measured
  /// result once the step's goals are reached.
  public struct Prediction: Equatable, Sendable {
    public let ask: LessonText
    public let kind: Kind
    /// The slider's initial value, in the metric's unit; nil for the middle.
    public var initialValue: Double?

    /// How many steps the slider has.
    public static let sliderSteps = 20

    public enum Kind: Equatable, Sendable {
      /// A multiple-choice question. Exactly one choice must be true at the moment when the step's
      /// goal is reached. The lesson's automated test (`LessonProof`) checks this.
      case choices([Choice])
      /// The learner predicts a number on a slider that runs from 0 to `maximum`. The prediction is
      /// correct if it is within `tolerance` of the measured value.
      case number(Metric, tolerance: Double, maximum: Double)
    }
    public struct Choice: Equatable, Sendable {
      public enum Truth: Equatable, Sendable {
        case condition(Condition)
        /// The choice is correct if the system has this bottleneck. Nil means that the system must
        /// have no bottleneck.
        case bottleneck(Bottleneck?)
        /// The choice belongs to a question that has no right answer.
        case never
      }
      public let text: String
      public let truth: Truth
    }
  }

  public struct Bypass: Equatable, Sendable {
    public let name: String
    public let actions: [TimedAction]

    public init(name: String, actions: [TimedAction]) {
      self.name = name
      self.actions = actions
    }
  }
}

extension Lesson {
  /// How long a cluster runs before its lesson begins.
  public static let warmUp = SimDuration.seconds(6)

  /// Starts a lesson's cluster and warms it up for a few seconds, so that it is already serving
  /// requests when the learner first sees it.
  public static func begin(
    _ cluster: ClusterConfiguration
  ) throws(ActionError) -> Simulation {
    var simulation = try Simulation(cluster)
    simulation.run(until: .zero + warmUp)
    return simulation
  }

  /// The lesson's estimated duration in minutes. The estimate has three parts: reading at 150 words
  /// per minute; 30 seconds per step to predict, act and watch; and the time that each step's goals
  /// must hold.
  public var minutes: Int {
    let words = steps.reduce(0) {
      $0 + $1.say.wordCount + ($1.predict?.ask.wordCount ?? 0) + $1.conclude.wordCount
    }
    let held =
      steps.reduce(0) { $0 + ($1.design?.length ?? $1.holdDuration).seconds }
      + steps.reduce(0) { $0 + ($1.growth?.watchDuration.seconds ?? 0) }
    return max(1, Int((Double(words) / 150 + (held + 30 * Double(steps.count)) / 60).rounded()))
  }
}

extension Lesson.Prediction {
  /// A question to which every answer is wrong.
  public init(dilemma question: String, among answers: [String]) {
    self.init(
      ask: LessonText(parts: [.text(question)]),
      kind: .choices(answers.map { Choice(text: $0, truth: .never) }))
  }
}

extension Lesson.Prediction.Choice {
  init(text: String, when condition: Condition) {
    self.init(text: text, truth: .condition(condition))
  }

  public init(_ bottleneck: Bottleneck?) {
    self.init(text: bottleneck?.title ?? "no bottleneck", truth: .bottleneck(bottleneck))
  }

  public var condition: Condition? {
    if case .condition(let condition) = truth { condition } else { nil }
  }
}

extension Lesson.Control {
  /// Returns the index of the setting's current value in `values`, or nil if the value is not
  /// listed.
  public func index(in settings: Settings) -> Int? {
    guard let setting = SettingCatalog.find(path) else { return nil }
    let now = setting.get(settings)
    return values.firstIndex { (try? setting.kind.parse($0)) == now }
  }

  /// The position of a value in the list, however it is spelled: `500.0` finds `500`.
  public func index(of value: String) -> Int? {
    guard let kind = SettingCatalog.find(path)?.kind, let wanted = try? kind.parse(value) else {
      return nil
    }
    return values.firstIndex { (try? kind.parse($0)) == wanted }
  }

  /// Returns an action that changes the setting to another value in its list. For example, `by: 1`
  /// picks the next value. Returns nil if that would go past either end of the list.
  public func adjusted(by: Int, from settings: Settings) -> Action? {
    let next = index(in: settings).map { $0 + by } ?? 0
    return values.indices.contains(next) ? .set(path: path, value: values[next]) : nil
  }
}
