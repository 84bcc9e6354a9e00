import CellUI
import ClusterSim

// These dialogs are plain lists or text, so they need no type of their own.
extension Overlay.Kind {
  /// The help dialog, which lists the keyboard shortcuts that currently work.
  static let help = Self("keys") { HelpDialog.dialog($0, $1, $2) }
  static let settings = Self("settings") { overlay, scene, _ in overlay.settings(scene) }
  public static let lessons = Self("learn") { overlay, scene, lessons in
    LearnMenu(overlay, scene.state.learn, lessons())
  }
  /// The glossary of metrics and terms.
  static let definitions = Self("definitions") { overlay, _, _ in overlay.definitions() }
  /// The dialog that compares the values that formulas predict with the measured values.
  static let predictions = Self("predictions") { overlay, scene, _ in overlay.predictions(scene) }

  public static func details(_ detail: Detail) -> Self {
    Self("details", detail: detail) { overlay, scene, _ in
      switch detail {
      case .node(let id): NodeDialog(id, scene)
      case .violation(let index): ViolationDialog(index, scene)
      default: overlay.text(detail, scene)
      }
    }
  }
}

extension Overlay {
  fileprivate func text(_ detail: Detail, _ scene: Scene) -> TextDialog {
    TextDialog(
      title: DetailText.title(detail, scene), width: 96,
      lines: { DetailText.lines(detail, scene, width: $0) }, first: row)
  }

  /// The rows of the settings, with the setting of each and whether it has a dial.
  private static func settingRows(_ scene: Scene, offersDials: Bool)
    -> (rows: [ListRow], settings: [(setting: SettingDefinition, hasDial: Bool)])
  {
    // The most relevant settings come first. Settings that have no effect appear only in search
    // results.
    let groups: [(name: String, settings: [SettingDefinition])] = [
      ("Try these first", []), ("Other settings in use", []),
      ("Fixed at startup: a change restarts the cluster", []), ("No effect in this cluster", []),
    ]
    let all = SettingCatalog.all.reduce(into: groups) { groups, setting in
      let group =
        setting.ignored(in: scene.settings) != nil
        ? 3 : !setting.live ? 2 : Self.featuredSettings.contains(setting.path) ? 0 : 1
      groups[group].settings.append(setting)
    }.flatMap { group in group.settings.map { (group: group.name, setting: $0) } }
    let dialed = offersDials ? DialSelection.settings(in: scene.simulation) : []
    func hasDial(_ setting: SettingDefinition) -> Bool {
      dialed.contains { $0.path == setting.path }
    }
    let rows = all.map { group, setting in
      let isIgnored = setting.ignored(in: scene.settings) != nil
      return ListRow(
        group: group, name: setting.path,
        text: "\(setting.meaning(in: scene.settings)): \(setting.kind.range)",
        values: [
          (hasDial(setting) ? .soft("dial  ") : "") + .strong(setting.text(in: scene.settings))
        ],
        isDimmed: isIgnored,
        isHiddenUntilSearch: isIgnored)
    }
    return (rows, all.map { ($0.setting, hasDial($0.setting)) })
  }

  fileprivate func settings(_ scene: Scene) -> ListDialog {
    let offersDials = scene.lesson?.stage != .asking
    let (rows, all) = cached(for: scene.settings, offersDials) {
      Self.settingRows(scene, offersDials: offersDials)
    }
    var dialog = ListDialog(
      "Settings", width: 116, self, rows: rows, enterLabel: "change"
    ) { index, reducer in
      // Keep the list dialog open behind the text input.
      reducer.state.overlays.append(self)
      reducer.edit(all[index].setting)
    }
    dialog.enterHelp = "Type a new value for the selected setting."
    let chosen = dialog.chosenIndex.map { all[$0] }
    dialog.extraKeys = [
      ScreenKey(
        "Tab", "open its dial", help: "Compare what each value of the setting gains and costs.",
        refusal: chosen?.hasDial == true
          ? nil : "This setting has no dial. Type dial to list those that have one."
      ) { _, reducer in
        if let problem = chosen.flatMap({ reducer.openDial(changing: $0.setting.path) }) {
          return reducer.say(.note, problem)
        }
        reducer.state.overlays = []
      }
    ]
    return dialog
  }

  private static let featuredSettings = [
    "workload.rate", "workload.read_share", "storage.n", "storage.r", "storage.w",
    "storage.read_repair", "storage.hints", "replication.mode", "replication.failover",
    "cache.enabled", "cache.ttl", "client.retries", "client.timeout", "network.between",
    "network.loss",
  ]

  fileprivate func definitions() -> ListDialog {
    ListDialog(
      "Definitions", width: 116, self,
      rows: cached(for: kind) {
        Definitions.all.map { ListRow(group: $0.group, name: $0.term, text: $0.meaning) }
      },
      enterLabel: ""
    ) { _, _ in }
  }

  fileprivate func predictions(_ scene: Scene) -> ListDialog {
    let all = scene.predictions
    let rows = all.map { prediction in
      let unit = prediction.unit
      let isTrusted = prediction.predicted != nil && prediction.violatedAssumptions.isEmpty
      return ListRow(
        name: prediction.title,
        text: prediction.violatedAssumptions.first.map { "assumes \($0)" } ?? "",
        values: [
          .strong(unit.text(prediction.measured)), Phrase(unit.text(prediction.predicted)),
          .soft(unit.text(prediction.difference)),
        ], isDimmed: !isTrusted, isHiddenUntilSearch: !isTrusted)
    }
    return ListDialog(
      "Predictions", width: 110, columns: ["measured", "predicted", "difference"], self,
      rows: rows, rest: "hidden because their assumptions are violated; type to search",
      enterLabel: "show the formula"
    ) { index, reducer in
      reducer.state.overlays.append(self)
      reducer.state.overlays.append(.details(.prediction(all[index].name)))
    }
  }
}
