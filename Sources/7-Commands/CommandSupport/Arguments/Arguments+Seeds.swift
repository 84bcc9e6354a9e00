import ScenarioFiles

extension Option {
  public static let seeds = Option("seeds", value: "A-B", "seeds to run, such as 1-1000")
  public static let jobs = Option(
    "jobs", value: "J", "number of parallel runs (default: the number of cores)")
}

extension Arguments {
  /// The range that `--seeds` names, or the first ten seeds.
  public func seeds() throws(ScenarioError) -> ClosedRange<UInt64> {
    guard let text = text(.seeds) else { return 1...10 }
    let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { UInt64($0) }
    if ends.count == 1, let only = ends[0] { return only...only }
    guard ends.count == 2, let low = ends[0], let high = ends[1], low <= high else {
      throw ScenarioError(
        file: "--seeds", message: "invalid seeds '\(text)'; expected a range such as 1-1000")
    }
    return low...high
  }
}
