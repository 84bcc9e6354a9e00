extension StringProtocol {
  /// The text followed by enough spaces to fill `width` columns. Longer text is not truncated.
  public func leftAligned(_ width: Int) -> String { String(self) + padding(to: width) }

  /// The text preceded by enough spaces to fill `width` columns. Longer text is not truncated.
  public func rightAligned(_ width: Int) -> String { padding(to: width) + String(self) }

  private func padding(to width: Int) -> String {
    String(repeating: " ", count: Swift.max(0, width - columns))
  }
}
