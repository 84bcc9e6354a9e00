import CellUI

extension Overlay {
  /// Asks whether to close a cluster that could not be saved, to make room for what `command` opens.
  public static func closing(
    _ cluster: OpenCluster, because reason: String, for command: AppCommand
  ) -> Overlay {
    let text =
      "To open another cluster, this one has to close (\(cluster.summary)). "
      + "What you did in it would be lost, because it can't be saved: \(reason)"
    return Overlay(
      Kind("closing") { overlay, _, _ in
        // Enter has just been pressed in the menu, and a second one must not destroy anything.
        let discard = ScreenKey("D", "discard it") { _, reducer in
          reducer.state.pop()
          reducer.commands += [.discard(cluster.id), command]
        }
        return TextDialog(
          title: "Close \(cluster.title)?", width: 72,
          lines: { TextWrap.lines(text, width: $0).map { .init(text: $0, style: .text) } },
          first: overlay.row, keys: [discard, .close("keep it")])
      })
  }
}
