/// The formats of compressed files, recognized by their first bytes.
enum Compression: CaseIterable {
  case gzip, zstd, xz, bzip2, lz4, zip

  /// The number of leading bytes needed to identify a format.
  static let signatureLength = 6

  /// Detects the compression format from a file's first bytes. Returns nil if the file is not
  /// compressed.
  init?(_ start: some Collection<UInt8>) {
    // A zstd file may begin with a skippable frame, as files written by pzstd do (RFC 8878, 3.1.2).
    if start.first.map({ $0 & 0xf0 }) == 0x50, start.dropFirst().starts(with: [0x2a, 0x4d, 0x18]) {
      self = .zstd
      return
    }
    guard let format = Self.allCases.first(where: { start.starts(with: $0.signature) }) else {
      return nil
    }
    self = format
  }

  private var signature: [UInt8] {
    switch self {
    case .gzip: [0x1f, 0x8b]
    case .zstd: [0x28, 0xb5, 0x2f, 0xfd]
    case .xz: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0]
    case .bzip2: Array("BZh".utf8)
    case .lz4: [0x04, 0x22, 0x4d, 0x18]
    case .zip: [0x50, 0x4b, 3, 4]
    }
  }

  /// The shell command that decompresses a file in this format.
  var tool: String {
    switch self {
    case .zip: "unzip"
    // Without the option, zstd refuses a file that needs more than 128 MB.
    case .zstd: "zstd -d --long=31"
    case .gzip, .xz, .bzip2, .lz4: "\(self) -d"
    }
  }

  var unpackFirst: String { "is compressed with \(self); decompress it first with `\(tool)`" }
}
