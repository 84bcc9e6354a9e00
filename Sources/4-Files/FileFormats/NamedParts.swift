extension UnsafeBufferPointer<UInt8> {
  /// Splits text files that are separated by zero bytes. A file's name is the rest of its first line
  /// that starts with `namePrefix`, up to a quote or a colon.
  package func namedParts(after namePrefix: String) -> [(name: String, bytes: [UInt8])] {
    let prefix = Array(namePrefix.utf8)
    return split(separator: 0).map {
      let line = $0.split(separator: UInt8(ascii: "\n")).first { $0.starts(with: prefix) }
      let name = line?.dropFirst(prefix.count).prefix { !"\":".utf8.contains($0) }
      return (String(decoding: name.map(Array.init) ?? [], as: UTF8.self), Array($0))
    }
  }
}
