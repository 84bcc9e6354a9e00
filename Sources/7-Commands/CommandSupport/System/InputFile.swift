import FileFormats
import Platform

/// Reads a file, or standard input if the path is `-`. The input is read and decompressed in
/// chunks, so it can be of any size.
public struct InputFile: ~Copyable {
  public let name: String
  private var source: ByteSource
  private var hasBegun = false
  /// Whether the text may begin with a Markdown code fence.
  private let mayBeFenced: Bool

  /// Opens the file. Throws `Failure` if it is missing, a folder, or unreadable.
  public init(_ path: String, mayBeFenced: Bool = false) throws(Failure) {
    self.mayBeFenced = mayBeFenced
    source = try Self.open(path)
    name = Self.name(of: path)
  }

  public static func name(of path: String) -> String { path == "-" ? "standard input" : path }

  public static func open(_ path: String) throws(Failure) -> ByteSource {
    do throws(ReadError) {
      if path == "-" { return try .standardInput() }
      return try ByteSource(path: path, awaitsWriter: true)
    } catch { throw Failure(name(of: path), error) }
  }

  /// The share of the file that has been read; nil if its size is unknown, as for a pipe.
  public var progress: Double? { source.progress }

  /// Returns the next chunk, which is empty only at the end. Throws `Failure` if reading fails, the
  /// file is not text, or a signal arrives.
  public mutating func next() throws(Failure) -> ArraySlice<UInt8> {
    try StopSignal.check()
    var bytes: [UInt8] = []
    do throws(ReadError) {
      // Keep reading until the first chunk is longer than a byte order mark, so that the chunk is
      // not empty once the mark is removed.
      while try source.append(to: &bytes), !hasBegun, bytes.count <= 3 {}
      defer { hasBegun = true }
      return bytes[(hasBegun ? 0 : try FileKind.textStart(bytes, mayBeFenced: mayBeFenced))...]
    } catch { throw Failure(name, error) }
  }

  /// Returns the rest of the file, or nil if that is more than `limit` bytes.
  public mutating func readAll(limit: Int) throws(Failure) -> [UInt8]? {
    var bytes: [UInt8] = []
    while bytes.count <= limit {
      let chunk = try next()
      if chunk.isEmpty { return bytes }
      bytes += chunk
    }
    return nil
  }
}
