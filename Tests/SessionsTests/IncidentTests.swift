import CellUI
import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// During an incident, screens show symptoms, and none names the fault or its remedy.
@Suite struct IncidentTests {
  /// The lessons with an incident, and the first night on call with each kind of fault.
  private static let incidents: [String] = {
    var verbs: Set<Verb?> = []
    let nights = (1...200).filter { number in
      let fault = try! Catalog.onCallShift(UInt64(number))?.configuration.actions.last?.action
      return verbs.insert(fault?.verb).inserted && fault?.verb != .kill
    }
    return try! Catalog.lessons().filter { $0.1.lesson?.steps.first?.isUnguided == true }.map(\.0)
      + nights.map { "night-\($0)" }
  }()

  private static let screens =
    ["", "I", ".", "w", "w Tab", "w Enter", "x", "p", "p e", "c", "M", "V", ": h e a l Space"]
    + (1...9).flatMap { ["\($0)", "\($0) d"] } + ["z", "9 z"]

  /// The words that would tell what has happened.
  private func telltales(_ action: Action) -> [String] {
    let words: [String] =
      switch action.verb {
      case .slow: ["slow"]
      case .gray: ["gray", "serves no", "says it is alive"]
      case .skew: ["skew", "clock"]
      case .lossy: ["lossy", "packet loss", "loses"]
      default: []
      }
    return words + [action.text.lowercased(), "repair n"]
  }

  private func lines(_ keys: String, of start: LiveDashboard) -> [String] {
    var live = start
    live.play(keys)
    if keys == "x" { live.settle() }
    return live.text.lowercased().split(separator: "\n").flatMap { $0.split(separator: "  ") }
      .map { $0.trimmed }
  }

  @Test(arguments: incidents)
  func noScreen_namesTheFault(_ id: String) throws {
    var before = try LiveDashboard(width: 140, height: 44)
    before.session.startLesson(id)
    let fault = try #require(before.simulation.configuration.actions.last)
    if let host = fault.action.host { before.command("select \(host)") }
    var during = before
    during.play("+\(max(0, (fault.at - before.simulation.now).seconds + 4))")
    #expect(during.session.activeLesson?.runner.isUnguided == true)
    let words = telltales(fault.action)
    for keys in Self.screens {
      let found = lines(keys, of: during).filter { line in words.contains { line.contains($0) } }
      // What the screen says in any case, such as the name of a key, tells nothing.
      let usual = found.isEmpty ? [] : lines(keys, of: before)
      #expect(found.filter { !usual.contains($0) } == [], "\(id) [\(keys)]")
    }
  }
}
