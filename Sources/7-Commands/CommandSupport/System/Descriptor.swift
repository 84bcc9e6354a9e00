import FileFormats
import Platform

/// Writes to standard output, standard error and other open files.
public enum Descriptor {
  /// Writes all of `text`. Throws a `Failure` that names `what` if the write fails, or if SIGINT or
  /// SIGTERM arrives while the write is blocked.
  public static func write(_ text: String, to file: FileDescriptor, what: String) throws(Failure) {
    do { try file.write(text) } catch { throw Failure(what, error) }
  }

  /// Prints a command's output. Control characters are replaced, because the output may contain
  /// untrusted text. Set `isTrusted` to keep them, for example in colored output.
  public static func print(_ text: String, isTrusted: Bool = false) throws(Failure) {
    let text = isTrusted ? text : Sanitized.report(text)
    try write(text, to: .standardOutput, what: "standard output")
  }

  /// Prints a diagnostic to standard error, sanitized as in `print`. Write errors are ignored
  /// because there is nowhere left to report them.
  public static func printError(_ text: String, isTrusted: Bool = false) {
    try? FileDescriptor.standardError.write(isTrusted ? text : Sanitized.report(text))
  }

  /// Prints a one-line note to standard error.
  public static func note(_ text: String) {
    printError("clustertop: note: \(Sanitized.line(text))\n")
  }
}
