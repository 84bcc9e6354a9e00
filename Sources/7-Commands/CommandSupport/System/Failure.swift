import FileFormats
import Platform
import ScenarioFiles

/// An error that ends the program. It has an exit code and a one-line message for standard error.
public struct Failure: Error {
  public let message: String
  public let code: Int32
  /// The messages for the input's other mistakes, one line each.
  public private(set) var otherMessages: [String] = []

  /// Creates the failure that reports all of a file's mistakes.
  public init(_ error: ScenarioError) {
    self.init(error.description)
    otherMessages = error.others.map(\.description)
  }

  /// Creates a failure whose exit code, by default, means invalid input or arguments.
  public init(_ message: String, code: Int32 = ExitCode.invalidInput) {
    self.message = message
    self.code = code
  }

  /// Creates the failure for a system call on the file `name`.
  public init(_ name: String, _ error: SystemError) {
    if error == .brokenPipe {
      // The process that reads our output has closed the pipe, as `head` does. Exit without an
      // error message.
      self = .signal(SIGPIPE)
    } else if error == .interrupted, let number = StopSignal.pending {
      self = .signal(number)
    } else {
      self.init("\(name): \(error)")
    }
  }

  /// Creates a `Failure` for an error in reading the file `name`. If a signal interrupted the read,
  /// the signal is reported instead.
  public init(_ name: String, _ error: ReadError) {
    let position = error.position.map { ":\($0.line):\($0.column)" } ?? ""
    self = StopSignal.pending.map(Self.signal) ?? Failure("\(name)\(position): \(error.message)")
  }

  /// Creates the failure for a check that did not pass.
  public static func checkFailed(_ message: String) -> Failure {
    Failure(message, code: ExitCode.checkFailed)
  }

  /// Creates a failure that means that a signal interrupted the command. The failure has an exit
  /// code but no message.
  static func signal(_ number: Int32) -> Failure { Failure("", code: 128 + number) }
}

extension StopSignal {
  /// Throws a `Failure` if a signal such as SIGINT has asked the program to stop.
  public static func check() throws(Failure) {
    if let number = pending { throw .signal(number) }
  }
}

public enum ExitCode {
  public static let success: Int32 = 0
  /// Something that the command checks did not pass. For example, a lesson failed or an objective
  /// was missed.
  public static let checkFailed: Int32 = 1
  /// The input or the arguments are invalid.
  public static let invalidInput: Int32 = 2

  /// The exit codes as the man page describes them.
  public static let meanings = [
    ("0", "Success."),
    (
      "1", "A check failed: an objective was missed, a lesson failed, or a history is inconsistent."
    ),
    ("2", "The input is invalid. The error message gives the location and the expected input."),
    ("129, 130, 143", "Terminated by SIGHUP, SIGINT or SIGTERM, respectively."),
  ]
}
