import CellUI
import CommandSupport
import Products
import ScenarioFiles
import Sessions

@testable import BatchCommands
@testable import CLI

/// A shell command that calls `clustertop picture`. It is run inside the test, where the regions of
/// the screen are known.
struct PictureCall {
  /// The command's first line. A scenario named `-` comes from `clustertop new … |` or from `<<END`.
  let line: Substring
  /// The lines up to `END`.
  var input: [Substring] = []

  var hasInput: Bool { line.hasSuffix(" <<END") }

  func play() throws -> (screen: CellGrid, dashboard: HeadlessDashboard) {
    guard
      let call = line.wholeMatch(
        of: /(?:clustertop new (.+) \| )?clustertop picture (.+?)(?: <<END)?/)
    else { throw Failure("expected a call of clustertop picture") }
    let arguments = try Arguments(Self.words(call.2), for: .picture)
    let piped = try call.1.map { options in
      try Command.applying(Arguments(Self.words(options), for: .new), to: UserCluster()).file
    }
    var picture = try Picture(
      request(arguments, input: piped ?? input.joined(separator: "\n")), arguments)
    return (picture.lastScreen(), picture.dashboard)
  }

  private func request(_ arguments: Arguments, input: String) throws -> DashboardStart.Request {
    let operand = arguments.operands.first ?? "default"
    let scenario =
      try operand == "-"
      ? Scenario.read(Array(input.utf8), file: "/dev/stdin")
      : NamedCluster.find(operand, folder: nil)
    return .scenario(try scenario.applying(overrides: arguments.all(.set)), operand: operand)
  }

  /// Splits options as a shell does, if they use only double quotes.
  private static func words(_ text: Substring) -> [String] {
    text.matches(of: /"([^"]*)"|[^ ]+/).map { String($0.1 ?? $0.0) }
  }
}
