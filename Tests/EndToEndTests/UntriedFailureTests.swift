import Testing

/// Which kinds of failure `risks` volunteers for a named product.
@Suite struct UntriedFailureTests {
  /// The first words of the actions in the JSON, and its `not_tried`.
  private static func kinds(_ kind: String, _ options: String = "", adding line: String = "") throws
    -> (
      tried: Set<String>, notTried: Set<String>
    )
  {
    let outcome = Program.shell(
      """
      { "$CT" new --kind \(kind) --nodes 3; echo '\(line)'; } > c.yaml
      "$CT" risks c.yaml --set workload.rate=20 --at 3s --for 2s --format json \(options)
      """)
    let list = try #require(
      outcome.output.firstMatch(of: /"not_tried": ?\[([^\]]*)\]/), "\(outcome)")
    return (
      Set(outcome.output.matches(of: /"action": ?"([a-z-]+)/).map { String($0.1) }),
      Set(list.1.matches(of: /[a-z-]+/).map { String($0.0) })
    )
  }

  @Test(arguments: [("etcd", false), ("cassandra", true)])
  func product_isTriedWithWhatIsModeled(kind: String, ordersByClock: Bool) throws {
    let (usual, all) = (try Self.kinds(kind), try Self.kinds(kind, "--all"))
    #expect(
      usual.tried.subtracting(["skew"]).isSubset(of: [
        "kill", "wipe", "freeze", "outage", "partition",
      ]))
    #expect(usual.tried.contains("skew") == ordersByClock)
    #expect(usual.notTried.isSuperset(of: ["gray", "lossy", "delay", "slow"]))
    #expect(all.tried.subtracting(usual.tried).isSubset(of: usual.notTried))
    #expect(all.tried.contains("gray") && all.notTried.isEmpty)
  }

  @Test func objectives_areCheckedAgainstEveryKind() throws {
    let kinds = try Self.kinds("etcd", adding: "objectives: [availability >= 50%]")
    #expect(kinds.tried.isSuperset(of: ["gray", "lossy"]) && kinds.notTried.isEmpty)
  }
}
