import CellUI
import ClusterSim
import Formatting
import Products
import TestSupport
import Testing

@testable import CLI
@testable import CommandSupport
@testable import Dashboard
@testable import Dials
@testable import Lessons
@testable import ScenarioFiles
@testable import Sessions

/// The manual's reference tables are generated from the catalogs. To write them again after a
/// catalog has changed, run `.ci/record`.
struct ManualReferenceTests {
  @Test(arguments: ["dial", "guarantees"])
  func explain_knowsAFeatureByItsName(_ name: String) { #expect(Topic.find(name) != nil) }

  @Test func everyPage_isFoundByItsName() {
    for page in Topic.all { #expect(Topic.find(page.name)?.name == page.name) }
  }

  @Test func help_ofEveryCommand_fitsEightyColumns() {
    for command in Program.commands {
      let lines = HelpText.text(command, among: Program.commands).split(separator: "\n")
      #expect(lines.filter { $0.count > 80 } == [], "\(command.name)")
    }
  }

  @Test func enginesPage_listsEverythingThatVoidsAGuarantee() throws {
    let reasons = (GuaranteeExample.engineRows + GuaranteeExample.hazardRows).map(\.last)
    for hazard in Hazard.allCases { #expect(reasons.contains(hazard.reason), "\(hazard)") }
    for row in GuaranteeExample.hazardRows { #expect(!row[1].isEmpty, "\(row)") }
  }

  @Test func generatedTables_matchTheCatalogs() throws {
    var generated: Set<String> = []
    for page in Topic.all {
      let file = RecordedFile("Sources/Manual/\(page.name).md")
      let current = try file.text.replacing(
        /<!-- generated: ([a-z-]+) -->\n(?s:.*?)<!-- end -->/
      ) { match in
        generated.insert(String(match.1))
        let text = try #require(Self.tables[String(match.1)])
        return "<!-- generated: \(match.1) -->\n\(text)\n<!-- end -->"
      }
      let isCurrent = file.holds(current)
      #expect(isCurrent, "Sources/Manual/\(page.name).md is out of date")
    }
    #expect(generated == Set(Self.tables.keys))
  }

  @Test func links_leadToPages() {
    for page in Topic.all {
      for link in page.markdown.matches(of: /\]\(([a-z-]+)\.md(?:#([a-z-]+))?\)/) {
        let target = Topic.all.first { $0.name == link.1 }?.markdown.lowercased()
          .replacing(" ", with: "-")
        let heading = link.2.map { "#-\($0)\n" } ?? "#-"
        #expect(target?.contains(heading) == true, "\(page.name): \(link.0)")
      }
    }
  }

  @Test func tableOfThreeColumns_keepsItsCellsApart() {
    let markdown = """
      | action | groups | ring |
      |---|---|---|
      | add | one more replica | one more node |
      | join | | takes keys |
      """
    let plain = """
        add   groups: one more replica
              ring: one more node
        join  ring: takes keys
      """
    #expect(MarkdownText.plain(markdown) == plain)
  }

  @Test(arguments: [
    ("engines", "Storage engines"), ("failover", "Failover"), ("detectors", "Failure detectors"),
    ("placement", "Placement"), ("caches", "Caches"),
  ])
  func releasedPageName_opensItsSection(name: String, title: String) throws {
    let text = try #require(Topic.find(name)).text
    #expect(text.hasPrefix(title + "\n") && text.count < Topic.find("cluster")!.text.count * 2 / 3)
  }

  @Test func markdown_becomesPlainText() {
    let markdown = """
      <!-- explain x: y -->
      # Title

      See [actions](actions.md)
      and [the model](model.md).

      - One
        item.
      - Two.

      | a | b |
      |---|---|
      | `x\\|y` | first |
      | z | second |

      ```sh
      run it
      ```
      """
    let plain = """
      Title
      =====

      See actions and the model (`explain model`).

        - One item.
        - Two.

        x|y  first
        z    second

        run it
      """
    #expect(MarkdownText.plain(markdown) == plain)
  }

  private static let tables: [String: String] = [
    "actions": table(
      "action", "effect",
      FaultCatalog.all.map { action in
        let effect = [action.summary] + Explanation.operands(of: action)
        return (code(action.syntax.split(separator: ", where")[0]), effect.joined(separator: ". "))
      }),
    "index": sections(of: Topic.all.filter { $0.name != "index" }, by: section(of:)) { pages in
      table(
        "page", "about",
        pages.map { page in
          let sections = page.sections.map(\.name).joined(separator: ", ")
          return (
            "[\(page.name)](\(page.name).md)",
            page.summary + (sections.isEmpty ? "" : " (also: \(sections))")
          )
        })
    },
    "sources": sources,
    "partitions": table(
      "shape", "effect", PartitionShape.forms().map { (code($0.text), $0.summary) }),
    "metrics": sections(of: MetricCatalog.all, by: section(of:)) { metrics in
      table(
        ["metric", "meaning", "arguments"],
        metrics.map { metric in
          let arguments =
            ([metric.part].compactMap { $0 } + metric.windows.map { code($0.rawValue) })
          let isOptional = metric.form.contains("[") || !metric.form.contains("(")
          return [
            code(isOptional ? metric.name : metric.form), metric.meaning,
            isOptional ? arguments.joined(separator: ", ") : "",
          ]
        })
    },
    "settings": sections(
      of: SettingCatalog.all,
      by: section(of:)
    ) { settings in
      table(
        ["setting and default", "meaning", "allowed"],
        settings.map { setting in
          [
            code("\(setting.path) = \(setting.text(in: Settings()))"),
            setting.meaning + (setting.live ? "" : " (fixed at the start)"),
            setting.kind == .distribution ? "a distribution" : setting.kind.range,
          ]
        })
    },
    "causes": [false, true].map { isStale in
      let kinds = Cause.Kind.allCases.filter { $0.isStale == isStale }
      return (isStale ? "Causes of stale reads:\n\n" : "Causes of failures:\n\n")
        + table("cause", "meaning", kinds.map { (code($0.rawValue), $0.summary) })
    }.joined(separator: "\n\n"),
    "engines": Settings.Engine.allCases.compactMap(\.record).map { engine in
      "### \(engine.name) (\(engine.examples))\n\n\(engine.details)"
    }.joined(separator: "\n\n"),
    "guarantees": table(["settings", "guarantees", "why not more"], GuaranteeExample.engineRows),
    "hazards": table(["with", "you lose", "because"], GuaranteeExample.hazardRows),
    "dials": dials,
    "renames": table(
      "kind", "dropped → replacement",
      [
        ("setting, and the new end of its path", Renames.settings),
        ("in a metric's name", Renames.metricWords), ("partition", Renames.partitions),
        ("lesson", Renames.lessons), ("theme", Renames.themes),
      ].map { kind, names in
        (kind, names.sorted(by: <).map { "\(code($0)) → \(code($1))" }.joined(separator: ", "))
      }),
    "choices": table(
      ["name", "`a` switches between", "settings"],
      Product.all.flatMap { product in
        let (choices, start) = (
          product.choices(), try! product.typicalCluster.simulation().settings
        )
        let all = [choices.aboutWrites, choices.usual == choices.aboutWrites ? nil : choices.usual]
        return all.compactMap { $0 }.map { choice in
          if case .lacking(let reason) = choice { return [code(product.id), reason, ""] }
          let options = choice.isStrict(in: start) ? choice.options : choice.options.reversed()
          let settings = options.map { option in
            option.settings.map { code("\($0)=\($1)") }.joined(separator: " ")
          }
          let names =
            (choice.isAboutWrites ? "Writes: " : "")
            + options.map(\.name).joined(separator: ", and ")
          let note = choice.options[1].note.map { " " + $0 } ?? ""
          return [code(product.id), names + "." + note, settings.joined(separator: ", or ")]
        }
      }),
    "lesson-template": "```text\n\(LessonDraft.text(name: "mine"))```",
    "keys": sections(
      of: Keymap.groups.flatMap { group in group.bindings.map { (group.title, $0) } }, by: heading,
      level: "###"
    ) {
      table("key", "effect", rows(of: $0.map(\.1)))
    },
    "screen-keys": [
      ("In a zoom with a dial", "5 Right"), ("In the settings", ","), ("In the lesson menu", "t"),
    ].map { "### \($0)\n\n" + ownKeys(after: $1, upTo: .low) }.joined(separator: "\n\n"),
    "message-keys": ownKeys(after: ".", upTo: .helpOnly),
    "commands": (Program.commands.map(section) + [exitCodes]).joined(separator: "\n\n"),
  ]

  /// A table of the keys that have a meaning of their own on the screen that `keys` lead to.
  private static func ownKeys(after keys: String, upTo priority: ScreenKey.Priority) -> String {
    let size = Size(width: 80, height: 24)
    var live = try! HeadlessDashboard("default", [], size: size)
    for case .press(let key) in try! KeyScript(keys).steps { live.press(key) }
    let scene = Scene(live.simulation, live.state, lesson: nil)
    let rows = KeyTable(scene, size: size) { [] }.reachableRows
      .filter { $0.priority <= priority && $0.name != "Esc" }
    return table("key", "effect", rows.compactMap { row in row.help.map { (code(row.name), $0) } })
  }

  /// The lessons that cite each work.
  private static let sources: String = {
    var lessons: [Substring: [String]] = [:]
    for (id, scenario) in try! Catalog.lessons() {
      for work in Set((scenario.lesson?.sources ?? []).map { $0.prefix { $0 != ":" } }) {
        lessons[work, default: []].append(code(id))
      }
    }
    let rows = lessons.map { (String($0), $1.joined(separator: ", ")) }
    return table("source", "lessons", rows.sorted { $0.0.lowercased() < $1.0.lowercased() })
  }()

  private static let exitCodes = "## Exit codes\n\n" + table("code", "meaning", ExitCode.meanings)

  /// The sections of settings and metrics that only single lessons use.
  private static let props: Set<Substring> = ["realtime", "bank", "feed", "tickets", "posts"]

  /// A heading and a table for each section, in the order in which the sections first occur. The
  /// lessons' props come last.
  private static func sections<Item>(
    of items: [Item], by section: (Item) -> String, level: String = "##", table: ([Item]) -> String
  ) -> String {
    var names: [String] = []
    for name in items.map(section) where !names.contains(name) { names.append(name) }
    let isProp = { (name: String) in name.split(separator: ".").contains(where: props.contains) }
    names = names.filter { !isProp($0) } + names.filter(isProp)
    return names.map { name in "\(level) \(name)\n\n" + table(items.filter { section($0) == name })
    }
    .joined(separator: "\n\n")
  }

  /// The index's groups, by the first page of each.
  private static func section(of page: Topic) -> String {
    let groups = [
      "guide": "Start", "scenarios": "Reference", "lessons": "Writing lessons",
      "traces": "Other tools", "model": "How far to trust it",
    ]
    let pages = Topic.all.prefix { $0.name != page.name } + [page]
    return pages.compactMap { groups[$0.name] }.last!
  }

  private static func section(of metric: ConditionMetric) -> String {
    if case .clients = metric.source { return "Clients" }
    let prefix = metric.name.prefix { $0 != "." }
    let isFamily = MetricCatalog.all.count { $0.name.hasPrefix(prefix + ".") } >= 3
    return isFamily ? String(prefix) : "The cluster"
  }

  private static func section(of setting: SettingDefinition) -> String {
    setting.path.split(separator: ".").dropLast().joined(separator: ".")
  }

  private static func heading(_ entry: (group: String, binding: KeyBinding)) -> String {
    if case .panel(let panel) = entry.binding.context {
      "In the \(panel.rawValue) panel"
    } else {
      entry.group
    }
  }

  /// One row for each binding, except that the panels' digits share one.
  private static func rows(of bindings: [KeyBinding]) -> [(String, String)] {
    bindings.compactMap { binding in
      guard case .panel = binding.intent else {
        let word = binding.keys.isEmpty ? nil : binding.word
        return (code(binding.shown), binding.help + (word.map { " `:\($0)`" } ?? ""))
      }
      return binding.shown == "1" ? ("`1` to `9`", Keymap.digitsHelp) : nil
    }
  }

  /// Options that an earlier command has in the same words are only named.
  private static func section(_ command: Command) -> String {
    let earlier = Program.commands.prefix { $0.name != command.name }.flatMap(\.options)
    let all = command.options.filter { $0.name != "help" }
    let own = all.filter { option in
      !earlier.contains { $0.usage == option.usage && $0.meaning == option.meaning }
    }
    let shared = all.filter { option in !own.contains { $0.name == option.name } }.map {
      code($0.usage)
    }
    let parts = [
      "## \(command.synopsis)\n\n\(command.summary).",
      own.isEmpty ? "" : table("option", "meaning", own.map { (code($0.usage), $0.meaning) }),
      shared.isEmpty ? "" : "As above: \(shared.joined(separator: ", ")).",
      command.notes.isEmpty ? "" : "```text\n\(command.notes)\n```",
    ]
    return parts.filter { !$0.isEmpty }.joined(separator: "\n\n")
  }

  private static func code(_ text: some StringProtocol) -> String { "`\(text)`" }

  /// The dials of five nodes, under each of the settings that bring up other dials.
  private static let dials: String = {
    let examples: [[(path: String, value: String)]] = [
      [], [("membership.detector", "phi")], [("membership.detector", "swim")],
      [("cache.enabled", "false")], [("storage.engine", "raft")],
      [("storage.engine", "primary-replica"), ("replication.decider", "members")],
    ]
    let clusters = examples.map { changes in
      try! Simulation(
        ClusterConfiguration(
          name: "example", locations: [.init(name: "here")],
          nodes: (1...5).map { .init(name: "n\($0)", location: "here") },
          settings: Dial.Value("", setting: changes).applied(to: Settings())))
    }
    var rows: [[String]] = []
    for (number, panel) in [(2, PanelID.ring), (3, .nodes), (4, .quorum), (5, .cache)] {
      for dial in clusters.flatMap(PanelCatalog.panel(panel).dials) {
        let name = "\(number) \(dial.title.capitalizedFirst)"
        guard !rows.contains(where: { $0[0] == name }) else { continue }
        rows.append([name, dial.trade.sentence])
      }
    }
    return table(["panel and dial", "usual trade-off"], rows)
  }()

  private static func table(_ left: String, _ right: String, _ rows: [(String, String)]) -> String {
    table([left, right], rows.map { [$0, $1] })
  }

  private static func table(_ headings: [String], _ rows: [[String]]) -> String {
    func line(_ cells: [String]) -> String {
      "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
    }
    return ([line(headings), "|" + headings.map { _ in "---|" }.joined()] + rows.map(line)).joined(
      separator: "\n")
  }
}
