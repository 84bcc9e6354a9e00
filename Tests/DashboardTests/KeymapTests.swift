import CellUI
import ClusterSim
import Testing

@testable import Dashboard

@Suite struct KeymapTests {
  @Test func records_everyFaultWithKey_isBoundToIt() throws {
    for fault in FaultCatalog.all {
      guard let key = fault.key else { continue }
      let scalar = try #require(key.unicodeScalars.first)
      // In the system diagram, A and D act on the selected tier instead of on the ring.
      for panel in PanelCatalog.ids where panel != .path || !"AD".contains(key) {
        let record = Keymap.record(for: .character(scalar), focus: panel)
        #expect(record?.intent == .fault(fault.verb), "\(key) in \(panel)")
      }
      // Only uppercase keys inject faults.
      #expect(key.isUppercase, "\(fault.verb)")
    }
  }

  @Test func records_oneContext_bindNoKeyTwice() {
    var seen: [KeyContext: [Key: String]] = [:]
    for record in Keymap.records {
      for key in record.keys {
        let other = seen[record.context]?[key]
        #expect(other == nil, "\(key) in \(record.context): \(record.help) and \(other ?? "")")
        seen[record.context, default: [:]][key] = record.help
      }
    }
  }

  @Test func records_words_areUniqueAndDistinctFromActions() {
    let words = Keymap.records.compactMap(\.word)
    #expect(Set(words).count == words.count)
    for word in words { #expect(FaultCatalog.find(word) == nil, "\(word)") }
  }

  @Test func records_familiarKeys_areAllBound() {
    let keys: [Key] =
      "?q .[]{}+-0hjklgGzKPSLYCBHADdxuUartT:/m,yw12345678".unicodeScalars.map { .character($0) }
      + [
        .function(1), .function(10), .control("c"), .end, .up, .down, .left, .right,
        .pageUp, .pageDown, .enter, .escape, .function(9), .control("p"), .control("l"),
        .control("z"), .function(2),
      ]
    for key in keys {
      let bound = Keymap.record(for: key, focus: .nodes)
      #expect(bound != nil, "\(key) does nothing")
    }
  }

  @Test func help_anyPanel_listsEveryRecordThatWorksThere() {
    for panel in PanelCatalog.ids {
      let listed = HelpRows.records(inLesson: false)
      for record in Keymap.records
      where record.context == .everywhere || record.context == .panel(panel) {
        #expect(listed.contains { $0.keys == record.keys && $0.context == record.context })
      }
      #expect(!listed.contains { $0.help.isEmpty || $0.shown.isEmpty })
      #expect(!listed.contains { $0.context == .lesson })
    }
  }

  @Test func panels_everyID_hasAPanel_andAllButTheLessonsADigit() {
    #expect(Set(PanelCatalog.all.map { $0.id }).count == PanelCatalog.ids.count)
    let order = PanelCatalog.numbered
    #expect(Set(order).union([.cluster, .lesson]) == Set(PanelCatalog.ids))
    #expect(PanelCatalog.digit(.path) == 9)
  }
}
