import Testing

@testable import CLI
@testable import ScenarioFiles

@Suite struct PreferencesTests {
  private static let colors = ["auto", "mono"]
  private static let glyphs = ["auto", "ascii"]

  private static func read(_ text: String) throws(ScenarioError) -> Preferences {
    try Preferences.read(Array(text.utf8), file: "c.yaml", colors: colors, glyphs: glyphs)
  }

  @Test func commentedFile_parsesToTheDefaults() throws {
    let text = Preferences.commented(colors: Self.colors, glyphs: Self.glyphs)
    let preferences = try Self.read(text)
    #expect(preferences.theme == nil && preferences.speed == 1 && preferences.seed == nil)
    #expect(preferences.color == "auto" && preferences.glyphs == "auto")
    #expect(preferences.mouse == true)
    let other = try Self.read("seed: 7\nmouse: false\nspeed: 2.5")
    #expect(try Self.read("mouse: NO").mouse == false)
    #expect(try Self.read("motion: false").motion == false)
    #expect(other.seed == 7 && other.mouse == false && other.speed == 2.5 && other.theme == nil)
  }

  @Test func badFields_areRejectedWithTheirPosition() {
    func errorMessage(_ text: String) -> String {
      do throws(ScenarioError) {
        _ = try Self.read(text)
        return "read"
      } catch { return error.description }
    }
    #expect(
      errorMessage("spede: 1").contains("c.yaml:1:1: unknown field of a configuration 'spede'"))
    #expect(errorMessage("speed: 1000").hasPrefix("c.yaml:1:8: "))
    #expect(errorMessage("seed: -1").hasPrefix("c.yaml:1:7: seed must be a whole number"))
    #expect(errorMessage("glyphs: asci").contains("did you mean 'ascii'?"))
    #expect(
      errorMessage("speed:\u{A0}1\nmouse: no").contains("line 1 has a no-break space in column 7"))
    #expect(errorMessage("mouse: maybe") == "c.yaml:1:8: mouse must be true or false, not 'maybe'")
  }
}
