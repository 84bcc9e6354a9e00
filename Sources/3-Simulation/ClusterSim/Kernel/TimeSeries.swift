/// A ring buffer of the latest samples of a metric. NaN marks an interval without a value, such as
/// the latency of an interval with no operations.
public struct TimeSeries: Sendable {
  /// The maximum number of samples kept.
  public let capacity: Int
  private var samples: ContiguousArray<Double> = []
  /// The index of the oldest sample. Once the buffer is full, the next sample overwrites it.
  private var oldest = 0

  /// - Parameter capacity: at least 1.
  public init(capacity: Int) {
    precondition(capacity > 0)
    self.capacity = capacity
  }

  /// The number of samples currently stored.
  public var count: Int { samples.count }

  public var isEmpty: Bool { samples.isEmpty }

  /// The latest sample, or NaN when there is none.
  public var latest: Double { isEmpty ? .nan : self[0] }

  public mutating func append(_ sample: Double) {
    if samples.count < capacity {
      samples.append(sample)
    } else {
      samples[oldest] = sample
      oldest = oldest + 1 == capacity ? 0 : oldest + 1
    }
  }

  /// The sample from `ago` intervals ago. Pass 0 for the latest sample, or `count - 1` for the
  /// oldest one kept.
  public subscript(ago: Int) -> Double {
    precondition(ago >= 0 && ago < samples.count)
    let index = oldest + samples.count - 1 - ago
    return samples[index < samples.count ? index : index - samples.count]
  }

  /// Up to `length` of the latest samples, oldest first.
  public func last(_ length: Int) -> [Double] {
    let kept = min(max(length, 0), samples.count)
    return (0..<kept).map { self[kept - 1 - $0] }
  }
}

extension TimeSeries: Equatable {
  /// Two series are equal if they hold the same samples. NaN equals NaN here, since it means "no
  /// value".
  public static func == (left: TimeSeries, right: TimeSeries) -> Bool {
    left.capacity == right.capacity && left.count == right.count
      && (0..<left.count).allSatisfy { left[$0].bitPattern == right[$0].bitPattern }
  }
}
