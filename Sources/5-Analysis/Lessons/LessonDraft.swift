import FileFormats
import ScenarioFiles

/// The template for a new lesson.
public enum LessonDraft {
  /// Throws `ScenarioError` if `name` is not a valid name.
  public static func check(_ name: String) throws(ScenarioError) {
    guard Name.isName(name) else {
      throw ScenarioError(file: "--new \(Sanitized.line(name))", message: Name.rule)
    }
  }

  public static func text(name: String) -> String {
    """
    # A lesson defines a cluster and the steps that a learner follows on it.
    name: \(YAMLText.scalar(name))
    about: One sentence for the menu.
    cluster:
      nodes: {shop: 3}
    storage: {n: 3, r: 2, w: 2}
    cache: {enabled: false}
    # Requests per second.
    workload: {rate: 300}

    lesson:
      title: One of three servers fails
      # The menu heading under which the lesson is listed.
      topic: My lessons
      steps:
        # Instructions for the learner. {METRIC} is replaced by the metric's value.
        - say: >
            Every order has 3 replicas, and a quorum is 2. Kill one server.
          # A question for the learner, and the metric that gives the correct answer.
          predict:
            ask: What share of requests will still succeed?
            number: {metric: availability(recent), tolerance: 10%}
          # Each goal is `DESCRIPTION: CONDITION`. `for` sets how long all goals must hold.
          goal:
            "one server is dead, {nodes.up} are up": nodes.up = 2
          for: 5s
          # What the conclusion asserts. The step ends only when this is true, too.
          expect: availability(recent) > 90%
          hint: K kills the selected server.
          conclude: >
            {availability(recent)} of requests succeed: two replicas make a quorum.
          # The intended solution. `verify-lessons` checks that these actions reach the goal.
          # To wait before an action, give it a time: {at: 3s, restart: n1}.
          act: [{kill: n1}]
          # Actions that must not reach the goal.
          instead:
            a slow server: [{slow: n1 x10}]

    """
  }
}
