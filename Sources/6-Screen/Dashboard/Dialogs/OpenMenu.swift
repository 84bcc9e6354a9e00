import CellUI
import ClusterSim
import Products
import ScenarioFiles

/// A cluster that can be opened by name.
public struct ClusterEntry: Equatable, Sendable {
  public var name: String
  public var about: String

  public init(name: String, about: String) {
    self.name = name
    self.about = about
  }

  /// What the menu calls a built-in scenario, a product or an engine, if it has a title there.
  public static func title(of scenario: Scenario) -> String? {
    if scenario.name == scenario.product { return Product.find(scenario.name)?.title }
    let engine = scenario.configuration.settings.storage.engine
    if scenario.name == engine.rawValue { return engine.title }
    let title = OpenMenu.featured.first { $0.file == scenario.name }?.name
    // A user's file may have the same name.
    return title != nil && (try? Catalog.builtIn(scenario.name))?.about == scenario.about
      ? title : nil
  }

  /// All built-in clusters except those of lessons, grouped by architecture. They are loaded on
  /// first use.
  static let builtIn: [(design: String, entry: ClusterEntry)] = {
    let all = Catalog.names.compactMap { name -> (design: String, entry: ClusterEntry)? in
      guard let scenario = try? Catalog.builtIn(name), scenario.lesson == nil else { return nil }
      return (
        OpenMenu.design(scenario.configuration.settings),
        ClusterEntry(name: name, about: scenario.about)
      )
    }
    return OpenMenu.designs.flatMap { design in all.filter { $0.design == design } }
  }()
}

extension Scenario {
  /// The built-in figures and published results. They are loaded on first use.
  static let staged = (Catalog.figureNames + Catalog.publishedNames).compactMap {
    try? Catalog.builtIn($0)
  }
}

extension Settings.Engine {
  public var title: String { record?.title ?? "Leaderless" }
}

/// What the main loop has found out for the menu of clusters.
public struct OpenMenuState: PageState {
  /// The user's own scenarios.
  public var ownClusters: [ClusterEntry] = []
  /// The file of the cluster that the user last described or pasted.
  public var lastCluster: ClusterEntry?

  public init() {}
}

/// Offers clusters to open: the user's own, the databases, the current cluster with another
/// engine, and the built-in clusters.
enum OpenMenu {
  /// The built-in clusters that the menu shows before the user searches. Each has a display name
  /// that says what it demonstrates, and a summary that fits beside it on 80 columns.
  fileprivate static let featured: [(file: String, name: String, summary: String)] = [
    ("sandbox", "Three empty nodes", "A sandbox: you deliver each message."),
    ("default", "Eight nodes", "Two replicas in the east, one in the west."),
    ("thousand-nodes", "A thousand nodes", "Gossip spreads the news of a death."),
    ("global-write", "Three data centers", "Local quorums on three continents."),
    ("web-shop", "Full-stack web shop", "Every tier, from DNS to the database."),
    ("failover-async", "Failover loses writes", "A primary dies ahead of its replicas."),
    ("split-brain", "Split brain", "Two primaries accept writes at once."),
    ("multi-primary-conflict", "Write conflicts", "Both sides write to the same keys."),
    ("raft-dc-outage", "Raft loses a data center", "The other two elect new leaders."),
    ("gray-failure", "Gray failure", "A node sends heartbeats but serves nothing."),
    ("hot-key", "Hot key", "One key overloads its three replicas."),
    ("stampede", "Cache stampede", "Cache misses flood the database."),
    ("retry-storm", "Retry storm", "Retries keep an overload going."),
  ]

  /// The headings for the built-in clusters that are not featured, in display order. The menu lists
  /// these clusters after the featured ones.
  static let designs = (Settings.Engine.allCases.map(\.title) + ["With web servers in front"])
    .map { "Other clusters: " + $0 }

  static func design(_ settings: Settings) -> String {
    if settings.path.servers > 0 { return designs[designs.count - 1] }
    return designs[Settings.Engine.allCases.firstIndex(of: settings.storage.engine)!]
  }

  /// The rows, with the command and the description of each.
  private static func rows(_ menu: OpenMenuState, _ scene: Scene)
    -> (rows: [ListRow], commands: [AppCommand], descriptions: [String])
  {
    var rows: [ListRow] = []
    var commands: [AppCommand] = []
    var descriptions: [String] = []
    func add(
      _ group: String, _ name: String, _ text: String, _ command: AppCommand,
      about: String? = nil, isHiddenUntilSearch: Bool = false,
      id: String = "", alias: String? = nil
    ) {
      rows.append(
        ListRow(
          group: group, name: name, text: text,
          isHiddenUntilSearch: isHiddenUntilSearch,
          keywords: [about, alias].compactMap { $0 }.joined(separator: " "), id: id))
      descriptions.append(about ?? text)
      commands.append(command)
    }
    add("", "My own cluster", "Answer five questions, or paste a status.", .showMyClusterForm)
    if let last = menu.lastCluster {
      add(
        "", "My last cluster", last.about, .open(last.name),
        about: "The cluster that you last described or pasted. Del forgets it.")
    }
    let left = scene.status.openClusters.filter { $0.role != .shown }
    for open in left.filter({ $0.role == .previous }) + left.filter({ $0.role != .previous }) {
      var command = AppCommand.switchTo(open.id)
      if case .lesson(let id) = open.role { command = .lesson(.start(id: id)) }
      // Going back doesn't lengthen the way back, as switching does.
      if open.role == .previous { command = .returnToCluster }
      add(
        "Still open", open.title, open.summary + (open.role == .previous ? " (shortcut: b)" : ""),
        command, about: "Continue where you left off.")
    }
    for own in menu.ownClusters {
      add("Your files", own.name, "", .open(own.name), about: own.about)
    }
    for product in DatabaseRow.products {
      let row = DatabaseRow(product, scene.status)
      rows.append(
        ListRow(
          group: row.group, name: product.title, text: row.note, values: row.values,
          keywords: product.aliases.joined(separator: " "), id: product.id,
          nameWidth: DatabaseRow.nameWidth))
      descriptions.append(row.details)
      commands.append(.open(product.id))
    }
    for engine in Settings.Engine.allCases {
      add(
        "This cluster with another engine", engine.title,
        engine == scene.settings.storage.engine ? "In use." : "", .openEngine(engine),
        about: engine.record?.about
          ?? "Any node accepts writes, and reads use a quorum, as in Cassandra.")
    }
    let clusters = ClusterEntry.builtIn
    for (file, name, summary) in featured {
      guard let entry = clusters.first(where: { $0.entry.name == file })?.entry else { continue }
      add("Clusters", name, summary, .open(file), about: entry.about, id: file)
    }
    for scenario in Scenario.staged {
      guard let source = scenario.source else { continue }
      let isFigure = if case .figure = source { true } else { false }
      add(
        isFigure ? "Textbook figures" : "Published results",
        scenario.story?.title ?? scenario.name, source.text,
        .open(scenario.name), about: scenario.about, isHiddenUntilSearch: !isFigure,
        id: scenario.name, alias: scenario.story?.alias)
    }
    for (design, entry) in clusters where !featured.contains(where: { $0.file == entry.name }) {
      add(design, entry.name, "", .open(entry.name), about: entry.about, isHiddenUntilSearch: true)
    }
    return (rows, commands, descriptions)
  }

  static func dialog(_ overlay: Overlay, _ scene: Scene) -> ListDialog {
    let menu = overlay[OpenMenuState.self]
    let (rows, commands, descriptions) = overlay.cached(
      for: menu, scene.status.openClusters, scene.settings.storage.engine,
      scene.status.databaseResults.count
    ) { Self.rows(menu, scene) }
    var dialog = ListDialog(
      "Open", width: 96, columns: DatabaseRow.columns, overlay, rows: rows, enterLabel: "open"
    ) { index, reducer in
      // Esc returns to the menu from a figure or a lesson.
      reducer.state.overlays.append(overlay)
      reducer.commands.append(commands[index])
    }
    dialog.extraKeys = [
      .typing(
        "Paste", "", help: "Read your cluster from a pasted status table.", accepts: \.isStatusTable
      ) { if case .paste(let text) = $0 { $1.importCluster(text) } }
    ]
    if let last = menu.lastCluster, dialog.chosenIndex.map({ commands[$0] }) == .open(last.name) {
      dialog.extraKeys.append(
        ScreenKey("Del", "forget", .high, help: "Delete the stored copy of your last cluster.") {
          $1.commands.append(.forgetMyCluster)
        })
    }
    dialog.detail = (rows: 3, text: dialog.chosenIndex.map { descriptions[$0] } ?? "")
    (dialog.corner, dialog.legend) = (DatabaseRow.title, DatabaseRow.legend)
    dialog.pinned = dialog.chosenIndex.flatMap { product(of: rows[$0]) }
      .flatMap { DatabaseRow($0, scene.status).other }
    return dialog
  }

  private static func product(of row: ListRow) -> Product? {
    row.values.isEmpty ? nil : Product.find(row.id)
  }

  /// The runs that the menu shows, those of the selected row first.
  fileprivate static func runs(_ overlay: Overlay, _ scene: Scene) -> [DatabaseComparison.Run] {
    let dialog = dialog(overlay, scene)
    let chosen = dialog.listedRows.dropFirst(overlay.row).prefix(1).compactMap(product)
    return chosen.flatMap { [.init($0), .init($0, isSwitched: true)] }
      + dialog.listedRows.compactMap(product).map { .init($0) }
  }
}

extension Scene {
  /// The runs of the table of databases that the open page shows, the most urgent first.
  public var wantedDatabaseRuns: [DatabaseComparison.Run] {
    if let menu = state[page: .open] { return OpenMenu.runs(menu, self) }
    let own = lesson?.lesson.steps.compactMap { $0.database.flatMap(Product.find) } ?? []
    return (own + DatabaseRow.products).map { .init($0) }
  }
}
