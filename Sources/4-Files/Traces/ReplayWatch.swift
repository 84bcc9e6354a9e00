import Platform

/// Follows the reads of a trace while it is replayed on a cache, and stops the replay on a signal.
package final class ReplayWatch {
  /// `H` or `M` for each read so far, if they are kept.
  package private(set) var marks: [UInt8] = []
  private let keepsMarks: Bool
  private let onProgress: (Int) -> Void
  private var reads = 0

  /// - Parameter onProgress: Gets the number of reads so far, once in 65,536.
  package init(keepsMarks: Bool = false, onProgress: @escaping (Int) -> Void = { _ in }) {
    (self.keepsMarks, self.onProgress) = (keepsMarks, onProgress)
  }

  /// What a replay calls for each read. It returns false once a signal has asked the program to stop.
  package var each: (_ isHit: Bool) -> Bool {
    { [self] isHit in
      if keepsMarks { marks.append(UInt8(ascii: isHit ? "H" : "M")) }
      reads += 1
      guard reads & 0xFFFF == 0 else { return true }
      onProgress(reads)
      return StopSignal.pending == nil
    }
  }
}
