/// A command of the program, with its options and help.
public struct Command: Sendable {
  /// The command's name. It is empty for the default command, which opens the dashboard.
  public let name: String
  /// The positional arguments, as the help shows them.
  public let operands: String
  let operandCount: ClosedRange<Int>
  public let summary: String
  public let options: [Option]
  /// Help text that follows the options. Each of its paragraphs is written as one line.
  public var notes: String { HelpText.wrapped(makeNotes()) }
  /// Notes can list a catalog, which most runs of the program need not read.
  private let makeNotes: @Sendable () -> String
  public let run: @Sendable (Arguments) throws(Failure) -> Int32

  public init(
    _ name: String, operands: String = "", count: ClosedRange<Int> = 0...0, _ summary: String,
    options: [Option], notes: @autoclosure @escaping @Sendable () -> String = "",
    run: @escaping @Sendable (Arguments) throws(Failure) -> Int32
  ) {
    self.name = name
    self.operands = operands
    operandCount = count
    self.summary = summary
    self.options = options + [.help] + (name.isEmpty ? [.version] : [])
    makeNotes = notes
    self.run = run
  }

  /// The usage line, such as `clustertop run SCENARIO`.
  public var synopsis: String {
    ["clustertop", name, operands].filter { !$0.isEmpty }.joined(separator: " ")
  }
}
