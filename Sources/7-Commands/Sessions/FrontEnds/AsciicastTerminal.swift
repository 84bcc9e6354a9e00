import CellUI
import CommandSupport
import FileFormats
import Formatting
import Platform

/// A terminal wrapper that also records its output to a file in asciinema's format, version 2
/// (docs.asciinema.org/manual/asciicast/v2).
package final class AsciicastTerminal: Terminal {
  private let inner: any Terminal
  private let start = Clock.wall
  private var theme: Theme
  private var shown: CellGrid?
  private var writer: Writer

  /// Writes lines to the output file and remembers the first write error.
  private struct Writer: ~Copyable {
    var file: OutputFile
    let path: String
    /// The first write error. Once it is set, nothing more is written.
    var failure: Failure?

    mutating func add(_ value: JSONValue) {
      guard failure == nil else { return }
      do throws(Failure) { try file.write(value.text + "\n") } catch { failure = error }
    }

    /// Finishes the file. After a write error, such as a full disk, keeps the lines that were
    /// written in full, unless they would replace an earlier file, and then throws that error.
    mutating func finish() throws(Failure) {
      do throws(Failure) {
        if failure == nil { return try file.finish() }
      } catch { failure = error }
      if let failure, let old = FileSystem.status(path), old.kind == .regular, old.size > 0 {
        throw Failure("\(failure.message); the file is unchanged")
      }
      let kept = file.truncateToCompleteLines()
      try file.finish()
      if let failure {
        throw Failure(
          "\(failure.message); the screen recording is truncated after \(counted(kept, "line"))")
      }
    }
  }

  /// Starts recording to `path`. Throws `Failure` if that file can't be written.
  package init(_ inner: any Terminal, _ theme: Theme, path: String, title: String) throws(Failure) {
    self.inner = inner
    self.theme = theme
    writer = Writer(file: try OutputFile(path), path: path)
    writer.add(
      .object([
        ("version", .integer(2)), ("width", .integer(inner.size.width)),
        ("height", .integer(inner.size.height)), ("title", .string(title)),
        ("env", .object([("TERM", .string("xterm-256color"))])),
      ]))
  }

  private func add(_ code: String, _ text: String) {
    let seconds = Double((Clock.wall - start) / 1_000_000) / 1000
    writer.add(.array([.number(seconds), .string(code), .string(text)]))
  }

  package func present(_ grid: CellGrid, cursor: Point?, cursorVisible: Bool) {
    inner.present(grid, cursor: cursor, cursorVisible: cursorVisible)
    if let shown, shown.size != grid.size { add("r", "\(grid.width)x\(grid.height)") }
    let text = grid.escapes(after: shown, theme)
    // Hide the cursor in the first frame, because it would flicker during playback.
    if !text.isEmpty { add("o", (shown == nil ? "\u{1B}[?25l" : "") + text) }
    shown = grid
  }

  package func setTheme(_ theme: Theme) {
    inner.setTheme(theme)
    self.theme = theme
    shown = nil
  }

  /// Renames the temporary file to its final path. Throws `Failure` if part of the recording could
  /// not be written.
  package func finish() throws(Failure) { try writer.finish() }

  package var size: Size { inner.size }
  package var glyphs: Glyphs { inner.glyphs }
  package var pendingSignal: Int32? { inner.pendingSignal }
  package func readKey(milliseconds: Int?) -> Key? { inner.readKey(milliseconds: milliseconds) }
  package func setMouse(_ on: Bool) { inner.setMouse(on) }
  package func suspend() { inner.suspend() }
  package func redraw() { inner.redraw() }
  package func close() { inner.close() }
}
