/// The limits that a container sets for the process.
enum ControlGroup {
  /// The numbers in one of the group's files, such as `memory.max`. An absent limit is no number.
  static func numbers(in file: String) -> [Int] {
    func words(of path: String) -> [Substring] {
      let bytes = (try? FileSystem.read(path, limit: 1 << 13)) ?? []
      return String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
    }
    let group = words(of: "/proc/self/cgroup").first { $0.hasPrefix("0::") }?.dropFirst(3)
    return words(of: "/sys/fs/cgroup\(group ?? "")/\(file)").compactMap { Int($0) }
  }
}
