import CommandSupport

/// A test of a screen's words, which is one paragraph of a file in `Cases`:
///
///     # The headline names a dead node.
///     $ clustertop picture default --size 80x24 --format text --keys "+2 K +8"
///     [headline]
///     |─ 1 Clients ──────────── n1 is down. No requests are failing. ─
///
/// A case may have several commands, and a command several regions. A line `never: PHRASE` after a command
/// says that none of its regions has that phrase. Recording keeps the line, and fails if one does.
struct ScreenCase {
  private struct Shot {
    var call: PictureCall
    var regions: [Substring] = []
    var absent: [Substring] = []
  }

  /// The comment that says what the case is for.
  let intent: [Substring]
  private var shots: [Shot] = []

  static let never = "never: "

  init(_ paragraph: Substring) throws(Failure) {
    var lines = paragraph.split(separator: "\n")[...]
    intent = Array(lines.prefix { $0.hasPrefix("# ") })
    lines = lines.dropFirst(intent.count)
    while let line = lines.popFirst() {
      if line.hasPrefix("$ ") {
        var call = PictureCall(line: line.dropFirst(2))
        while call.hasInput, let next = lines.popFirst(), next != "END" { call.input.append(next) }
        shots.append(Shot(call: call))
      } else if line.hasPrefix("["), line.hasSuffix("]"), !shots.isEmpty {
        shots[shots.count - 1].regions.append(line.dropFirst().dropLast())
      } else if line.hasPrefix(Self.never), !shots.isEmpty {
        shots[shots.count - 1].absent.append(line.dropFirst(Self.never.count))
      } else if !line.hasPrefix("|") {
        throw Failure("expected '$ COMMAND', 'never: PHRASE', '[REGION]' or '|ROW', not '\(line)'")
      }
    }
    guard !intent.isEmpty, !shots.isEmpty, shots.allSatisfy({ !$0.regions.isEmpty }) else {
      throw Failure("a case needs a '# SENTENCE', and a '[REGION]' after each '$ COMMAND'")
    }
  }

  /// Plays the commands, and returns the case with the rows that the program shows now.
  func played() throws -> String {
    var lines = intent.map(String.init)
    for shot in shots {
      lines.append("$ \(shot.call.line)")
      if shot.call.hasInput { lines += shot.call.input.map(String.init) + ["END"] }
      lines += shot.absent.map { Self.never + $0 }
      let (screen, dashboard) = try shot.call.play()
      for name in shot.regions {
        guard let region = ScreenRegion(name) else { throw Failure("unknown region [\(name)]") }
        guard let rows = region.rows(of: screen, drawnBy: dashboard), !rows.isEmpty else {
          throw Failure("there is no [\(name)] on this screen:\n\(screen.text)")
        }
        if let phrase = shot.absent.first(where: { phrase in rows.contains { $0.contains(phrase) } }
        ) {
          throw Failure("[\(name)] must never have '\(phrase)':\n\(screen.text)")
        }
        lines += ["[\(name)]"] + rows.map { "|" + $0 }
      }
    }
    return lines.joined(separator: "\n")
  }
}
