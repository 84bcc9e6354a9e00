import CellUI
import ClusterSim
import Platform
import ScenarioFiles
import Testing

@testable import CommandSupport
@testable import Sessions

@Suite struct SessionTests {
  /// A comparison runs the forks one after the other, and each run polls for a key.
  @Test func keyPress_whileForksAreCompared_isHandled() throws {
    let scenario = try #require(try Catalog.builtIn("default"))
    let session = DashboardSession(
      try Simulation(scenario.configuration), scenario, theme: try ThemeStore.find("dark"), seed: 1,
      terminal: ScriptedTerminal([nil, .character("q")]))
    session.keepsProgress = false
    session.state.isPaused = true
    var far = session.timeline
    far.startSeek(by: .seconds(3600))
    session.workspace.awaitedJob = ForkComparisonJob(forks: [far, far])
    let code = session.run()
    #expect(code == 0)
  }

  /// Files are limited to 64 kB here, as on a full disk. The asciicast keeps its complete lines and
  /// reports that it is truncated.
  @Test func asciicast_onFullDisk_keepsCompleteLines() async {
    await #expect(processExitsWith: .success) {
      signal(SIGXFSZ, SIG_IGN)
      var limit = rlimit(rlim_cur: 64 << 10, rlim_max: 64 << 10)
      precondition(setrlimit(Int32(RLIMIT_FSIZE.rawValue), &limit) == 0)
      let path = "/tmp/clustertop-film-\(getpid())"
      defer { unlink(path) }
      let film = try AsciicastTerminal(ScriptedTerminal(), .standard, path: path, title: "x")
      for frame in 0..<400 {
        var canvas = Canvas(width: 120, height: 40)
        for y in 0..<40 { canvas.text(0, y, "\(frame * 7919 + y) \(frame)", .text) }
        film.present(canvas)
      }
      do throws(Failure) {
        try film.finish()
        preconditionFailure("nothing was said")
      } catch { precondition(error.message.contains("recording is truncated"), error.message) }
      var bytes = [UInt8](repeating: 0, count: 1 << 17)
      let file = fopen(path, "r")!
      let count = fread(&bytes, 1, 1 << 17, file)
      let text = String(decoding: bytes[..<count], as: UTF8.self)
      precondition(text.utf8.count > 50_000 && text.hasSuffix("\"]\n"))
      precondition(text.split(separator: "\n").dropFirst().allSatisfy { $0.hasPrefix("[") })
    }
  }
}
