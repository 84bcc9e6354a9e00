import FileFormats

/// Reads a small file into memory in one call.
public enum FileBytes {
  /// Returns the decompressed contents of the file at `path`. See `ByteSource` for `awaitsWriter`.
  ///
  /// Throws `ScenarioError` if the file is missing, a folder, unreadable or too large.
  public static func read(_ path: String, awaitsWriter: Bool = false) throws(ScenarioError)
    -> [UInt8]
  {
    do throws(ReadError) {
      var source = try ByteSource(path: path, awaitsWriter: awaitsWriter)
      var bytes: [UInt8] = []
      while try source.append(to: &bytes) {
        guard bytes.count <= YAMLLimits.bytes else {
          throw ReadError("is larger than \(YAMLLimits.bytes >> 10) KiB, the maximum file size")
        }
      }
      return bytes
    } catch { throw ScenarioError(file: path, at: error.position, error.message) }
  }
}
