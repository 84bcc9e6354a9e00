import ClusterSim
import ScenarioFiles

/// Actions that a learner might try even though the lesson step doesn't ask for them. Each has a
/// keyboard shortcut that is shown in the footer or taught in another lesson.
enum WrongActions {
  struct Press: Equatable {
    public let name: String
    let actions: [Action]

    var heals: Bool { if case .heal? = actions.first { true } else { false } }
  }

  static func all(_ step: Lesson.Step, _ simulation: Simulation) -> [Press] {
    var presses: [Press] = []
    for host in hosts(step, simulation) {
      let isDead = simulation.hostID(named: host).map { simulation.host($0).state } == .killed
      presses.append(
        Press(name: "K \(host)", actions: [isDead ? .restart(host: host) : .kill(host: host)]))
      presses.append(Press(name: "S \(host)", actions: [.slow(host: host, factor: 10)]))
    }
    let settings = simulation.settings
    if simulation.storageNodes.count > 1 {
      // Isolate the last data center, because that is the first choice in the partition dialog.
      let locations = simulation.locationNames
      let shape: PartitionShape =
        locations.count > 1 ? .dataCenter(location: locations[locations.count - 1]) : .halves
      presses.append(Press(name: "P", actions: [.partition(shape)]))
    }
    if settings.storage.engine == .leaderless {
      let quorumSize =
        settings.storage.r > 1 || settings.storage.w > 1 ? 1 : settings.storage.n / 2 + 1
      presses.append(
        Press(
          name: "a",
          actions: ["storage.r", "storage.w"].map { .set(path: $0, value: "\(quorumSize)") }))
    }
    presses.append(Press(name: "B", actions: [.burst(factor: 5, length: .seconds(10))]))
    let faults = simulation.activeFaultTimelines
    if !faults.isEmpty {
      presses.append(Press(name: "U", actions: faults.map { .heal(fault: $0.number) }))
    }
    if let control = step.control {
      let now = control.index(in: settings)
      for (index, value) in control.values.enumerated() where index != now {
        let name = "\(index > now ?? 0 ? "+" : "-") \(value)"
        presses.append(Press(name: name, actions: [.set(path: control.path, value: value)]))
      }
    }
    let asked = step.act.map(\.action)
    return presses.filter { press in !press.actions.allSatisfy { asked.contains($0) } }
  }

  /// Returns the hosts that the lesson step acts on or mentions in its text, plus the host that is
  /// selected by default.
  private static func hosts(_ step: Lesson.Step, _ simulation: Simulation) -> [String] {
    let servers = simulation.everyServer.map { simulation.host($0).name }
    var words = step.act.flatMap { $0.action.text.split(separator: " ").map(String.init) }
    for part in step.say.parts {
      guard case .text(let text) = part else { continue }
      words += text.split { !$0.isLetter && !$0.isNumber && $0 != "-" }.map(String.init)
    }
    return servers.enumerated().filter { $0 == 0 || words.contains($1) }.map(\.element)
  }
}
