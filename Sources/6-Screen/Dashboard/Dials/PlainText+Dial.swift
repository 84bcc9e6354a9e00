import ClusterSim
import Dials
import Formatting
import Lessons
import Studies

extension PlainText {
  /// Measures the dial that changes a setting, and describes each value in one line.
  public static func dial(
    _ path: String, in simulation: Simulation, product: String? = nil, lesson: LessonRunner?,
    _ work: Work
  ) throws -> [String] {
    var state = AppState()
    do { state.dial = try DialSelection(changing: path, in: simulation) } catch {
      return [sentence(error.message)]
    }
    guard let open = OpenDial(state, simulation, product: product) else { return [] }
    let dial = open.dial
    guard lesson?.stage != .asking else { return ["The figures are hidden until you predict."] }
    guard DialStudy.canMeasure(dial, simulation) else {
      return ["This run is too large for a what-if."]
    }
    let study = try DialStudy(measuring: dial, in: simulation, work)
    let figures = study.figures(of: dial, in: simulation)
    let source = [open.source, study.timing(of: dial, in: simulation), dial.scope].compactMap { $0 }
    let head = [
      "\(dial.title).", dial.noEffect ?? dial.captions(figures).first,
      source.joined(separator: ", ").capitalizedFirst + ".",
    ]
    return [head.compactMap { $0 }.joined(separator: " ")]
      + dial.values.indices.map { index in
        let named = zip(dial.rows, figures[index]).map { "\($0.name) \($1.text)" }
        return dial.values[index].label + (index == open.present ? " (now): " : ": ")
          + named.joined(separator: "; ") + "."
          + figures[index].compactMap(\.remark).map { " " + $0 }.joined()
      }
  }
}
