import CellUI
import Formatting
import Studies

/// What one failure costs, as the values in its row of a `FailureTable`.
struct FailureCells {
  /// Such as `56% fail`, indented so that the numbers of all rows end in one column.
  private(set) var worst = Self.cell("", "simulating", .soft)
  private(set) var recovery = Phrase()
  private(set) var lost = Phrase()

  init(_ risk: Risk) {
    guard let cost = risk.cost else { return }
    worst = Self.worst(of: cost)
    lost = cost.loss.writes > 0 ? .bold(cost.lostWritesText, .failed) : .soft(cost.lostWritesText)
    let left = cost.harms.compactMap(\.end).first.map(Self.style) ?? Style(.failed)
    recovery =
      switch risk.recovery {
      case nil: ""
      case .after(.zero)?: "until it ends"
      case .after(let time)? where risk.endsByItself:
        Phrase(NumberFormat.duration(seconds: time.seconds) + " longer")
      case .after(let time)?:
        Phrase(
          NumberFormat.duration(seconds: (cost.harms.compactMap(\.until).max() ?? time).seconds))
      case .partly?: Phrase(cost.lastingText, left)
      case .no?: Phrase(Risk.Cost.untilHealed(nil), left)
      }
  }

  private static func worst(of cost: Risk.Cost) -> Phrase {
    if let fact = cost.leadingHarm?.peak {
      let verb = fact.kind == .slow ? "slow" : fact.kind.briefVerb
      // A decimal near 100% would widen the column, and says nothing that 99% doesn't.
      let figure =
        fact.share > 0.5
        ? "\(NumberFormat.wholePercent(fact.share))%" : NumberFormat.percent(fact.share)
      return cell(figure, (fact.isOfQueries ? "of queries " : "") + verb, style(fact))
    }
    return switch cost.symptom {
    case .nothingNew: cell("", "nothing new", Style(.failed))
    case .overloaded: cell("", "overloaded", Style(.failed))
    case .fewFail: cell("\(cost.loss.failed)", cost.loss.failed == 1 ? "fails" : "fail", .text)
    case .retried: cell("", "retries", .text)
    case .longerWaits: cell("", "longer waits", .text)
    case nil:
      cell(
        "", cost.recoveryTime != .zero ? "unclear" : cost.failsAnyway ? "as before" : "ok", .soft)
    }
  }

  private static func cell(_ figure: String, _ word: String, _ style: Style) -> Phrase {
    Phrase(figure.rightAligned(4) + " " + word, style)
  }

  /// A share has its color from the level at which panel 1 warns of it.
  private static func style(_ fact: WorstHarm.Fact) -> Style {
    fact.share >= fact.kind.threshold ? Style(fact.kind.style.role) : .text
  }
}
