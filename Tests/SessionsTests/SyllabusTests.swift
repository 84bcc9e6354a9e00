import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// A figure and its lesson lead to each other, and Esc leads back.
@Suite struct SyllabusTests {
  @Test(arguments: Catalog.figureNames) func figure_namesItsLesson_andStartsIt(name: String) throws
  {
    let id = try #require(try Catalog.builtIn(name)?.story?.lesson)
    let title = try #require(try Catalog.builtIn(id)?.lesson?.title)
    #expect(Catalog.lessonNames.contains(id) && Scenario.figure(ofLesson: id)?.story?.lesson == id)
    var live = try LiveDashboard("sandbox")
    live.command("open " + name)
    live.play("Space +10")
    #expect(live.text.contains(title), "\(live.text)")
    let figure = live.session.workspace
    live.play("i")
    #expect(live.session.activeLesson?.id == id, "\(live.text)")
    live.play("Esc")
    #expect(live.session.workspace === figure, "\(live.text)")
  }

  @Test func lastPage_opensItsFigure() throws {
    var live = try LiveDashboard("sandbox")
    live.command("lesson why-quorums-overlap")
    live.play("n Enter n Enter")
    let offer = "see the figure: Majorities overlap"
    #expect(live.text.contains(offer), "\(live.text)")
    live.play("f")
    #expect(live.session.workspace.name == "gifford-quorums" && live.state.top == nil)
    live.play("Esc")
    #expect(live.text.contains(offer), "\(live.text)")
  }
}
