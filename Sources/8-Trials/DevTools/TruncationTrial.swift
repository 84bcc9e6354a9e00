import CLI
import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Sessions

extension Trial {
  /// Opens one built-in scenario or lesson per seed, and lists the texts that don't fit. Texts that
  /// differ only in their numbers are listed once.
  static let truncation = Trial(
    name: "truncation", about: "no text is cut off at 80x24, 100x30 or 120x40",
    seeds: UInt64(TruncationSearch.names.count)
  ) { seed in
    let names = TruncationSearch.names
    let name = names[Int((seed &- 1) % UInt64(names.count))]
    var search = TruncationSearch(name: name)
    guard let dashboard = try? HeadlessDashboard(name, [], size: TruncationSearch.sizes[0]) else {
      return .invalid
    }
    if Catalog.lessonNames.contains(name) {
      search.playLesson(on: dashboard)
    } else {
      search.explore(dashboard)
    }
    return Outcome(violations: search.findings, counts: [("screens", search.screenCount)])
  }
}

private struct TruncationSearch {
  static let names = Catalog.names + Catalog.lessonNames
  static let sizes = [(80, 24), (100, 30), (120, 40)].map { Size(width: $0.0, height: $0.1) }
  /// The keys that open each panel and its details, and each dialog about the cluster.
  static let screens =
    [""] + (1...9).flatMap { ["\($0)", "\($0) d"] } + [
      "9 z", "P", "x", "x Tab", "w", "w Tab", "w Enter", "':shards' Enter", "V", ".",
    ]
  /// The keys that open the dialogs that look alike on every cluster.
  static let menus = [
    "?", "? PgDn", "? PgDn PgDn", "? PgDn PgDn PgDn", "? End", "O", "O End", "O Enter", "t",
    ",",
    "':predictions' Enter", "I", ":",
  ]
  /// The clusters on which menus are also read with their measurements, which take long.
  static let measuredMenus = ["default", "web-shop", "failover-async", "raft-dc-outage"]

  let name: String
  private(set) var findings: [String] = []
  private(set) var screenCount = 0
  private var seen: Set<String> = []

  init(name: String) { self.name = name }

  /// Looks at the dashboard after each fault's key. Then looks at every panel and dialog, and at the
  /// details of each kind of server, before and after a kill and a partition.
  mutating func explore(_ start: HeadlessDashboard) {
    for key in FaultCatalog.all.compactMap(\.key) {
      var faulty = start
      faulty.press("\(key)")
      faulty.advance(.seconds(4))
      look(at: faulty, "", after: "\(key)")
      faulty.press("Esc P Enter")
      faulty.advance(.seconds(4))
      look(at: faulty, "", after: "\(key) P Enter")
    }
    var dashboard = start
    for keys in ["", "K", "P Enter"] {
      dashboard.press(keys)
      dashboard.advance(.seconds(4))
      dashboard.settle()
      for screen in Self.screens + (name == "default" ? Self.menus : []) {
        look(at: dashboard, screen, after: keys)
      }
      if keys.isEmpty, Self.measuredMenus.contains(name) {
        for menu in ["x", "x Tab", "I", "O"] { lookAtEachRow(of: menu, in: dashboard) }
      }
      var kinds: Set<String> = []
      for host in dashboard.simulation.everyServer.map({ dashboard.simulation.host($0).name })
      where kinds.insert(host.filter(\.isLetter)).inserted {
        var selected = dashboard
        selected.press("9 :")
        selected.press(.paste("select \(host)"))
        for screen in ["Enter", "Enter Enter", "Enter Enter PgDn"] {
          look(at: selected, screen, after: "\(keys) 9 :select \(host)")
        }
      }
    }
  }

  private mutating func lookAtEachRow(of menu: String, in start: HeadlessDashboard) {
    var dashboard = start
    dashboard.press(menu)
    dashboard.settle()
    for row in 1...30 {
      look(at: dashboard, "", after: "\(menu), row \(row)")
      dashboard.press(.down)
    }
  }

  /// Looks at each step of a lesson while it asks, runs and concludes, and then at the last page.
  mutating func playLesson(on start: HeadlessDashboard) {
    var dashboard = start
    dashboard.startLesson(name)
    for step in 1...max(1, dashboard.lesson?.lesson.steps.count ?? 0) {
      let place = "step \(step)"
      for screen in ["", "i"] { look(at: dashboard, screen, after: place) }
      if dashboard.lesson?.stage == .asking { dashboard.press(.enter) }
      dashboard.advance(.seconds(2))
      look(at: dashboard, "", after: place + ", running")
      dashboard.press(": s k i p Enter")
      look(at: dashboard, "", after: place + ", skipped")
      dashboard.press(.enter)
    }
    look(at: dashboard, "", after: "the end")
  }

  private mutating func look(at start: HeadlessDashboard, _ screen: String, after fault: String) {
    var dashboard = start
    dashboard.press(screen)
    if dashboard.showsImprovements { dashboard.settle() }
    for size in Self.sizes {
      dashboard.resize(size)
      _ = dashboard.draw()
      screenCount += 1
      for text in dashboard.truncatedTexts where seen.insert(text.filter { !$0.isNumber }).inserted
      {
        findings.append("\(name) \(size.width)x\(size.height) [\(fault)] [\(screen)]: \(text)")
      }
    }
  }
}

extension HeadlessDashboard {
  fileprivate mutating func press(_ keys: String) {
    for key in keys.split(separator: " ").compactMap({ Key(String($0)) }) { press(key) }
  }
}
