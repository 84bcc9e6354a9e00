/// The reason why a system call failed.
public struct SystemError: Error, Equatable, Sendable, CustomStringConvertible {
  private let code: Int32

  public static let interrupted = SystemError(code: EINTR)
  public static let brokenPipe = SystemError(code: EPIPE)
  public static let notFound = SystemError(code: ENOENT)
  public static let tooManyLinks = SystemError(code: ELOOP)

  package init(code: Int32) { self.code = code }

  /// The error of the system call that has just failed.
  package static var last: SystemError { SystemError(code: errno) }

  /// The system's own wording, such as `No such file or directory`.
  public var description: String { String(cString: strerror(code)) }
}

/// Returns the result of a system call, or throws its error if the result is negative.
@discardableResult
package func checked<Value: BinaryInteger>(_ result: Value) throws(SystemError) -> Value {
  guard result >= 0 else { throw .last }
  return result
}
