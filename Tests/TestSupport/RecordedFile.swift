import Platform

/// A file of the repository that holds what the program once printed, for a test to compare with.
public struct RecordedFile {
  /// Whether `CLUSTERTOP_RECORD` is set. Tests then write such files instead of comparing with them.
  public static let isRecording = Environment.variable("CLUSTERTOP_RECORD") != nil

  public let path: String

  /// - Parameter path: A path from the root of the package.
  public init(_ path: String) {
    self.path =
      "/" + (#filePath.split(separator: "/").dropLast(3) + [path[...]]).joined(separator: "/")
  }

  /// The file's text, which is empty if there is no such file.
  public var text: String {
    String(decoding: (try? FileSystem.read(path, limit: 1 << 24)) ?? [], as: UTF8.self)
  }

  /// Returns whether the file holds `current`. While recording, it is first made to.
  public func holds(_ current: String) -> Bool {
    if Self.isRecording, current != text, let file = fopen(path, "we") {
      fputs(current, file)
      fclose(file)
    }
    return current == text
  }
}
