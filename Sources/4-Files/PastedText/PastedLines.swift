import Formatting

/// The lines of pasted text, with quoting, indentation, remarks and color codes removed.
package struct PastedLines {
  package private(set) var lines: [Substring] = []
  /// The same lines as they were pasted, for formats in which a line may begin with a quote of its own.
  package private(set) var withQuotes: [Substring] = []
  /// For each line, its number in the pasted text, counted from 1.
  package private(set) var numbers: [Int] = []
  /// The indices of the lines that are commands.
  package private(set) var prompts: Set<Int> = []
  /// What the user has typed after rows, each with the index of its line.
  package private(set) var remarks: [(line: Int, text: Substring)] = []
  /// The length of the longest line. If the terminal wrapped any lines, this equals the terminal's
  /// width.
  package let width: Int
  /// Whether several lines have that length, as they do if a terminal has wrapped them.
  package let isWrapped: Bool

  package init(_ text: String) {
    var plain = ""
    plain.reserveCapacity(text.utf8.count)
    // A database client's grid is copied with tabs between its cells.
    let isGrid = text[...].has(anyOf: ["\tsync_state", "sync_state\t"])
    var (scalars, isAfterReturn) = (text.unicodeScalars.makeIterator(), false)
    while let scalar = scalars.next() {
      defer { isAfterReturn = scalar == "\r" }
      switch scalar {
      case "\u{1b}":
        // Skip a color sequence such as ESC [ 3 1 m.
        guard scalars.next() == "[" else { continue }
        while let next = scalars.next(), !("@"..."~").contains(next) {}
      case "\u{feff}", "\u{200b}", "\0": break
      // Terminals paste a line ending as a lone carriage return.
      case "\r": plain.append("\n")
      case "\n" where isAfterReturn: break
      case "\t" where isGrid: plain.append("|")
      case "\t", "\u{a0}": plain.append(" ")
      // Some versions and terminals draw tables with box-drawing characters.
      case "│", "┃": plain.append("|")
      case "─", "━", "┼", "┌", "┐", "└", "┘", "├", "┤", "┬", "┴": plain.append("-")
      default: plain.unicodeScalars.append(scalar)
      }
    }
    // Old versions of redis-cli print the reply as one quoted string.
    let pasted = plain.utf8.split(separator: 0x0a, omittingEmptySubsequences: false)
    let numbered = zip(1..., pasted.map { Substring($0) }).flatMap { number, line in
      (line.has("\\n") ? line.split(separator: "\\n") : [line]).map { (number, $0) }
    }
    let unquoted = Self.unquoted(numbered.map(\.1))
    for (number, whole) in zip(numbered.map(\.0), unquoted) {
      let row = Self.withoutRemark(whole)
      // Strip the opening quote of a quoted string.
      var line = row.drop { $0 == ">" || $0 == "\"" }
      while line.last == " " { line.removeLast() }
      guard !line.isEmpty else { continue }
      if row.endIndex < whole.endIndex { remarks.append((lines.count, whole[row.endIndex...])) }
      lines.append(line)
      withQuotes.append(row)
      numbers.append(number)
    }
    let indent = lines.reduce(Int.max) { min($0, $1.prefix { $0 == " " }.count) }
    lines = lines.map { $0.dropFirst(indent) }
    let width = lines.reduce(0) { max($0, $1.count) }
    (self.width, isWrapped) = (width, lines.count { $0.count == width } > 1)
    prompts = indices(where: \.isPrompt)
  }

  /// Strips email quoting at any depth, and a comment marker that every line begins with.
  private static func unquoted(_ lines: [Substring]) -> [Substring] {
    let lines = lines.map { line in
      let margin = line.prefix { $0 == " " || $0 == ">" }
      return margin.lastIndex(of: ">").map { line[$0...].dropFirst() } ?? line
    }
    let filled = lines.map { $0.drop { $0 == " " } }.filter { !$0.isEmpty }
    guard
      let marker = ["#", "//"].first(where: { mark in filled.allSatisfy { $0.hasPrefix(mark) } })
    else { return lines }
    return lines.map { $0.drop { $0 == " " }.dropFirst(marker.count) }
  }

  /// Cuts off what the user has typed after a row, such as `# just added` or `<- the leader`.
  private static func withoutRemark(_ line: Substring) -> Substring {
    let text = line.drop { $0 == " " }
    let starts = [" # ", " // ", " <-", " <=", " <<", " ←"].compactMap {
      text.range(of: $0)?.lowerBound
    }
    guard let start = starts.min(), !line[start...].contains("|"),
      !line.isPrompt || !line.words[0].contains("@")
    else { return line }
    return line[..<start]
  }

  /// The program that the output with these rows was piped through, if that can drop rows.
  package func filter(of rows: Set<Int>) -> Substring? {
    let outputs = listingNumbers()
    let read = Set(rows.map { outputs[$0] })
    return lines.indices.lazy.filter { read.contains(outputs[$0]) }
      .compactMap { Self.filter(in: lines[$0]) }.first
  }

  private static func filter(in line: Substring) -> Substring? {
    guard line.has("|") else { return nil }
    let stages = line.split(separator: "|").dropFirst().map(\.words)
    // A row of a table has bars too.
    guard line.drop(while: { $0 == " " }).first != "|", stages.count < 4 else { return nil }
    return stages.compactMap(\.first).first { ["grep", "egrep", "head", "tail"].contains($0) }
  }

  /// The indices of the lines for which `isIncluded` is true.
  package func indices(where isIncluded: (Substring) -> Bool) -> Set<Int> {
    Set(lines.indices.filter { isIncluded(lines[$0]) })
  }

  /// The indices of the lines that contain one of `texts`.
  package func indices(with texts: String...) -> Set<Int> { indices { $0.has(anyOf: texts) } }

  package func has(_ texts: String...) -> Bool { lines.contains { $0.has(anyOf: texts) } }

  /// For each line, how many prompts and lines for which `isHeader` is true have come so far.
  package func listingNumbers(isHeader: (Substring) -> Bool = { _ in false }) -> [Int] {
    var number = 0
    return lines.indices.map { index in
      if prompts.contains(index) || isHeader(lines[index]) { number += 1 }
      return number
    }
  }

  /// The indices of the lines that a command printed which is given again later.
  package var replacedLines: Set<Int> {
    // A lone `#` is an empty prompt, or else part of a comment in a file.
    let (outputs, commands) = (listingNumbers(), prompts.filter { lines[$0].words != ["#"] })
    let latest = Dictionary(commands.map { (lines[$0], $0) }, uniquingKeysWith: max)
    let replaced = Set(commands.filter { latest[lines[$0]] != $0 }.map { outputs[$0] })
    return Set(lines.indices.filter { replaced.contains(outputs[$0]) })
  }

  /// Names lines by their numbers, as in `lines 3 to 5 and 9`.
  package func name(_ indices: [Int]) -> String {
    let all = Set(indices.map { numbers[$0] })
    let runs = all.sorted().filter { !all.contains($0 - 1) }.map { first in
      let last = (first...).first { !all.contains($0 + 1) }!
      return first == last ? "\(first)" : "\(first) to \(last)"
    }
    return "\(plural(all.count, "line")) \(Array(runs.prefix(6)).listed)"
      + (runs.count > 6 ? ", among others" : "")
  }

  package struct Record {
    package var text: String
    package var lines: [Int]
    /// How many prompts come before the record.
    package let output: Int
  }

  /// Rejoins records that a terminal or a mail program has wrapped. Each record is a line for which
  /// `begins` is true, plus the lines up to the next record or prompt for which `continues` is.
  ///
  /// - Parameter isComplete: whether the given text is a whole record, so that a new one may begin.
  package func records(
    _ begins: (Substring) -> Bool, isComplete: (String) -> Bool = { _ in true },
    continues: (_ record: String, _ line: Substring, _ isAtEdge: Bool) -> Bool
  ) -> [Record] {
    var records: [Record] = []
    var (output, isFull) = (0, false)
    for (index, line) in lines.enumerated() {
      let open = records.last.flatMap { $0.output == output ? $0 : nil }
      if begins(line.drop { $0 == " " }), open.map({ isComplete($0.text) }) ?? true {
        records.append(
          Record(text: String(line.drop { $0 == " " }), lines: [index], output: output))
      } else if prompts.contains(index) {
        output += 1
      } else if let open, continues(open.text, line, isFull) {
        // If the terminal wrapped the line at its last column, rejoin the parts without a space,
        // because the break may be in the middle of a word.
        records[records.count - 1].text += (isFull ? "" : " ") + line
        records[records.count - 1].lines.append(index)
      } else {
        continue
      }
      isFull = line.count == width
    }
    return records
  }
}

extension Substring {
  /// Whether the line is a command, with or without its prompt. A line that reports an error is none,
  /// but a command's options and filters may name one, as in `status --failed | grep error`.
  package var isPrompt: Bool {
    guard startsWithPrompt || isBareCommand else { return false }
    let command = range(of: "| grep").map { self[..<$0.lowerBound] } ?? self
    return Trouble(
      command.words.filter { $0.first != "-" }.joined(separator: " ")[...])
      == nil
  }

  private static let programs = """
    nodetool redis-cli patronictl etcdctl consul kafka-topics mongosh psql sudo docker kubectl vault nomad
    """[...].words

  /// A node may be named like a program, but its address or its ID would follow.
  private var isBareCommand: Bool {
    let start = words.prefix(6).drop { $0.has("=") }.prefix(2).map { $0 }
    guard start.count > 1, start[1].first == "-" || start[1].allSatisfy(\.isLetter) else {
      return false
    }
    let name = start[0].split(separator: "/").last ?? ""
    return Self.programs.contains(name.hasSuffix(".sh") ? name.dropLast(3) : name)
      && !contains(" true") && !contains(" false")
  }

  /// Whether the line starts with a shell's prompt, such as `me@db:~$`, `[root@db bin]#`, `me@mac ~ %`
  /// or `(venv) [me@db ~]$`. A masked value such as `<ip>`, an arrow, a log level such as `ERROR>` and
  /// a comment such as `# db2 is down` are none.
  private var startsWithPrompt: Bool {
    guard has(anyOf: ["$", "#", "%", ">", "❯", "➜"]) else { return false }
    let start = words.prefix(4)
    guard start.first != "|" || !dropFirst().contains("|") else { return false }
    if start.first?.allSatisfy({ $0 == "#" }) == true { return drop { $0 == "#" }.isCommand }
    return start.enumerated().contains { place, word in
      if start.prefix(2).contains(where: { $0.contains("@") }), "$#%".contains(word.last!) {
        return true
      }
      // mongosh's prompt is `rs0 [direct: primary] test>`.
      guard place < 2 || start[place - 1].last == "]" && word.last == ">", word.first != "<" else {
        return false
      }
      guard word.last == ">" else {
        return "$#❯➜".contains(word.last!) || word == "%" && Double(start[0]) == nil
      }
      // The clients' prompts are `db=>`, `10.0.0.1:6379>`, `rs0:PRIMARY>` and `PS C:\>`.
      return word.contains { $0.isLowercase || $0 == ":" }
    }
  }

  /// Whether this begins with a program that shows a status, or has an option or a path.
  private var isCommand: Bool {
    guard let first = words.first else { return true }
    return Self.programs.contains { first.contains($0) } || "./".contains(first.first!)
      || first.first!.isLowercase
        && words.contains { $0.count > 1 && $0.first == "-" && $0 != "->" }
  }
}
