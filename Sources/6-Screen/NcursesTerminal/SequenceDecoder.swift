import CellUI

/// Splits a terminal's input into characters and escape sequences, however a slow link divides the
/// bytes. It never waits: the caller passes the time, in milliseconds, and calls `expire` at
/// `deadline`.
///
/// The letters of a sequence must never act as keys, because `ESC [ A` would add a node.
struct SequenceDecoder {
  enum Token: Equatable {
    case character(Unicode.Scalar)
    case key(Key)
    case pasteBegin
    /// The start of a paste whose first byte has acted as the Esc key.
    case brokenPasteBegin
    case pasteEnd
    /// The reply to the query for the device attributes.
    case attributes
  }

  /// How long ESC waits for the next byte before it acts as the Esc key.
  static let escapeDelay: Int64 = 25
  /// How long the rest of a sequence may take: half a second, and a margin for scheduling.
  static let patience: Int64 = 600
  /// How long an `O` that follows the Esc key waits. Typed keys are further apart than this, and the
  /// bytes of a sequence that has begun to arrive are closer.
  static let typingGap: Int64 = 70

  private static let escape: UInt8 = 27
  private static let letterO = [UInt8(ascii: "O")]
  private static let maxLength = 4096

  private let keys: [[UInt8]: Key]
  /// The proper prefixes of the entries of `keys`.
  private let prefixes: Set<[UInt8]>
  /// The bytes after an ESC whose sequence is unfinished, or nil outside a sequence.
  private var sequence: [UInt8]?
  /// Whether that ESC has already acted as the Esc key.
  private var hasActedAsEscape = false
  /// Whether each byte of `sequence` arrived by itself, as typed keys do.
  private var arrivedSingly = true
  /// The bytes of an unfinished UTF-8 character.
  private var character: [UInt8] = []
  private var lastInput: Int64 = 0
  private var tokens: [Token] = []

  /// - Parameter described: The terminal's own sequences, which override `KeySequences.common`.
  init(described: [[UInt8]: Key] = [:]) {
    let common = KeySequences.common.map { (Array($0.key.utf8), $0.value) }
    let keys = described.merging(common) { own, _ in own }
    self.keys = keys
    prefixes = Set(keys.keys.flatMap { bytes in bytes.indices.map { Array(bytes[..<$0]) } })
  }

  /// When `expire` has something to do, unless more input arrives first.
  var deadline: Int64? {
    if isAfterTypedO { return lastInput + Self.typingGap }
    return sequence.map {
      lastInput + ($0.isEmpty && !hasActedAsEscape ? Self.escapeDelay : Self.patience)
    }
  }

  private var isAfterTypedO: Bool { sequence == Self.letterO && isTyped(Self.letterO, limit: 1) }

  /// Whether no sequence or character has begun.
  var isIdle: Bool { sequence == nil && character.isEmpty }

  /// Decodes bytes that arrived together.
  mutating func decode(_ bytes: [UInt8], at now: Int64) -> [Token] {
    if isAfterTypedO, now - lastInput >= Self.typingGap { abandon() }
    lastInput = now
    for (index, byte) in bytes.enumerated() {
      if sequence != nil, bytes.count > 1 { arrivedSingly = false }
      // A script sends Esc, O and a word at once. The keypad's sequences end after one letter.
      if sequence == Self.letterO, bytes[index...].prefix(2).count(where: Self.isLowercase) == 2 {
        if !hasActedAsEscape { tokens.append(.key(.escape)) }
        sequence = nil
        addTyped(Self.letterO)
      }
      add(byte)
    }
    return takeTokens()
  }

  /// Gives up on a sequence whose rest is overdue. Call this only when no input is waiting.
  mutating func expire(at now: Int64) -> [Token] {
    while let deadline, now >= deadline {
      if sequence == [], !hasActedAsEscape {
        tokens.append(.key(.escape))
        hasActedAsEscape = true
      } else {
        abandon()
      }
    }
    return takeTokens()
  }

  private mutating func takeTokens() -> [Token] {
    defer { tokens = [] }
    return tokens
  }

  private mutating func add(_ byte: UInt8) {
    guard let start = sequence else { return addOutsideSequence(byte) }
    let bytes = start + [byte]
    switch progress(of: bytes) {
    case .unfinished: sequence = bytes
    case .finished(let token): finish(bytes, as: token)
    case .interrupted:
      abandon(before: byte)
      // A string that ended in ESC was interrupted by another sequence.
      if start.last == Self.escape { add(Self.escape) }
      if start.isEmpty, !hasActedAsEscape, Self.isPrintable(byte) { return }
      add(byte)
    }
  }

  private mutating func addOutsideSequence(_ byte: UInt8) {
    if byte == Self.escape {
      (sequence, hasActedAsEscape, arrivedSingly, character) = ([], false, true, [])
      return
    }
    if !UTF8.isContinuation(byte) { character = [] }
    character.append(byte)
    guard character.count >= (~character[0]).leadingZeroBitCount else { return }
    if let scalar = String(validating: character, as: UTF8.self)?.unicodeScalars.first {
      tokens.append(.character(scalar))
    }
    character = []
  }

  private mutating func finish(_ bytes: [UInt8], as token: Token?) {
    sequence = nil
    switch token {
    // Only the way in which they arrived tells a typed Esc, [ and K from an unknown sequence.
    case nil where isTyped(bytes, limit: 2): addTyped(bytes)
    case .pasteBegin? where hasActedAsEscape: tokens.append(.brokenPasteBegin)
    case .key(.background)?, .attributes?, .pasteEnd?: tokens.append(token!)
    case let token?: if !hasActedAsEscape { tokens.append(token) }
    case nil: break
    }
  }

  /// Ends an unfinished sequence. If the user seems to have typed its bytes, they act as keys.
  ///
  /// - Parameter next: The byte that can't continue the sequence, if that is why it ends.
  private mutating func abandon(before next: UInt8? = nil) {
    guard let bytes = sequence.take() else { return }
    if hasActedAsEscape {
      if bytes.count == 1 || isTyped(bytes, limit: 3) { addTyped(bytes) }
    } else if bytes.count <= 1 {
      // Alt with a key sends the same bytes as Esc and that key.
      let key = (bytes.first ?? next).flatMap { Self.isPrintable($0) ? Key.alt(.init($0)) : nil }
      tokens.append(.key(key ?? .escape))
    }
  }

  private func isTyped(_ bytes: [UInt8], limit: Int) -> Bool {
    hasActedAsEscape && arrivedSingly && bytes.count <= limit
  }

  private mutating func addTyped(_ bytes: [UInt8]) {
    tokens += bytes.filter(Self.isPrintable).map { .character(Unicode.Scalar($0)) }
  }

  private static func isPrintable(_ byte: UInt8) -> Bool { (0x20...0x7E).contains(byte) }
  private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }
  private static func isLowercase(_ byte: UInt8) -> Bool { (0x61...0x7A).contains(byte) }
}

// The grammar of sequences (ECMA-48), and those that are not keys.
extension SequenceDecoder {
  private enum Progress {
    case unfinished
    /// The token is nil if the sequence means nothing to this program.
    case finished(Token?)
    /// The last byte can't belong to the sequence.
    case interrupted
  }

  private func progress(of bytes: [UInt8]) -> Progress {
    let (introducer, last) = (Unicode.Scalar(bytes[0]), bytes[bytes.count - 1])
    let isIntroducer = "[O]P".unicodeScalars.contains(introducer)
    // After Esc, a key such as Tab is typed, even if the terminal has a sequence of these two bytes.
    guard isIntroducer || !hasActedAsEscape, bytes.count < Self.maxLength else {
      return .interrupted
    }
    if let key = keys[bytes] { return .finished(.key(key)) }
    if prefixes.contains(bytes) { return .unfinished }
    guard isIntroducer else { return .interrupted }
    if bytes.count == 1 { return .unfinished }
    if introducer == "]" || introducer == "P" { return Self.progress(ofString: bytes) }
    if bytes.starts(with: "[M".utf8) {
      // The old mouse protocol sends three bytes, each 32 more than its number.
      guard last >= 32 else { return .interrupted }
      guard bytes.count == 5 else { return .unfinished }
      return .finished(Self.mouse(bytes[2...].map { Int($0) - 32 }))
    }
    guard Self.isPrintable(last), !bytes.starts(with: "[[".utf8) else { return .interrupted }
    // rxvt ends the sequences of shifted keys in a dollar sign, which elsewhere follows other signs.
    if last == UInt8(ascii: "$"), bytes[1..<bytes.count - 1].allSatisfy(Self.isDigit) {
      return .finished(nil)
    }
    return last < 0x40 ? .unfinished : .finished(Self.token(String(decoding: bytes, as: UTF8.self)))
  }

  /// A control string ends with BEL or with `ESC \`.
  private static func progress(ofString bytes: [UInt8]) -> Progress {
    let last = bytes[bytes.count - 1]
    if bytes.count == 2 {
      let starts = bytes[0] == UInt8(ascii: "P") ? "0123456789>!$+" : "0123456789"
      return starts.utf8.contains(last) ? .unfinished : .interrupted
    }
    let isEnding = bytes[bytes.count - 2] == escape
    if last == 7 || isEnding && last == UInt8(ascii: "\\") {
      return .finished(background(String(decoding: bytes, as: UTF8.self)))
    }
    return isEnding || last < 0x20 && last != escape ? .interrupted : .unfinished
  }

  private static func token(_ text: String) -> Token? {
    if text == "[200~" { return .pasteBegin }
    if text == "[201~" { return .pasteEnd }
    if text.hasPrefix("[?"), text.hasSuffix("c") { return .attributes }
    // A report that ends in a small m is the release of a button.
    guard text.hasPrefix("[<"), text.hasSuffix("M") else { return nil }
    return mouse(text.dropFirst(2).dropLast().split(separator: ";").map { Int($0) ?? -1 })
  }

  /// - Parameter numbers: The button, the column and the row. The last two count from 1.
  private static func mouse(_ numbers: [Int]) -> Token? {
    guard numbers.count == 3, numbers[1...].allSatisfy((1...100_000).contains) else { return nil }
    let (x, y) = (numbers[1] - 1, numbers[2] - 1)
    // Ignore Shift, Meta and Control (4, 8, 16). Drop movement (32), other buttons and sideways
    // scrolling (66, 67).
    switch numbers[0] & ~(4 | 8 | 16) {
    case 0: return .key(.mouse(MouseEvent(.click, x: x, y: y)))
    case 64: return .key(.mouse(MouseEvent(.wheelUp, x: x, y: y)))
    case 65: return .key(.mouse(MouseEvent(.wheelDown, x: x, y: y)))
    default: return nil
    }
  }

  /// Reads `]11;rgb:RR/GG/BB` or `]11;rgba:…`, with one to four digits for each channel.
  private static func background(_ text: String) -> Token? {
    guard text.hasPrefix("]11;rgb") else { return nil }
    let channels = text.drop { $0 != ":" }.dropFirst().split(separator: "/").prefix(3)
      .compactMap { part in
        let digits = part.prefix(2).prefix { $0.isHexDigit }
        return UInt32(digits, radix: 16).map { digits.count == 1 ? $0 * 17 : $0 }
      }
    guard channels.count == 3 else { return nil }
    let color = RGB(hex: channels.reduce(0) { $0 << 8 | $1 })
    return .key(.background(isLight: color.luminance > 0.4))
  }
}
