/// A panel of the dashboard that a lesson keeps on screen, however small the terminal is.
public enum Instrument: String, CaseIterable, Sendable {
  case ring, gossip, quorum, cache
}

extension LessonRunner {
  /// The dashboard panel to keep on screen. The current step's choice overrides the lesson's.
  public var instrument: Instrument? {
    (step ?? lesson.steps.last)?.instrument ?? lesson.instrument
  }
}
