import ClusterSim
import FileFormats

extension RingTally {
  /// Places each key of the reader's present batch, and writes a line for it.
  package mutating func place(
    batch reader: inout KeyReader, asJSON: Bool, to output: inout OutputBuffer
  ) {
    reader.visitKeys { key, _ in
      assign(key)
      write(key, asJSON: asJSON, to: &output)
    }
  }

  /// Places the keys of some of a trace's requests, and writes a line for each.
  package mutating func place(
    _ requests: Range<Int>, of trace: CacheTrace, asJSON: Bool, to output: inout OutputBuffer
  ) {
    let keys = trace.keys
    for number in trace.requests[requests] {
      keys.withBytes(of: number) { key in
        if bounded == nil { assign(key) } else { assignWithinBounds(key, number: Int(number)) }
        write(key, asJSON: asJSON, to: &output)
      }
    }
  }

  /// Places `count` keys of 8 bytes. They are multiples of the golden ratio, which cover the key
  /// space evenly, whatever their number.
  package mutating func placeSample(of count: Int) {
    for index in 0..<UInt64(count) {
      var key = (index &* 0x9e37_79b9_7f4a_7c15).bigEndian
      withUnsafeBytes(of: &key) { assign($0) }
    }
  }

  private func write(_ key: KeyBytes, asJSON: Bool, to output: inout OutputBuffer) {
    if asJSON { writeJSON(key, to: &output) } else { writeText(key, to: &output) }
  }

  /// Writes a line of JSON that describes the placement of the most recently assigned key.
  private func writeJSON(_ key: KeyBytes, to output: inout OutputBuffer) {
    output.append(#"{"key": "#)
    output.appendQuoted(key)
    output.append(#", "owners": "#)
    output.appendList(owners, of: names)
    if after != nil {
      output.append(#", "owners_after": "#)
      output.appendList(ownersAfter, of: namesAfter)
    }
    output.append("}\n")
  }

  /// Writes a line with the key and the nodes that own it, followed by its new owners if it moves.
  /// `key` must be the key that was placed last.
  private func writeText(_ key: KeyBytes, to output: inout OutputBuffer) {
    output.appendReadable(key)
    output.append("\t")
    output.appendWords(owners, of: names)
    if hasMoved {
      output.append(" -> ")
      output.appendWords(ownersAfter, of: namesAfter)
    }
    output.append("\n")
  }
}
