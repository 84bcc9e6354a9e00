/// The mean of the last `capacity` values.
struct RecentMean {
  private let capacity: Int
  private var values: [Double] = []
  private var next = 0

  init(of capacity: Int) { self.capacity = capacity }

  var mean: Double? { values.isEmpty ? nil : values.reduce(0, +) / Double(values.count) }

  mutating func add(_ value: Double) {
    if values.count < capacity { values.append(value) } else { values[next] = value }
    next = (next + 1) % capacity
  }
}
