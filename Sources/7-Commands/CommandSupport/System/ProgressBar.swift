import Formatting
import Platform

/// A progress bar shown on standard error during long work. It is hidden if standard error is not a
/// terminal.
public struct ProgressBar {
  private let label: String
  private let isShown = FileDescriptor.standardError.isTerminal
  private var lastDrawn: Int64 = 0
  private var drawnColumns = 0
  private static let interval: Int64 = 100_000_000
  private static let width = 30

  public init(_ label: String) { self.label = label }

  /// Repeats `step` behind a bar, unless a signal asks the program to stop.
  ///
  /// - Parameter step: Returns the share of the work that is done, or nil if there was none left.
  public static func repeating(_ label: String, _ step: () -> Double?) throws(Failure) {
    var bar = ProgressBar(label)
    defer { bar.clear() }
    while let share = step() {
      bar.show(share)
      try StopSignal.check()
    }
  }

  /// Shows that `share` (0 to 1) of the work is done.
  public mutating func show(_ share: Double) {
    guard isDue else { return }
    let filled = Int(share * Double(Self.width))
    let bar =
      String(repeating: "#", count: filled) + String(repeating: ".", count: Self.width - filled)
    draw("\(label) [\(bar)] \(Int(share * 100))%")
  }

  /// Shows a running count, for work whose total is unknown.
  public mutating func show(_ count: Int, of what: String) {
    guard isDue else { return }
    draw("\(label): \(NumberFormat.count(count)) \(what)")
  }

  private var isDue: Bool { isShown && Clock.wall - lastDrawn >= Self.interval }

  private mutating func draw(_ line: String) {
    lastDrawn = Clock.wall
    drawnColumns = max(drawnColumns, line.utf8.count)
    Descriptor.printError("\r" + line, isTrusted: true)
  }

  /// Erases the bar.
  public mutating func clear() {
    guard drawnColumns > 0 else { return }
    Descriptor.printError(
      "\r" + String(repeating: " ", count: drawnColumns) + "\r", isTrusted: true)
    drawnColumns = 0
  }
}
