import CellUI
import ClusterSim
import CommandSupport

/// Key presses and waits, as `picture --keys` takes them.
///
/// `+5 P Enter ':kill n1' Enter +3` waits for five seconds, presses two keys, types the text between
/// the quotes, and so on. A quote that stands alone is a key.
package struct KeyScript {
  package enum Step: Equatable {
    case press(Key)
    case wait(SimDuration)
  }

  package private(set) var steps: [Step] = []

  package init(_ text: String) throws(Failure) {
    var rest = text.drop { $0 == " " }
    while !rest.isEmpty {
      let word = rest.prefix { $0 != " " }
      if word.count > 1, word.first == "'" {
        let typed = rest.dropFirst().prefix { $0 != "'" }
        guard typed.endIndex < rest.endIndex else {
          throw Failure("--keys: the text \(rest) has no closing quote; write it as ':kill n1'")
        }
        for scalar in typed.unicodeScalars {
          steps.append(try Self.step(scalar == " " ? "Space" : String(scalar)))
        }
        rest = rest[typed.endIndex...].dropFirst()
      } else {
        steps.append(try Self.step(String(word)))
        rest = rest[word.endIndex...]
      }
      rest = rest.drop { $0 == " " }
    }
  }

  private static func step(_ word: String) throws(Failure) -> Step {
    if word.count > 1, word.hasPrefix("+") {
      guard let seconds = Double(word.dropFirst()), (0...86_400).contains(seconds) else {
        throw Failure("--keys: invalid wait '\(word)'; expected 0 to 86400 seconds, such as +15")
      }
      return .wait(.seconds(seconds))
    }
    guard let key = Key(word) else {
      throw Failure(
        "--keys: unknown key '\(word)'; expected a name such as K, ^P, F1, Enter, Esc or Space")
    }
    return .press(key)
  }
}
