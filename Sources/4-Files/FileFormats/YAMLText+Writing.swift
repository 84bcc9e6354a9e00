// Writes strings as YAML scalars.
extension YAMLText {
  /// Words that YAML 1.1 reads as null or as a boolean, in lower case.
  private static let reservedWords = ["null", "true", "false", "yes", "no", "on", "off", "y", "n"]

  /// Returns a name as a YAML scalar, quoted if necessary so that every YAML parser reads it back
  /// as the same string.
  public static func scalar(_ name: String) -> String {
    let isWord = name.first?.isLetter == true && !reservedWords.contains(name.lowercased())
    return isWord ? value(name) : quoted(name)
  }

  /// Returns a value as a YAML scalar, quoted if necessary. Unlike `scalar`, this leaves numbers
  /// and booleans without quotes.
  public static func value(_ text: String) -> String {
    let isPlain =
      text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || " %+-._".contains($0)) }
      && text.first.map { $0.isLetter || $0.isNumber } == true && text.last != " "
      && text.lowercased() != "null"
    return isPlain ? text : quoted(text)
  }

  /// The text in double quotes, with escapes.
  public static func quoted(_ text: String) -> String {
    // Reuse the JSON encoder, because every JSON string is also a valid YAML string.
    JSONValue.string(text).text
  }
}
