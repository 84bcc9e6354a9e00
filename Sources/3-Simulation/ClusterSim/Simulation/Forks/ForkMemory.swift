import Synchronization

/// The memory that forks may use. It decides which what-if questions are asked, never their answers.
public enum ForkMemory {
  /// The most that forks may use for a question that the user didn't ask, such as what an action cost.
  private static let backgroundLimit = 128 << 20
  private static let available = Atomic(4 * backgroundLimit)

  /// Tells the simulation how many bytes the process may still allocate. Call it at startup.
  public static func setAvailable(_ bytes: Int) { available.store(bytes, ordering: .relaxed) }

  /// The bytes that a run and its forks may use together. A quarter stays free, because the size of
  /// a fork is an estimate.
  public static var limit: Int { available.load(ordering: .relaxed) / 4 * 3 }

  fileprivate static func fits(_ count: Int, of bytes: Int, isRequested: Bool) -> Bool {
    (count + 1) * bytes < limit && (isRequested || count * bytes < backgroundLimit)
  }
}

extension Simulation {
  /// Whether `count` forks of the cluster fit in memory.
  ///
  /// - Parameter isRequested: Whether the user asked for the study that needs the forks.
  public func hasRoom(forForks count: Int, isRequested: Bool = false) -> Bool {
    ForkMemory.fits(count, of: approximateBytes, isRequested: isRequested)
  }
}
