// Looks up machines by kind and location.
extension World {
  /// Adds a host to a tier such as the CDN. Setting the host's `machineKind` lets the user remove
  /// or resize it.
  mutating func addMachine(_ name: String, _ kind: MachineKind, location: Int) -> NodeID {
    let id = addHost(name, .tier, location: location)
    hosts[id.index].machineKind = kind
    return id
  }

  /// The machines of one kind that are still part of the system, oldest first. This includes
  /// machines that are starting or draining.
  func machines(_ kind: MachineKind, in location: Int? = nil) -> [NodeID] {
    hosts.indices.filter {
      hosts[$0].machineKind == kind && hosts[$0].state != .left
        && (location == nil || Int(hosts[$0].location) == location)
    }.map { NodeID(UInt16($0)) }
  }

  /// The machines of one kind that new requests may be sent to. Some of them may be down.
  func serving(_ kind: MachineKind, in location: Int? = nil) -> [NodeID] {
    machines(kind, in: location).filter { hosts[$0.index].phase == .serving }
  }

  /// Returns the machines of one kind that are not being removed. Machines that are still starting
  /// are included.
  func staying(_ kind: MachineKind, in location: Int? = nil) -> [NodeID] {
    machines(kind, in: location).filter { hosts[$0.index].phase != .draining }
  }

  /// The machines of one kind that have started and have not been removed.
  func installed(_ kind: MachineKind, in location: Int? = nil) -> [NodeID] {
    staying(kind, in: location).filter { hosts[$0.index].phase != .starting }
  }

  /// Returns the largest number of machines of this kind in any one location. Machines that are
  /// still starting or have been removed don't count.
  func installedPerLocation(_ kind: MachineKind) -> Int {
    clients.indices.map { installed(kind, in: $0).count }.max() ?? 0
  }

  /// Returns `location` if it satisfies the predicate, or else the closest location that does.
  func nearest(to location: Int, where predicate: (Int) -> Bool) -> Int? {
    if predicate(location) { return location }
    return clients.indices.filter(predicate).min {
      remoteBaseLatency(location, $0) < remoteBaseLatency(location, $1)
    }
  }

  /// Whether the location's clients are served by web servers in that same location.
  func isOpen(_ location: Int) -> Bool {
    settings.path.isEnabled && servingLocations[location] == location
  }

  /// Returns the location's load balancer. If the location has no web servers, returns the load
  /// balancer of the closest location that does.
  func balancer(for location: Int) -> NodeID { balancerHosts[servingLocations[location]] }

  /// Samples a service time in nanoseconds, scaled by the host's slow factor.
  mutating func work(_ time: Distribution, at host: NodeID) -> Int64 {
    time.sample(&hosts[host.index].stream) &* Int64(hosts[host.index].slowFactor)
  }

  /// Charges `work` nanoseconds of CPU time to a host without scheduling an event. This is meant
  /// for very short requests. Returns false and does nothing if the host's backlog is already 100ms
  /// or more.
  mutating func spend(_ work: Int64, at host: NodeID) -> Bool {
    let work = work * Int64(hosts[host.index].slowFactor)
    let start = max(hosts[host.index].busyUntil, now.nanoseconds)
    guard start - now.nanoseconds < SimDuration.milliseconds(100).nanoseconds else { return false }
    hosts[host.index].busyUntil = start + work / Int64(hosts[host.index].workerCount)
    hosts[host.index].workers.begin(work)
    return true
  }
}
