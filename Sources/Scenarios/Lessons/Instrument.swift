/// A dashboard panel that a lesson keeps on screen even if the terminal is small.
public enum Instrument: String, CaseIterable, Sendable {
  case ring, gossip, quorum, cache
}

extension LessonRunner {
  /// The dashboard panel to keep on screen. The current step's choice overrides the lesson's.
  public var instrument: Instrument? {
    (step ?? lesson.steps.last)?.instrument ?? lesson.instrument
  }
}
