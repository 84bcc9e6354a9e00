/// Commands from earlier versions that have been replaced. They still work as before.
enum RetiredKeys {
  static let words: [String: Intent] = [
    "topology": .show(.details(.topology)), "leave-lesson": .lessonLeave,
    "restart-lesson": .lessonRetry, "afresh": .reset, "other-future": .switchFork,
    "futures": .compareForks, "copies": .toggleQuorum, "again": .lessonRetry, "layout": .zoom,
    "toggle-quorum": .toggleQuorum,
  ]
}
