public enum Environment {
  /// Returns an environment variable's value, or nil if it is unset or empty.
  public static func variable(_ name: String) -> String? {
    guard let value = getenv(name), value.pointee != 0 else { return nil }
    return String(cString: value)
  }

  /// Sets a variable, or removes it if `value` is nil.
  public static func set(_ name: String, to value: String?) {
    if let value { setenv(name, value, 1) } else { unsetenv(name) }
  }

  /// The folder that an XDG variable names, or else `fallback` inside the home folder. Nil if
  /// neither the variable nor the home folder is set. A relative path is ignored, as the XDG
  /// standard requires.
  public static func xdgFolder(_ name: String, fallback: String) -> String? {
    if let folder = variable(name), folder.hasPrefix("/") { return folder }
    return variable("HOME").map { "\($0)/\(fallback)" }
  }
}
