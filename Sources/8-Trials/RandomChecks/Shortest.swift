/// Shrinks a failing input by removing elements for as long as the trial still fails. The
/// first attempts remove half of the elements at once.
package func shortest(_ all: [Int], fails: ([Int]) -> Bool) -> [Int] {
  var kept = all
  var chunk = max(1, all.count / 2)
  while true {
    var start = 0
    while start < kept.count {
      let fewer = Array(kept[..<start] + kept[min(kept.count, start + chunk)...])
      if fails(fewer) { kept = fewer } else { start += chunk }
    }
    if chunk == 1 { return kept }
    chunk = max(1, chunk / 2)
  }
}
