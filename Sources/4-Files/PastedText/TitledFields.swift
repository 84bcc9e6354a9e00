// Reads lines such as Kafka's `Topic: a Partition: 0 Replicas: 1,2,3`, of which a paste can have thousands.
extension Substring {
  /// The words, with a break after each colon. Old versions of Kafka print `Leader:1` for `Leader: 1`, and
  /// the space before a partition's field is lost if a terminal wraps the line there.
  package var titledWords: [Substring] {
    let partition = range(of: "Partition:")?.upperBound ?? endIndex
    var spaced: [UInt8] = []
    for (index, byte) in zip(utf8.indices, utf8) {
      let last = spaced.last ?? 0
      let startsField = last &- 0x30 < 10 && index >= partition && "LRIE".utf8.contains(byte)
      if last == UInt8(ascii: ":") || startsField { spaced.append(0x20) }
      spaced.append(byte)
    }
    return String(decoding: spaced, as: UTF8.self)[...].words
  }

  /// The numbers of a list with commas.
  package var numbers: [Int] { parts { $0 != UInt8(ascii: ",") }.compactMap { Int($0) } }
}

extension [Substring] {
  /// The word after the first of each title, without the title's colon. It is empty if a title follows.
  package var valuesByTitle: [Substring: Substring] {
    let pairs = zip(self, dropFirst() + [""]).filter { $0.0.last == ":" }
    return Dictionary(pairs.map { ($0.dropLast(), $1.last == ":" ? "" : $1) }) { first, _ in first }
  }
}
