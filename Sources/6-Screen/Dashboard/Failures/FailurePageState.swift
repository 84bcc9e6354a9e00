import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies

/// What a page of failures shows. The main loop fills it in while the page is open.
public struct FailurePageState: PageState {
  /// The cluster that the form or a fix proposes, or nil on the page of the open cluster.
  public var proposed: Scenario?
  /// The actions that the file of the proposed cluster plans. They are saved with it, but the failures
  /// are measured without them.
  public var plan: [TimedAction] = []
  /// Nil until the study has started.
  public private(set) var results: FailureResults?
  /// How the tested cluster differs from a healthy one with its first settings, such as `n1 is down,
  /// W=1`. Empty if it doesn't.
  fileprivate(set) var baseline = ""
  /// When the failures begin.
  fileprivate(set) var start = Instant.zero
  /// The titles of the fixes that the page's cluster has, in the order in which they were tried.
  public var fixes: [String] = []
  /// The text of the selected failure, or nil while the selection follows the leading row.
  public var selection: String?

  public init() {}

  /// Stores new results, and returns the new index of the selected `row`, since the rows may have
  /// been folded or reordered.
  mutating func update(_ new: FailureResults, row: Int) -> Int {
    let old = results
    results = new
    if let old, row != index(in: old) {
      // The rows about sequences of faults come last.
      guard row < old.rows.count else { return row - old.rows.count + new.rows.count }
      selection = old.rows[row].worst.text
    }
    return index(in: new)
  }

  private func index(in results: FailureResults) -> Int {
    results.rowIndex(of: selection) ?? results.leadingRowIndex
  }
}

extension Simulation {
  /// The active faults and the changed settings, each named or, if that takes too long, counted.
  fileprivate var departures: String {
    let changes = pastActions.reversed().compactMap { past -> (path: String, label: String)? in
      guard case .set(let path, _) = past.action, let setting = SettingCatalog.find(path),
        setting.text(in: settings) != setting.text(in: configuration.settings)
      else { return nil }
      return (path, past.action.label(self))
    }.uniqued(by: \.path).reversed()
    let faults = activeFaultTimelines
    return [
      (FaultText.state(of: faults, self), counted(faults.count, "active fault")),
      (changes.map(\.label).joined(separator: " "), counted(changes.count, "changed setting")),
    ].map { $0.columns <= 28 ? $0 : $1 }.filter { !$0.isEmpty }.joined(separator: ", ")
  }
}

extension AppState {
  public var showsFaultList: Bool { shows(.faultList) }

  /// Fills in the page of failures in the dialog `kind`.
  public mutating func show(_ study: FailureStudy, in kind: Overlay.Kind) {
    guard var page = self[page: kind] else { return }
    if page[FailurePageState.self].results == nil {
      page[FailurePageState.self].baseline = study.origin.departures
      page[FailurePageState.self].start = study.origin.now
    }
    let row = page.row
    page.row = page[FailurePageState.self].update(study.results, row: row)
    self[page: kind] = page
  }

  /// Nil if the selected row is about sequences of faults.
  public func selectedFailure(in kind: Overlay.Kind) -> FailureRow? {
    self[page: kind].flatMap { $0[FailurePageState.self].results?.rows.dropFirst($0.row).first }
  }

  /// The state of the uppermost page of failures.
  public var failurePage: FailurePageState? {
    (self[page: .proposal] ?? self[page: .faults])?[FailurePageState.self]
  }

  var shownFailures: FailureResults? { failurePage?.results }
}
