import CellUI
import ClusterSim
import Formatting
import Studies

/// The table in `WhyDialog` of what the requests of one period got in every run.
///
///     Runs, for requests sent 00:10-00:12   writes fail   reads fail   reads stale
///       now                                         74%          24%            8%
///       without gray n2                             56%          25%           12%
struct WhatIfTable {
  private let text: RunText
  private var whatIfs: WhatIfs { text.whatIfs }

  init(_ whatIfs: WhatIfs, _ scene: Scene) { text = RunText(whatIfs, scene) }

  /// - Parameter past: A cause that harms no request now, whose share of the longer period is wanted.
  func lines(width: Int, past: Diagnosis.Finding?) -> [Phrase] {
    let period = RunText.period(past == nil ? whatIfs.period : whatIfs.record)
    let heading =
      Phrase.strong("Runs") + .soft(whatIfs.isNoisy ? " (noisy)" : "") + .soft(", sent " + period)
    let runs = text.runsBesidesTradeoff
    let names =
      [heading] + runs.map { "  " + ($0.variant == .real ? "the real run" : text.name(of: $0)) }
    let columns = past.map { [column(of: $0, runs)] } ?? harmColumns(runs)
    let widths = columns.map { 2 + $0.map(\.columns).max()! }
    let nameWidth = min(names.map(\.columns).max()! + 1, width - widths.reduce(0, +))
    return names.indices.flatMap { row -> [Phrase] in
      let figures = zip(columns, widths).map { $0[row].rightAligned($1) }.joined("")
      let name = names[row]
      return name.columns <= nameWidth
        ? [name.leftAligned(nameWidth) + figures]
        : [name, Phrase().leftAligned(nameWidth) + figures]
    }
  }

  private func harmColumns(_ runs: [WhatIfs.Run]) -> [[Phrase]] {
    func column(_ kind: Harm.Kind, of requests: RequestKind?) -> [Phrase] {
      let whose = kind == .stale ? "" : requests.map { $0.plural + " " } ?? ""
      return [.soft(whose + kind.briefestVerb)]
        + runs.map { run in
          let harm = Harm(kind, of: requests, in: run.outcomes)
          return Phrase(harm.figure, harm.share >= kind.threshold ? kind.style : .text)
        }
    }
    let kinds = Harm.Kind.unserved.filter { kind in
      runs.contains { $0.outcomes[keyPath: kind.count] > 0 }
    }
    return (kinds.isEmpty ? [.failed] : kinds).flatMap { kind in
      whatIfs.experience.scopes.map { column(kind, of: $0) }
    } + [column(.stale, of: .read)]
  }

  private func column(of cause: Diagnosis.Finding, _ runs: [WhatIfs.Run]) -> [Phrase] {
    [.soft("\(cause.kind.isStale ? "reads" : "requests") with the chosen cause")]
      + runs.map { Phrase(NumberFormat.percent($0.pastShares[cause.key] ?? 0)) }
  }
}
