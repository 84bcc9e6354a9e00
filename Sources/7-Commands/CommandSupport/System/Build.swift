import FileFormats
import Platform

/// The version and build ID of the running program.
public enum Build {
  static let version = "0.14.0"

  /// The version plus 12 hexadecimal digits of the linker's hash of the program. Different code has
  /// a different ID, and stripping the executable doesn't change it.
  public static let id: String = {
    let digits = CurrentProcess.linkerBuildID?.prefix(6).map {
      String(256 + Int($0), radix: 16).dropFirst()
    }
    return digits.map { "\(version)+\($0.joined())" } ?? version
  }()

  /// Prepares the line that a crash prints. `recording` is the file that has the actions so far.
  public static func prepareCrashNotice(recording: String? = nil) {
    let saved = recording.map { "; the actions so far are recorded in \(Sanitized.line($0))" }
    CrashNotice.prepare("clustertop \(id) crashed\(saved ?? "")")
  }
}
