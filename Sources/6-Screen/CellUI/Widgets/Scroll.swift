/// Computes which part of a long list is visible, and draws its scroll bar.
public enum Scroll {
  /// Returns the index of the first row to show. The result is as close to `offset` as possible,
  /// provided that the row `selected` is visible and the list doesn't scroll past its end.
  public static func offset(_ offset: Int, selected: Int?, rows: Int, count: Int) -> Int {
    guard rows > 0 else { return 0 }
    var result = offset
    if let selected {
      if selected < result { result = selected }
      if selected >= result + rows { result = selected - rows + 1 }
    }
    return min(max(0, result), max(0, count - rows))
  }

  /// Draws a scroll bar in column `x`. Draws nothing if all `count` rows are visible.
  public static func drawBar(
    _ canvas: inout Canvas, x: Int, y: Int, rows: Int, offset: Int, count: Int
  ) {
    guard rows > 0, count > rows else { return }
    let length = max(1, rows * rows / count)
    let hidden = count - rows
    let start = ((rows - length) * offset * 2 + hidden) / (hidden * 2)
    for row in 0..<rows {
      let isThumb = row >= start && row < start + length
      canvas.put(x, y + row, isThumb ? "█" : "│", Style(isThumb ? .strong : .rule))
    }
  }
}
