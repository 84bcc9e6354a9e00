import Testing

@testable import Consistency
@testable import HistoryFiles

/// The reader of JSON and EDN, against values that the test wrote itself.
@Suite struct FormReaderTests {
  private indirect enum Value: Equatable {
    case null
    case integer(Int64)
    case text(String)
    case list([Value])

    static func random(_ random: inout Seeded, depth: Int = 0) -> Value {
      switch random.below(depth > 3 ? 3 : 5) {
      case 0: return .null
      case 1: return .integer(Int64(random.below(2_000_000)) - 1_000_000)
      case 2:
        let parts = ["a", "é", "😀", "\"", "\\", "\n", "]", "}", ";", ",", " ", ":", "#_", "\u{7f}"]
        return .text((0..<random.below(6)).map { _ in parts[random.below(parts.count)] }.joined())
      default: return .list((0..<random.below(5)).map { _ in .random(&random, depth: depth + 1) })
      }
    }

    /// With escapes, blanks and comments wherever the format allows them.
    func written(_ random: inout Seeded, isJSON: Bool) -> String {
      let blanks =
        isJSON ? ["", " ", "\n", "\r\n\t"] : ["", " ", "\n", ", ", ";]\n", " #_[1 \"]\"] "]
      var text = blanks[random.below(blanks.count)]
      switch self {
      case .null: text += isJSON ? "null" : "nil"
      case .integer(let number): text += "\(number)" + (random.chance(20) ? ".0" : "")
      case .text(let string):
        text += "\""
        for unit in string.unicodeScalars {
          if random.chance(40) || unit.value < 0x20 || "\"\\".unicodeScalars.contains(unit) {
            for code in String(unit).utf16 {
              let digits = String(code, radix: 16)
              text += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            }
          } else {
            text.unicodeScalars.append(unit)
          }
        }
        text += "\""
      case .list(let items):
        text += "["
        for (index, item) in items.enumerated() {
          text += index > 0 ? isJSON ? "," : " " : ""
          text += item.written(&random, isJSON: isJSON)
        }
        text += blanks[random.below(blanks.count)] + "]"
      }
      return text
    }

    static func read(_ forms: inout FormReader) throws(SyntaxError) -> Value {
      switch try forms.atom() {
      case .null?: return .null
      case .integer(let number)?: return .integer(number)
      case .text(let text)?: return .text(text)
      case nil:
        var items = try forms.open()!
        var list: [Value] = []
        while try forms.advance(&items) { list.append(try read(&forms)) }
        return .list(list)
      default: throw forms.unexpected("another value")
      }
    }
  }

  @Test func whatIsWritten_isReadBack_orSkipped() throws {
    for seed in 0..<1000 {
      var random = Seeded(seed)
      let value = Value.random(&random)
      for isJSON in [true, false] {
        let text = value.written(&random, isJSON: isJSON)
        let bytes = Array(text.utf8)
        try bytes.withUnsafeBufferPointer { buffer in
          var forms = FormReader(buffer, isJSON: isJSON)
          #expect(try Value.read(&forms) == value, "seed \(seed): \(text)")
          let end = forms.at
          forms.at = 0
          try forms.skip()
          #expect(forms.at == end, "seed \(seed): \(text)")
        }
      }
    }
  }

  /// Changed bytes give a value or a fault inside the text, never a trap.
  @Test func anyBytes_endInAValueOrAFault() {
    var faults = 0
    for seed in 0..<1000 {
      var random = Seeded(seed)
      let isJSON = random.chance(50)
      var bytes = Array(Value.random(&random).written(&random, isJSON: isJSON).utf8)
      for _ in 0..<3 { bytes[random.below(bytes.count)] = UInt8(random.below(256)) }
      bytes.withUnsafeBufferPointer { buffer in
        var forms = FormReader(buffer, isJSON: isJSON)
        do throws(SyntaxError) { _ = try Value.read(&forms) } catch {
          faults += 1
          #expect((0...bytes.count).contains(error.offset), "seed \(seed)")
        }
      }
    }
    #expect(faults > 300)
  }

  @Test(arguments: [
    ("4.0", FormReader.Atom.integer(4)), ("-0.0", .integer(0)), ("1e3", .integer(1000)),
    ("9007199254740993.0", .integer(9_007_199_254_740_993)), ("1.5", .decimal(1.5)),
    ("9223372036854775807", .integer(.max)), ("-9223372036854775808", .integer(.min)),
    ("\"\\ud83d\\ude00\"", .text("😀")), ("true", .flag(true)),
  ])
  func atoms(_ text: String, _ atom: FormReader.Atom) throws {
    let bytes = Array(text.utf8)
    for isJSON in [true, false] {
      try bytes.withUnsafeBufferPointer { buffer in
        var forms = FormReader(buffer, isJSON: isJSON)
        let found = try forms.atom()
        #expect(found == atom)
      }
    }
  }
}
