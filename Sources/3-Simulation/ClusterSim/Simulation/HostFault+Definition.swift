extension HostFault {
  public var definition: FaultDefinition {
    switch self {
    case .gray:
      FaultDefinition(
        verb: verb, key: "Y", group: .nodes, name: "gray failure",
        summary: "sends heartbeats but serves no requests", target: .node, undo: .recover,
        effect: .host(
          refusal: { host, _ in
            host.whyUnavailable ?? (host.gray ? "\(host.name) already has a gray failure" : nil)
          }, begin: { host, _, _ in host.gray = true }, end: { host, _ in host.gray = false }),
        hostFault: { $0.state == .up && $0.gray ? "in gray failure" : nil }, cause: .unresponsive)
    case .lossy:
      FaultDefinition(
        verb: verb, key: "L", group: .network, name: "lossy link",
        summary: "some messages never arrive", target: .host, amounts: [.share(0.2)],
        choices: ["2%", "5%", "20%", "50%", "90%"], defaultChoice: 2, undo: .heal,
        effect: .links { .lossy($0[0]) })
    case .slow:
      FaultDefinition(
        verb: verb, key: "S", group: .nodes, name: "slow", summary: "each request takes longer",
        target: .host, amounts: [.factor(10)], choices: ["x2", "x5", "x10", "x30", "x100"],
        defaultChoice: 2, undo: .recover,
        effect: .host(
          refusal: { host, _ in
            host.whyUnavailable
              ?? (host.kind == .balancer
                ? "\(host.name) can't be slowed down; kill, freeze or delay it" : nil)
          }, begin: { host, amounts, _ in host.slowFactor = Int(amounts[0]) },
          end: { host, _ in host.slowFactor = 1 }),
        hostFault: {
          $0.state == .up && !$0.gray && $0.slowFactor > 1 ? "\($0.slowFactor) times slower" : nil
        }, cause: .slow)
    case .skew:
      FaultDefinition(
        verb: verb, group: .nodes, name: "clock skew",
        summary: "the node's writes get wrong timestamps", target: .node,
        amounts: [.offset(.milliseconds(500)), .drift(0)],
        choices: ["-60s", "-5s", "-500ms", "500ms", "5s"], defaultChoice: 3, undo: .recover,
        effect: .host(
          refusal: {
            $0.whyUnavailable
              ?? ($1 == [0, 0]
                ? "clock skew needs a nonzero offset or drift, such as 500ms or 50ppm" : nil)
          },
          begin: { $0.clock.set(offset: Int64($1[0]), drift: $1[1], at: $2) },
          end: { $0.clock.set(offset: 0, drift: 0, at: $1) }),
        cause: .clockSkew)
    case .delay:
      FaultDefinition(
        verb: verb, group: .network, name: "slow link", summary: "messages take longer",
        target: .host, amounts: [.time(.milliseconds(200))],
        choices: ["10ms", "50ms", "200ms", "1s"], defaultChoice: 2, undo: .heal,
        effect: .links { .delay(Int64($0[0])) })
    case .duplicate:
      FaultDefinition(
        verb: verb, name: "duplicating link",
        summary: "some datagrams to and from the host arrive twice", target: .host,
        amounts: [.share(0.2)], undo: .heal, effect: .links { .duplicate($0[0]) })
    case .reorder:
      FaultDefinition(
        verb: verb, name: "reordering link",
        summary: "datagrams to and from the host arrive out of order", target: .host,
        amounts: [.time(.milliseconds(50))], undo: .heal, effect: .links { .reorder(Int64($0[0])) }
      )
    }
  }
}
