/// The names that stored files may have from earlier releases, each with its current name. Only
/// `Migration` reads them.
enum Renames {
  /// By path, the last part of the current path.
  static let settings = [
    "membership.rumour_mult": "rumor_mult", "path.feed.copy": "denormalize",
    "path.posts.question": "query", "path.posts.shape": "data_model",
    "path.realtime.people": "clients", "path.services.exchange": "coherence",
    "path.services.processors": "cpus", "replication.canvass": "election_timeout",
    "storage.shard_patience": "shard_move_timeout",
  ]

  /// The parts of metrics' names, such as that of `web.unanswered`.
  static let metricWords = [
    "answer_time": "query_time", "answerable_reads": "readable_keys",
    "answerable_writes": "writable_keys", "answered": "succeeded", "asked": "lookups",
    "left_out": "ejected", "not_asked": "short_circuited", "old_answers": "stale_answers",
    "old_pages": "stale_pages", "parts": "subqueries", "turned_away": "rejected",
    "unanswered": "no_response", "unsynced_copies": "unsynced_writes",
  ]

  /// By the path of their mapping, where `*` is a name of the author's choice.
  static let fields: [String: [String: String]] = [
    "": ["duration": "for"],
    "lesson.steps": ["fresh": "setup", "duration": "for", "alone": "unguided"],
    "lesson.steps.predict.number": [
      "figure": "metric", "near": "tolerance", "most": "max", "first": "start",
    ],
    "lesson.steps.design": ["wins": "passes", "loses": "fails"],
    "lesson.steps.design.parts": ["what": "name"],
    "review": ["also": "keywords", "words": "terms"],
    "review.lessons.*": [
      "line": "teaser", "also": "keywords", "keep": "takeaway", "work": "advice",
    ],
    "review.terms.*": ["keywords": "synonyms"],
    "review.statements": [
      "fresh": "setup", "beside": "tradeoff", "after": "warm_up", "duration": "for",
      "missing": "not_simulated",
    ],
    "on_call": ["troubles": "incidents"],
    "on_call.incidents": ["what": "cause", "best": "fix"],
  ]

  /// The paths of fields that no longer have a use.
  static let droppedFields = ["review.statements.formerly"]

  /// What a part of a design may set, besides settings.
  static let designTargets = ["people": "users", "clicks": "requests_per_user"]

  static let partitions = ["data-centre": "data-center"]

  /// A lesson that was merged into another has that one's name.
  static let lessons = [
    "partition-cost": "two-coasts", "everybody-signs": "nobody-noticed",
    "the-late-copy": "my-comment-is-gone", "the-fair-porter": "one-slow-counter",
    "slower-every-day": "by-author", "the-dark-shelf": "empty-shelf", "one-door": "one-big-server",
    "bank-cart-feed": "pacelc",
  ]

  /// The number of steps that a lesson had before it was merged, or before it grew.
  static let stepCounts = [
    "everybody-signs": 2, "the-late-copy": 1, "the-fair-porter": 1, "slower-every-day": 1,
    "the-dark-shelf": 1, "one-door": 2, "bank-cart-feed": 2, "a-million-people": 1,
    "neither-cp-nor-ap": 2, "prove-cap": 2, "url-shortener": 7, "by-author": 1, "three-cities": 1,
    "yesterdays-price": 1,
  ]

  /// The color roles of themes.
  static let roles = [
    "background": "page", "dim": "soft", "title": "strong", "selection": "chip", "statusBar": "bar",
    "ok": "fresh", "error": "failed", "newest": "fresh", "old": "stale", "noAnswer": "failed",
    "place1": "location1", "place2": "location2", "place3": "location3", "newestArea": "freshArea",
    "oldArea": "staleArea", "noneArea": "failedArea",
  ]

  static let themes = [
    "colorblind": "colour-blind-safe", "colourblind": "colour-blind-safe",
    "color-blind": "colour-blind-safe", "color-blind-safe": "colour-blind-safe",
  ]
}
