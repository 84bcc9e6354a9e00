/// Detects a loop of events that take no virtual time.
struct StandstillCheck {
  /// The most events that one instant may have. A thawed host's backlog stays far below this.
  var limit = 1 << 24
  private var since = (time: Instant.zero, events: 0)
  private(set) var isStuck = false

  mutating func note(now: Instant, events: Int) {
    if now != since.time { since = (now, events) }
    if events - since.events > limit { isStuck = true }
  }
}
