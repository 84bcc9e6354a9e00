import CellUI
import ClusterSim
import Formatting

/// The details of a Raft group: which servers follow which leader, and each server's vote and log.
enum RaftText {
  static func lines(_ id: GroupID, _ scene: Scene, _ writer: inout LineWriter) {
    let groups = scene.simulation.raftGroups
    guard groups.groupIDs.contains(id) else {
      return writer.add("This Raft group does not exist.")
    }
    let group = groups[id]
    func name(_ node: NodeID?) -> String { node.map { scene.name($0) } ?? "-" }
    writer.pair(
      "leader", group.leader.map { "\(scene.name($0)), term \(group.term)" } ?? "none",
      group.leader == nil ? Style(.failed, .bold) : .text)
    writer.pair("committed", "up to index \(group.commit)")
    let voters = group.servers.count { $0.state != .learner }
    writer.pair("quorum", "\(voters / 2 + 1) of \(voters) nodes")
    sides(group, scene, &writer)
    let logs = group.servers.map { server -> LineWriter.Log in
      let mark = Words.server(server, .ascii)
      let cells = [
        scene.name(server.host), mark.word, "\(server.term)", name(server.vote), "\(server.last)",
        "\(server.commit)", server.lag.map { "\($0)" } ?? "-",
      ]
      return (cells, mark.style, server.last, server.commit)
    }
    let titles = ["", "role", "term", "vote", "log end", "committed", "lag"]
    writer.table(of: logs, titles, widths: [12, 11, 6, 7, 9, 11, 0], barsAt: 60, safe: "committed")
    if let metrics = scene.simulation.raftMetrics {
      writer.heading("All groups")
      writer.pair(
        "groups with a leader",
        "\(metrics.led) of \(metrics.groups); \(counted(metrics.elections, "election")) so far")
      writer.pair("leader transfers", "\(metrics.transfers)")
      writer.pair(
        "member changes",
        "\(metrics.memberChanges); \(scene.simulation.keysMoved) keys moved")
    }
    writer.add("")
    writer.add(
      "Vote: the candidate that the node voted for in its current term. "
        + "Lag: the number of entries in the leader's log that the node does not have.", .soft)
  }

  /// Lists the followers of each leader, which shows how a partition has divided the group.
  private static func sides(_ group: RaftGroupView, _ scene: Scene, _ writer: inout LineWriter) {
    let running = group.servers.filter(\.isRunning)
    for leader in running.compactMap(\.leader).uniqued {
      let followers = running.filter { $0.leader == leader }.map { scene.name($0.host) }
      let isCurrent = leader == group.leader
      writer.pair(
        isCurrent ? "led by \(scene.name(leader))" : "stale leader \(scene.name(leader))",
        followers.joined(separator: " "), isCurrent ? .text : Style(.strong))
    }
    let leaderless = running.filter { $0.leader == nil }.map { scene.name($0.host) }
    if !leaderless.isEmpty {
      writer.pair(
        "nodes with no leader",
        leaderless.joined(separator: " ") + ": requests to them fail or time out",
        Style(.failed, .bold))
    }
    let down = group.servers.filter { !$0.isRunning }.map { scene.name($0.host) }
    if !down.isEmpty { writer.pair("not running", down.joined(separator: " "), Style(.failed)) }
  }
}
