import ClusterSim
import Dashboard
import Dials
import Platform

extension ZoomStudies {
  /// All that the open zoom measures, as a session would have it in the end.
  static func measured(_ cluster: Simulation, _ state: AppState, withDial: Bool = true) -> Self {
    var (zooms, questions) = (ZoomStudies(), DrawCache().zoomQuestions(cluster, state))
    if !withDial { questions.dial = nil }
    while zooms.update(questions, in: cluster) != .idle { Clock.sleep(milliseconds: 1) }
    return zooms
  }
}
