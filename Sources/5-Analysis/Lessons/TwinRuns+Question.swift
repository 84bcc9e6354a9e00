import Formatting
import MessageDiagrams
import ScenarioFiles

// The question that ends the proof of the CAP theorem, and what is wrong with each answer.
extension TwinRuns {
  public enum Answer: Equatable, Sendable {
    case value(UInt64)
    case nothing

    public func flaw(in run: Run) -> Flaw? {
      guard case .value(let value) = self else { return .unavailable }
      return value == run.rightAnswer ? nil : value < run.rightAnswer ? .stale : .neverWritten
    }
  }

  public enum Flaw: String, Sendable {
    case stale
    case neverWritten = "never written"
    case unavailable = "not available"
  }

  /// The value that is right in the twin, the one that is right in the original, and neither.
  public var answers: [Answer] {
    [.value(twin.rightAnswer), .value(original.rightAnswer), .nothing]
  }

  public var namedRuns: [(name: String, run: Run)] {
    [("in your run", original), ("without your \(plural(omittedWrites, "write"))", twin)]
  }

  public func text(of answer: Answer) -> String {
    switch answer {
    case .value(let value): "\(key) = \(value)"
    case .nothing: "nothing until the heal"
    }
  }

  var question: Lesson.Prediction {
    Lesson.Prediction(dilemma: "What should the \(side) answer?", among: answers.map(text))
  }

  /// Says where the learner's answer fails. It gets no grade, because no answer is right.
  func score(_ given: PredictionAnswer) -> PredictionScore {
    var (guessed, verdict) = ("-", "No answer is right in both runs.")
    if case .choice(let index) = given {
      let flawed = namedRuns.filter { answers[index].flaw(in: $0.run) != nil }.map(\.name)
      guessed = text(of: answers[index])
      verdict = "Your answer fails \(flawed.count == 1 ? flawed[0] : "in both runs")."
    }
    return PredictionScore(
      question: question.ask.words, answer: given, guessed: guessed,
      measured: "no answer is right in both runs", value: nil, grade: nil, verdict: verdict)
  }
}
