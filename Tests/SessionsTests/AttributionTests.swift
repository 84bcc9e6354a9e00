import Testing

/// A harm is attributed to the faults that it needs, and to no others.
@Suite struct AttributionTests {
  @Test func reliefByAHotKey_followsTheShareThatFell() throws {
    var screen = try ScriptedScreen(product: "couchdb", nodes: "east=3,west=3", "workload.rate=600")
    let text = screen.text(after: "+11 P Enter +6 S +8 H +7")
    let pair = try #require(
      text.firstMatch(of: /(\d+)% → (\d+)% +that key fares better/), "\(text)")
    #expect(Int(pair.2)! < Int(pair.1)!)
  }
}
