import CCompression

/// Incrementally decompresses a gzip, xz or zstd file, one compressed stream (member) at a time.
final class Decompressor {
  private enum Stream {
    // The stream is allocated on the heap, because zlib stores its address and so it must not move.
    case gzip(UnsafeMutablePointer<z_stream>)
    case xz(UnsafeMutablePointer<lzma_stream>)
    case zstd(OpaquePointer)
  }

  /// The decoder may use 2^28 bytes, or 256 MB, which is more than `xz -9` and `zstd --ultra -22` need.
  private static let memoryLog: Int32 = 28

  let format: Compression
  private let stream: Stream
  /// Whether the current compressed stream has ended.
  private(set) var isComplete = false

  /// Returns nil if `format` is unsupported or allocation fails. Call `reset` before using the new
  /// decompressor.
  init?(_ format: Compression) {
    self.format = format
    switch format {
    case .gzip:
      let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
      stream.initialize(to: z_stream())
      self.stream = .gzip(stream)
      // For zlib's `windowBits`, 15 selects the largest window, and adding 16 selects the gzip
      // header.
      let size = Int32(MemoryLayout<z_stream>.size)
      if inflateInit2_(stream, 15 + 16, ZLIB_VERSION, size) != Z_OK { return nil }
    case .xz:
      let stream = UnsafeMutablePointer<lzma_stream>.allocate(capacity: 1)
      stream.initialize(to: lzma_stream())
      self.stream = .xz(stream)
    case .zstd:
      guard let stream = ZSTD_createDStream() else { return nil }
      self.stream = .zstd(stream)
      ZSTD_DCtx_setParameter(stream, ZSTD_d_windowLogMax, Self.memoryLog)
    case .bzip2, .lz4, .zip: return nil
    }
  }

  deinit {
    switch stream {
    case .gzip(let stream):
      inflateEnd(stream)
      stream.deallocate()
    case .xz(let stream):
      lzma_end(stream)
      stream.deallocate()
    case .zstd(let stream): ZSTD_freeDStream(stream)
    }
  }

  /// Prepares to decompress a new stream. Returns false if allocation fails.
  func reset() -> Bool {
    isComplete = false
    switch stream {
    case .gzip(let stream): return inflateReset(stream) == Z_OK
    case .xz(let stream): return lzma_stream_decoder(stream, 1 << Self.memoryLog, 0) == LZMA_OK
    case .zstd(let stream): return ZSTD_isError(ZSTD_initDStream(stream)) == 0
    }
  }

  /// Decompresses as much as fits into `output`. Returns the bytes consumed and written, or nil if
  /// the input is corrupt.
  func decompress(
    _ input: UnsafeRawBufferPointer, into output: UnsafeMutableRawBufferPointer
  ) -> (used: Int, written: Int)? {
    let source = input.bindMemory(to: UInt8.self).baseAddress
    let target = output.bindMemory(to: UInt8.self).baseAddress
    switch stream {
    case .gzip(let stream):
      stream.pointee.next_in = UnsafeMutablePointer(mutating: source)
      stream.pointee.avail_in = UInt32(input.count)
      stream.pointee.next_out = target
      stream.pointee.avail_out = UInt32(output.count)
      let state = inflate(stream, Z_NO_FLUSH)
      guard [Z_OK, Z_STREAM_END, Z_BUF_ERROR].contains(state) else { return nil }
      isComplete = state == Z_STREAM_END
      return (
        input.count - Int(stream.pointee.avail_in), output.count - Int(stream.pointee.avail_out)
      )
    case .xz(let stream):
      stream.pointee.next_in = source
      stream.pointee.avail_in = input.count
      stream.pointee.next_out = target
      stream.pointee.avail_out = output.count
      let state = lzma_code(stream, LZMA_RUN)
      guard [LZMA_OK, LZMA_STREAM_END, LZMA_BUF_ERROR].contains(state) else { return nil }
      isComplete = state == LZMA_STREAM_END
      return (input.count - stream.pointee.avail_in, output.count - stream.pointee.avail_out)
    case .zstd(let stream):
      var from = ZSTD_inBuffer(src: source, size: input.count, pos: 0)
      var to = ZSTD_outBuffer(dst: target, size: output.count, pos: 0)
      let remaining = ZSTD_decompressStream(stream, &to, &from)
      if ZSTD_isError(remaining) != 0 { return nil }
      isComplete = remaining == 0
      return (from.pos, to.pos)
    }
  }
}
