import Testing

@testable import CellUI

@Suite struct WidgetTests {
  private func drawn(_ width: Int, _ height: Int, _ glyphs: Glyphs, _ draw: (inout Canvas) -> Void)
    -> String
  {
    var canvas = Canvas(width: width, height: height, glyphs: glyphs)
    draw(&canvas)
    return canvas.grid.text
  }

  @Test func bar_parts_fillInOrder() {
    #expect(drawn(10, 1, .ascii) { Bar(0.5).draw(&$0, 0, 0, width: 10) } == "#####.....\n")
    #expect(drawn(4, 1, .block) { Bar(0.4375, look: .solid).draw(&$0, 0, 0, width: 4) } == "█▊\n")
    #expect(drawn(4, 1, .braille) { Bar(2).draw(&$0, 0, 0, width: 4) } == "■■■■\n")
    #expect(drawn(4, 1, .braille) { Bar(.nan).draw(&$0, 0, 0, width: 4) } == "····\n")
  }

  @Test func scroll_offset_changesAsLittleAsPossible() {
    #expect(Scroll.offset(3, selected: 4, rows: 5, count: 20) == 3)
    #expect(Scroll.offset(3, selected: 8, rows: 5, count: 20) == 4)
    #expect(Scroll.offset(3, selected: 1, rows: 5, count: 20) == 1)
    #expect(Scroll.offset(18, selected: nil, rows: 5, count: 20) == 15)
    #expect(Scroll.offset(3, selected: 2, rows: 5, count: 3) == 0)
    #expect(Scroll.offset(3, selected: 2, rows: 0, count: 3) == 0)
  }

  @Test func scrollBar_marksTheVisiblePart() {
    let text = drawn(1, 3, .ascii) { Scroll.drawBar(&$0, x: 0, y: 0, rows: 3, offset: 2, count: 8) }
    #expect(text == "|\n#\n|\n")
  }
}
