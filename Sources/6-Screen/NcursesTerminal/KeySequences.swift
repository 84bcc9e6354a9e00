import CellUI

/// The escape sequences that stand for keys, without their leading ESC.
enum KeySequences {
  /// The forms that xterm, rxvt, PuTTY, the Linux console and the VT220 send. A terminal often sends
  /// another form than its terminfo entry lists.
  static let common: [String: Key] = {
    var table: [String: Key] = ["[Z": .backTab, "OM": .enter]
    // Alt-Backspace deletes a word.
    for backspace in ["\u{7F}", "\u{8}"] { table[backspace] = .control("w") }
    let cursorKeys: [(String, Key)] = [
      ("A", .up), ("B", .down), ("C", .right), ("D", .left), ("H", .home), ("F", .end),
    ]
    for (letter, key) in cursorKeys {
      // With a modifier (2 is Shift, 8 is all of them), these keys act as without.
      for start in ["[", "O"] + (2...8).map({ "[1;\($0)" }) { table[start + letter] = key }
    }
    let editingKeys: [Key] = [.home, .insert, .delete, .end, .pageUp, .pageDown, .home, .end]
    for (number, key) in zip(1..., editingKeys) {
      // With Shift, rxvt ends these in a dollar sign.
      for end in "~$" { table["[\(number)\(end)"] = key }
    }
    for (number, code) in zip(1..., [11, 12, 13, 14, 15, 17, 18, 19, 20, 21, 23, 24]) {
      table["[\(code)~"] = .function(number)
    }
    for (number, letter) in zip(1..., "PQRS") {
      for start in ["[", "O"] { table["\(start)\(letter)"] = .function(number) }
    }
    for (number, letter) in zip(1..., "ABCDE") { table["[[\(letter)"] = .function(number) }
    // The numeric keypad, in the application mode that ncurses switches on.
    for (letter, typed) in zip("jklmnopqrstuvwxyX", "*+,-./0123456789=".unicodeScalars) {
      table["O\(letter)"] = .character(typed)
    }
    return table
  }()

  /// The terminfo capabilities that name keys. Shifted cursor keys act as without Shift.
  static let capabilities: [(name: String, key: Key)] =
    [
      ("kcuu1", .up), ("kri", .up), ("kcud1", .down), ("kind", .down), ("kcub1", .left),
      ("kLFT", .left), ("kcuf1", .right), ("kRIT", .right), ("khome", .home), ("kHOM", .home),
      ("kfnd", .home), ("kend", .end), ("kEND", .end), ("kslt", .end), ("kpp", .pageUp),
      ("knp", .pageDown), ("kich1", .insert), ("kdch1", .delete), ("kcbt", .backTab),
      ("kent", .enter), ("kpADD", .character("+")), ("kpSUB", .character("-")),
      ("kpMUL", .character("*")), ("kpDIV", .character("/")), ("kpDOT", .character(".")),
      ("kpCMA", .character(",")), ("kpZRO", .character("0")),
    ] + (1...12).map { (name: "kf\($0)", key: Key.function($0)) }

  /// These capabilities say only where a key lies on the keypad. Where `common` knows its digit, it
  /// is that digit, like its neighbors.
  static let keypadCorners: [(name: String, key: Key)] = [
    ("ka1", .home), ("ka3", .pageUp), ("kc1", .end), ("kc3", .pageDown),
  ]
}
