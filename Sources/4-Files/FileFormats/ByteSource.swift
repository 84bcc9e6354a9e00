import Platform

/// Reads a file in chunks, and decompresses it if it is compressed.
///
/// A compressed file may consist of any number of concatenated streams (members), with zero bytes
/// as padding between and after them. Any other bytes in those places are an error, so that no part
/// of a file is silently skipped.
public struct ByteSource: ~Copyable {
  private let file: FileDescriptor
  /// The size of a regular file in bytes; nil for a pipe or a device.
  public let size: Int?
  /// The offset at which reading began, or nil if the file can't be rewound.
  private let start: Int?
  private var state = State()

  private struct State {
    /// The bytes read from the file. Those at index `used` and later have not been returned or
    /// decompressed yet.
    var input: [UInt8] = []
    var used = 0
    var bytesRead = 0
    var hasBegun = false
    /// The decompressor for the file's current compressed stream, or nil if the file is not
    /// compressed.
    var decompressor: Decompressor?
    var written = 0
  }

  /// The highest compression ratio accepted in an input file. Even highly repetitive logs have a
  /// lower ratio. Without this limit, a file of a few kilobytes could keep the program busy for
  /// hours.
  private static let maxRatio = 500
  /// The limit on the compression ratio applies only after this many bytes have been decompressed.
  private static let alwaysAllowedBytes = 64 << 20

  /// Creates a source that reads from `file` and closes the file when done.
  public init(_ file: FileDescriptor) throws(ReadError) {
    let status = try? file.status()
    guard status?.kind != .folder else {
      file.close()
      throw ReadError("is a folder, not a file")
    }
    self.file = file
    size = status?.kind == .regular ? status?.size : nil
    start = status?.kind == .regular ? file.position : nil
  }

  /// - Parameter awaitsWriter: whether to wait for a writer if `path` is a pipe. Pass true only for
  ///   a path that the user typed. With false, a pipe without a writer reads as empty instead of
  ///   blocking forever.
  public init(path: String, awaitsWriter: Bool) throws(ReadError) {
    try self.init(
      Self.call { () throws(SystemError) in try .open(reading: path, awaitsWriter: awaitsWriter) })
  }

  public static func standardInput() throws(ReadError) -> ByteSource {
    try ByteSource(call { () throws(SystemError) in try FileDescriptor.standardInput.duplicate() })
  }

  deinit { file.close() }

  /// The share of the file that has been read; nil if its size is unknown.
  public var progress: Double? { size.map { min(1, Double(state.bytesRead) / Double(max(1, $0))) } }

  public var canRewind: Bool { start != nil }

  /// Starts again at the first byte. Requires `canRewind`.
  public mutating func rewind() throws(ReadError) {
    let (file, start) = (file, start!)
    try Self.call { () throws(SystemError) in try file.seek(to: start) }
    state = State()
  }

  /// Returns the number of bytes written to `output`, which is 0 only at the end.
  public mutating func read(into output: UnsafeMutableRawBufferPointer) throws(ReadError) -> Int {
    if !state.hasBegun {
      state.hasBegun = true
      if let format = try nextFormat() { try beginMember(format) }
    }
    if state.decompressor != nil { return try decompress(into: output) }
    guard state.used < state.input.count else {
      let file = file
      let count = try Self.call { () throws(SystemError) in try file.read(into: output) }
      state.bytesRead += count
      return count
    }
    let count = min(output.count, state.input.count - state.used)
    state.input.withUnsafeBytes {
      output.copyMemory(from: UnsafeRawBufferPointer(rebasing: $0[state.used..<state.used + count]))
    }
    state.used += count
    return count
  }

  /// Appends the next chunk to `bytes`. Returns false at the end.
  public mutating func append(to bytes: inout [UInt8]) throws(ReadError) -> Bool {
    let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 1)
    defer { chunk.deallocate() }
    let count = try read(into: chunk)
    bytes.append(contentsOf: UnsafeRawBufferPointer(rebasing: chunk[..<count]))
    return count > 0
  }

  private static func call<Value>(
    _ body: () throws(SystemError) -> Value
  ) throws(ReadError) -> Value {
    do { return try body() } catch { throw ReadError(error) }
  }

  /// Appends the file's next bytes to the input buffer. Returns false at the end of the file.
  private mutating func fill() throws(ReadError) -> Bool {
    // Check for a stop signal here as well as in the caller. Padding and skippable frames in a
    // compressed file produce no output, so control doesn't return to the caller while they are
    // read.
    if StopSignal.pending != nil { throw ReadError(.interrupted) }
    state.input.removeFirst(state.used)
    state.used = 0
    let before = state.input.count
    do throws(SystemError) {
      _ = try file.append(to: &state.input)
    } catch { throw ReadError(error) }
    state.bytesRead += state.input.count - before
    return state.input.count > before
  }

  /// The format of the compressed stream that begins at the next byte, or nil if none begins there.
  private mutating func nextFormat() throws(ReadError) -> Compression? {
    while state.input.count - state.used < Compression.signatureLength, try fill() {}
    return Compression(state.input[state.used...])
  }

  private mutating func beginMember(_ format: Compression) throws(ReadError) {
    if state.decompressor?.format != format { state.decompressor = Decompressor(format) }
    guard state.decompressor?.reset() == true else { throw ReadError(format.unpackFirst, line: 1) }
  }

  /// Skips padding and begins the file's next compressed stream. Returns false at the end of the
  /// file.
  private mutating func advanceToNextMember(after last: Compression) throws(ReadError) -> Bool {
    while true {
      state.used = state.input[state.used...].firstIndex { $0 != 0 } ?? state.input.count
      if state.used < state.input.count { break }
      guard try fill() else { return false }
    }
    guard let format = try nextFormat() else {
      let offset = state.bytesRead - (state.input.count - state.used)
      throw ReadError(
        "has \(offset) bytes of \(last) data followed by other data; "
          + "remove the trailing data, or compress it too")
    }
    try beginMember(format)
    return true
  }

  private mutating func decompress(
    into output: UnsafeMutableRawBufferPointer
  ) throws(ReadError) -> Int {
    while true {
      let decompressor = state.decompressor!
      let format = decompressor.format
      if decompressor.isComplete {
        guard try advanceToNextMember(after: format) else { return 0 }
        continue
      }
      // Call the decompressor even if no input is left, because it may still have buffered output.
      let step = state.input.withUnsafeBytes {
        decompressor.decompress(UnsafeRawBufferPointer(rebasing: $0[state.used...]), into: output)
      }
      guard let step else {
        throw ReadError(
          "has \(format) data that is corrupt or needs too much memory to decompress; "
            + "try `\(format.tool)`")
      }
      state.used += step.used
      state.written += step.written
      if state.written > max(Self.alwaysAllowedBytes, Self.maxRatio * state.bytesRead) {
        throw ReadError(
          "is compressed with \(format) and expands to more than \(Self.maxRatio) times its size; "
            + "decompress it first with `\(format.tool)`")
      }
      if step.written > 0 { return step.written }
      if step.used > 0 || decompressor.isComplete { continue }
      guard state.used == state.input.count else {
        throw ReadError("has corrupt \(format) data")
      }
      guard try fill() else {
        throw ReadError("is truncated: its \(format) data ends unexpectedly")
      }
    }
  }
}
