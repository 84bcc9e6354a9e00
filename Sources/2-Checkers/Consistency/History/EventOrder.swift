/// An event of a history that can be sorted by its timestamp or by its sequence number.
public protocol OrderedEvent {
  var process: Int64 { get }
  var isInvocation: Bool { get }
  /// The event's time in nanoseconds. An event without a timestamp uses the time of the previous
  /// event.
  var time: Int64 { get }
  /// The event's position among all events of the run; negative if unknown.
  var index: Int64 { get }
}

/// A way to order the events in a history file.
///
/// Line order can be wrong if the file was sorted, concatenated or written by several threads.
/// Timestamps can be coarse or wrong. So a file may have two plausible orders, and a violation is
/// certain only if it occurs in both.
public enum EventOrder: Equatable, Sendable {
  /// The events happened in the order in which the file lists them.
  case lines
  case index
  /// The events happened in timestamp order. If `areTiesOpen` is true, events with the same time
  /// may have happened in any order.
  case times(areTiesOpen: Bool)

  /// The orders in which the events may have happened, most likely first.
  ///
  /// - Parameter keepsOrder: Whether the events were written to the file as they happened, as
  ///   Jepsen does.
  public static func candidates(
    _ events: ContiguousArray<some OrderedEvent>, keepsOrder: Bool, hasTimes: Bool
  ) -> [EventOrder] {
    if let first = events.first, first.index >= 0, events.allSatisfy({ $0.index >= 0 }) {
      return [.index]
    }
    if !hasTimes { return [.lines] }
    let times = EventOrder.times(areTiesOpen: !keepsOrder)
    var last: [Int64: Int] = [:]
    var isSorted = true
    var hasTies = false
    for position in events.indices.dropFirst() {
      isSorted = isSorted && events[position].time >= events[position - 1].time
      hasTies =
        hasTies
        || events[position].time == events[position - 1].time && events[position].isInvocation
          && !events[position - 1].isInvocation
          && events[position].process != events[position - 1].process
    }
    if isSorted { return keepsOrder || !hasTies ? [.lines] : [.lines, times] }
    for (position, event) in events.enumerated() { last[event.process] = position }
    // Detect a file made by concatenating logs. In such a file, time jumps backward where two logs
    // meet, and no process has events on both sides of the jump.
    var latest = 0
    var isJoined = true
    for position in events.indices {
      if position > 0, events[position].time < events[position - 1].time, latest >= position {
        isJoined = false
        break
      }
      latest = max(latest, last[events[position].process]!)
    }
    if isJoined { return [times] }
    return keepsOrder ? [.lines, times] : [times, .lines]
  }

  public func sorted<Event: OrderedEvent>(
    _ events: ContiguousArray<Event>
  ) -> ContiguousArray<Event> {
    switch self {
    case .lines: return events
    case .index: return Self.sorted(events, by: \.index)
    case .times(let areTiesOpen):
      var sorted = Self.sorted(events, by: \.time)
      if areTiesOpen { Self.openTies(&sorted) }
      return sorted
    }
  }

  private static func sorted<Event: OrderedEvent>(
    _ events: ContiguousArray<Event>, by position: (Event) -> Int64
  ) -> ContiguousArray<Event> {
    let isSorted = zip(events, events.dropFirst()).allSatisfy { position($0) <= position($1) }
    if isSorted { return events }
    let order = events.indices.sorted { (position(events[$0]), $0) < (position(events[$1]), $1) }
    return ContiguousArray(order.map { events[$0] })
  }

  /// Reorders events that have the same timestamp, so that invocations come before other processes'
  /// completions. An operation that starts at the instant when another ends then counts as
  /// concurrent with it.
  private static func openTies<Event: OrderedEvent>(_ events: inout ContiguousArray<Event>) {
    var start = 0
    while start < events.count {
      var end = start + 1
      while end < events.count, events[end].time == events[start].time { end += 1 }
      if end - start > 1 {
        var seen: Set<Int64> = []
        var first: [Event] = []
        var rest: [Event] = []
        for event in events[start..<end] {
          let isFirst = seen.insert(event.process).inserted
          if isFirst, event.isInvocation { first.append(event) } else { rest.append(event) }
        }
        events.replaceSubrange(start..<end, with: first + rest)
      }
      start = end
    }
  }

  /// Swaps an operation's invocation and completion if the completion is listed first.
  public static func untangled<Event: OrderedEvent>(
    _ events: ContiguousArray<Event>
  ) -> ContiguousArray<Event> {
    var events = events
    var isOpen: Set<Int64> = []
    var early: [Int64: Int] = [:]
    for position in events.indices {
      let process = events[position].process
      if events[position].isInvocation {
        if let first = early.removeValue(forKey: process) {
          events.swapAt(first, position)
        } else {
          isOpen.insert(process)
        }
      } else if isOpen.remove(process) == nil {
        early[process] = position
      }
    }
    return events
  }
}
