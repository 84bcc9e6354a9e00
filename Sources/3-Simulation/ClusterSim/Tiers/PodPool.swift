/// The pods of one service. Each handles one call at a time; other calls wait in a queue.
struct PodPool {
  var pods: Int
  /// The number of pods that are still starting.
  private var starting = 0
  private var busy = 0
  private var queue = Fifo<UInt64>()
  /// The total service time of the jobs started since the autoscaler last ran, in nanoseconds.
  private var worked: Int64 = 0
  private var scaler = Autoscaler()
  private static let maxQueueLength = 1000
  private static let maxPods = 1000

  init(pods: Int) { self.pods = pods }

  var isIdle: Bool { busy == 0 && queue.isEmpty }

  /// Adds a job to the queue. Returns false if the queue is full.
  mutating func enqueue(_ job: UInt64) -> Bool {
    guard busy < pods || queue.count < Self.maxQueueLength else { return false }
    queue.append(job)
    return true
  }

  /// Dequeues the next job and assigns a pod to it. Returns nil if there is no job or no free pod.
  mutating func begin() -> UInt64? {
    guard busy < pods, let job = queue.popFirst() else { return nil }
    busy += 1
    return job
  }

  mutating func count(work: Int64) { worked += work }

  mutating func end() { busy -= 1 }

  /// Runs the autoscaler, which tries to keep utilization at `target`. Returns the number of pods
  /// to add (negative to remove pods) and the new total.
  mutating func scale(to target: Double) -> (more: Int, size: Int) {
    let period = Double(Autoscaler.period.nanoseconds)
    let load = min(1, Double(worked) / Double(pods) / period)
    worked = 0
    guard target > 0 else { return (0, pods) }
    let size = min(
      Self.maxPods,
      scaler.decide(running: pods, starting: starting, load: load, target: target))
    let more = size - pods - starting
    if more > 0 { starting += more } else { pods = max(1, pods + more) }
    return (more, size)
  }

  mutating func started(_ count: Int) {
    starting -= count
    pods += count
  }

  mutating func crash() {
    busy = 0
    starting = 0
    queue.removeAll()
  }
}
