import CellUI
import ClusterSim
import Lessons
import Studies

/// The reducer's inputs other than the app state and the simulation.
public struct ReducerContext {
  /// The size of the screen, which decides how far a page scrolls and where the arrow keys lead.
  public var size: Size
  @Indirect public var lesson: LessonRunner?
  /// The regions of the frame that is on the screen, which say what the user clicked.
  public var regions: [Region] = []
  /// The forks that tell the latest action's harm from older harm.
  @Indirect public var counterfactuals = Counterfactuals()
  @Indirect public var whatIfs: WhatIfs?
  @Indirect public var status = SessionStatus()
  private let list: () -> [LessonEntry]
  /// All lessons, in order.
  public var lessons: [LessonEntry] { list() }

  public init(
    size: Size, lesson: LessonRunner? = nil,
    lessons: @escaping @autoclosure () -> [LessonEntry] = []
  ) {
    self.size = size
    self.lesson = lesson
    list = lessons
  }
}
