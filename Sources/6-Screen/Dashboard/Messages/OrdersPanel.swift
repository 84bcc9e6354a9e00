import CellUI
import ClusterSim
import Formatting
import Lessons

/// The results of trying every order of the run's requests, which take the caption's place. They
/// follow the run, so a new request or setting starts another search.
public struct OrdersPanel {
  private let heading: String
  /// The design as it is and, once that has failed, with the usual cure.
  private var rows: [(name: String, plan: OrderPlan, search: OrderSearch?)] = []

  public init(_ simulation: Simulation) {
    let plan: OrderPlan
    do { plan = try OrderPlan(simulation) } catch {
      heading = error.message.asSentence
      return
    }
    let search = simulation.orderSearches[plan]
    heading = search?.heading ?? "Every order of \(plan.coverage)"
    rows = [("as it is", plan, search)]
    if search?.example != nil, let cured = plan.withBlockingReadRepair {
      rows.append(("with blocking read repair", cured, simulation.orderSearches[cured]))
    }
  }

  /// The first plan whose search has not finished.
  public var awaitedPlan: OrderPlan? { rows.first { $0.search?.isFinished != true }?.plan }

  /// The keys that come before those of the message view.
  var keys: [ScreenKey] {
    let example = rows.first?.search?.example
    return [
      ScreenKey(
        "Enter", "shortest", .essential, help: "Show the shortest order that fails.",
        refusal: example == nil ? "" : nil
      ) { _, reducer in if let example { reducer.show(example) } },
      .close(also: [.character("o")], help: "Close the search."),
    ]
  }

  func lines(width: Int) -> [Phrase] {
    var lines = Phrase.wrapped(heading, .strong, width: width)
    let column = (rows.map(\.name.columns).max() ?? 0) + 3
    var said: Set<String> = []
    for row in rows {
      lines.append(.soft(row.name.leftAligned(column)) + Self.result(of: row.search))
      for caveat in row.search?.caveats ?? [] where said.insert(caveat).inserted {
        lines += Phrase.wrapped(caveat, .soft, width: width)
      }
    }
    return lines
  }

  /// The results for `--plain`.
  public var sentences: [String] {
    [heading]
      + rows.flatMap { row in
        ["\(row.name.capitalizedFirst): \(Self.result(of: row.search).text)."]
          + (row.search?.caveats ?? [])
      }
  }

  func draw(_ canvas: inout Canvas) {
    canvas.lines(0, 0, lines(width: canvas.width).suffix(canvas.height))
  }

  static func progress(of search: OrderSearch?) -> Phrase {
    RingPanel.progressBar(search?.progress ?? 0, width: 20)
      + .soft(" searched")
      + (search?.hasFoundViolation == true ? .bold("  some fail", .stale) : "")
  }

  private static func result(of search: OrderSearch?) -> Phrase {
    guard let search, search.isFinished else { return progress(of: search) }
    guard search.violations == 0 else { return .bold(search.summary, .stale) }
    return search.isComplete ? .bold(search.summary, .fresh) : Phrase(search.summary)
  }
}

extension LessonRunner {
  /// Whether the conclusion on the screen shows the search of every order.
  public var triesOrders: Bool { stage == .concluding && step?.triesOrders == true }
}
