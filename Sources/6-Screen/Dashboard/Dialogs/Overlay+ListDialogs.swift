import CellUI
import ClusterSim

// These dialogs are plain lists, so they need no type of their own.
extension Overlay {
  /// The rows of the settings, with the setting of each and whether it has a dial.
  private static func settingRows(_ scene: Scene, offersDials: Bool)
    -> (rows: [ListRow], settings: [(setting: SettingDefinition, hasDial: Bool)])
  {
    // The most relevant settings come first. Settings that have no effect appear only in search
    // results.
    let headings = [
      "Try these first", "Other settings in use", "Fixed at startup: a change restarts the cluster",
      "No effect in this cluster",
    ]
    func group(_ setting: SettingDefinition) -> Int {
      if setting.ignored(in: scene.settings) != nil { return 3 }
      return !setting.live ? 2 : featuredSettings.contains(setting.path) ? 0 : 1
    }
    let dialed = offersDials ? DialSelection.settings(in: scene.simulation).map(\.path) : []
    let all = Dictionary(grouping: SettingCatalog.all, by: group).sorted { $0.key < $1.key }
      .flatMap(\.value).map { (setting: $0, hasDial: dialed.contains($0.path)) }
    let names = SettingName.all(scene.simulation, product: nil)
    let rows = all.map { setting, hasDial in
      let group = group(setting)
      return ListRow(
        group: headings[group], name: setting.path,
        text: "\(setting.meaning(in: scene.settings)): \(setting.kind.range)",
        values: [(hasDial ? .soft("dial  ") : "") + .strong(setting.text(in: scene.settings))],
        isDimmed: group == 3, isHiddenUntilSearch: group == 3,
        id: names.first { $0.setting.path == setting.path }?.names.joined(separator: " ") ?? "")
    }
    return (rows, all)
  }

  func settings(_ scene: Scene) -> ListDialog {
    let offersDials = scene.lesson?.stage != .asking
    let (rows, all) = cached(for: scene.settings, offersDials) {
      Self.settingRows(scene, offersDials: offersDials)
    }
    var dialog = ListDialog(
      "Settings", width: 116, self, rows: rows, enterLabel: "change"
    ) { index, reducer in
      // Keep the list dialog open behind the text input.
      reducer.state.overlays.append(self)
      reducer.edit(SettingName(all[index].setting))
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

  func predictions(_ scene: Scene) -> ListDialog {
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
      reducer.state.overlays += [self, .details(.prediction(all[index].name))]
    }
  }
}
