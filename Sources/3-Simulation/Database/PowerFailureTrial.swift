/// Repeatedly cuts the power to a bank's database at random moments, and counts the resulting
/// errors, such as lost transfers.
public struct PowerFailureTrial: Sendable {
  public struct Outcome: Equatable, Sendable {
    public var failures = 0
    /// The number of transfers that were acknowledged.
    public var acknowledged = 0
    /// The number of acknowledged transfers that were lost.
    public var lost = 0
    /// The largest number of acknowledged transfers lost in a single power failure.
    public var maxLost = 0
    /// The number of power failures after which the account balances did not add up.
    public var unbalanced = 0
    /// The number of power failures that left the database file unreadable.
    public var corrupt = 0

    public init() {}

    public static func += (sum: inout Outcome, more: Outcome) {
      sum.failures += more.failures
      sum.acknowledged += more.acknowledged
      sum.lost += more.lost
      sum.maxLost = max(sum.maxLost, more.maxLost)
      sum.unbalanced += more.unbalanced
      sum.corrupt += more.corrupt
    }
  }

  private let bank: Bank
  /// The approximate maximum number of disk writes and syncs before the power fails. The actual
  /// number is random. With a write-ahead log, this maximum allows about 330 bank transfers.
  private static let maxSteps = 2000

  public init(
    _ journal: Database.Journal, _ synchronous: Database.Synchronous
  ) throws(DatabaseError) {
    bank = try Bank(journal, synchronous)
  }

  /// Simulates one power failure and reports what was lost.
  public func failOnce(_ failure: Disk.Failure, seed: Int) -> Outcome {
    var random = Random(UInt64(seed) &* 0x9e37_79b9_7f4a_7c15)
    func nextRandom(_ bound: Int) -> Int { random.next(bound) }
    var bank = bank
    bank.schedulePowerFailure(steps: 20 + nextRandom(Self.maxSteps))
    // The loop runs transfers until the simulated power failure throws an error.
    do throws(DatabaseError) {
      while true {
        try bank.transfer(
          Bank.Transfer(5, from: 1 + nextRandom(Bank.accounts), to: 1 + nextRandom(Bank.accounts)))
      }
    } catch {}
    var outcome = Outcome()
    outcome.failures = 1
    outcome.acknowledged = bank.acknowledged
    bank.failPower(failure, nextRandom)
    let audit = bank.audit()
    outcome.lost = audit.lost
    outcome.maxLost = audit.lost
    if audit.money == nil {
      outcome.corrupt = 1
    } else if !audit.isBalanced {
      outcome.unbalanced = 1
    }
    return outcome
  }
}
