import ClusterSim
import FileFormats

extension RingTally {
  /// Writes a line of JSON that describes the placement of the most recently assigned key.
  package func writeJSON(_ key: KeyBytes, to output: inout OutputBuffer) {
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

  /// Writes a human-readable line that describes the placement of the most recently assigned key.
  package func writeText(_ key: KeyBytes, to output: inout OutputBuffer) {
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
