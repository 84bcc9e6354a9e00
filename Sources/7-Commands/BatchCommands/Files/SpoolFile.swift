import CommandSupport
import FileFormats
import Platform

/// Stores the contents of a pipe on disk so that they can be read twice.
struct SpoolFile: ~Copyable {
  private let file: FileDescriptor
  private let what: String

  /// - Parameter name: The name of the input, for use in error messages.
  init(of name: String) throws(Failure) {
    let folder = Environment.variable("TMPDIR") ?? "/tmp"
    let what = "\(name): can't write a temporary copy to \(folder)"
    do { file = try .temporary(in: folder) } catch { throw Failure(what, error) }
    self.what = what
  }

  deinit { file.close() }

  func append(_ bytes: UnsafeRawBufferPointer) throws(Failure) {
    do { try file.write(bytes) } catch { throw Failure(what, error) }
  }

  /// Returns a `ByteSource` that reads the stored bytes from the start.
  func openForReading() throws(Failure) -> ByteSource {
    let copy: FileDescriptor
    do {
      try file.seek(to: 0)
      copy = try file.duplicate()
    } catch { throw Failure(what, error) }
    do { return try ByteSource(copy) } catch { throw Failure(what, error) }
  }
}
