import CDigest

/// Hashes a string to its token: a position on the circle of 2^64 points.
enum RingToken {
  /// The first 8 bytes, big-endian, of the SHA-1 of the UTF-8 text.
  static func token(_ text: String) -> UInt64 {
    let digest = sha1(text)
    return digest.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// Hashes `bytes` to a ring token without allocating an array.
  @inline(__always)
  static func token(of bytes: UnsafeRawBufferPointer) -> UInt64 {
    var context = SHA1_CTX()
    SHA1Init(&context)
    if let base = bytes.baseAddress {
      SHA1Update(&context, base.assumingMemoryBound(to: UInt8.self), bytes.count)
    }
    return withUnsafeTemporaryAllocation(byteCount: 20, alignment: 8) { digest in
      SHA1Final(digest.baseAddress!.assumingMemoryBound(to: UInt8.self), &context)
      return UInt64(bigEndian: digest.load(as: UInt64.self))
    }
  }

  /// Returns the token of a node's virtual node by hashing the text `name#i`, where i counts from
  /// 0.
  static func token(node name: String, virtual index: Int) -> UInt64 {
    token("\(name)#\(index)")
  }

  /// Returns the 20-byte SHA-1 digest (FIPS 180-4) of the text's UTF-8 bytes. It uses libmd.
  static func sha1(_ text: String) -> [UInt8] {
    var text = text
    return text.withUTF8 { bytes in
      var context = SHA1_CTX()
      SHA1Init(&context)
      if let base = bytes.baseAddress { SHA1Update(&context, base, bytes.count) }
      return [UInt8](unsafeUninitializedCapacity: 20) { digest, count in
        SHA1Final(digest.baseAddress, &context)
        count = 20
      }
    }
  }
}
