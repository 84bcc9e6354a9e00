import Containers
import FileFormats
import Lessons
import Platform
import ScenarioFiles

/// Which lesson a learner's record belongs to, however the lesson was opened.
enum LessonIdentity {
  case builtIn(id: String)
  case file(LessonFile)

  /// Whether the step still has this stored question. A twin's question comes from the run.
  func hasQuestion(_ question: String, inStep index: Int) -> Bool {
    let lesson =
      switch self {
      case .builtIn(let id): try? LessonStore.builtIn.get().first { $0.id == id }?.lesson
      case .file(let file): Optional(file.lesson)
      }
    guard let lesson, lesson.steps.indices.contains(index) else { return false }
    return lesson.steps[index].kind == .twin || lesson.asks(question, inStep: index)
  }
}

/// A user's lesson file, with what it takes to recognize it after an edit or a move.
struct LessonFile {
  /// What the learner's progress stores about a file.
  struct Signature: Equatable {
    /// The absolute path, without symbolic links.
    let path: String
    let title: String
    /// A hash of what the lesson says and asks. It is stored, so its formula must not change.
    let fingerprint: String
  }

  let lesson: Lesson
  let signature: Signature

  init(_ lesson: Lesson, at path: String) {
    self.lesson = lesson
    signature = Signature(
      path: Sanitized.line(FileSystem.resolved(path) ?? path), title: Sanitized.line(lesson.title),
      fingerprint: Self.fingerprint(of: lesson.text(titled: lesson.title)))
  }

  private var path: String { signature.path }
  var name: String { path.split(separator: "/").last.map(String.init) ?? path }

  /// Whether this is `earlier` in the same place. Its title or its text may have been edited, but not both.
  func isRevision(of earlier: Signature) -> Bool {
    path == earlier.path
      && (hasTitle(of: earlier) || hasText(earlier.fingerprint, titled: earlier.title))
  }

  private func hasTitle(of earlier: Signature) -> Bool {
    Migration.prose(signature.title) == Migration.prose(earlier.title)
  }

  private func hasText(_ fingerprint: String, titled title: String) -> Bool {
    let text = lesson.text(titled: title)
    return [text, Migration.prose(text)].contains { Self.fingerprint(of: $0) == fingerprint }
  }

  private static func fingerprint(of text: String) -> String { String(text.utf8.fnv1a, radix: 16) }

  /// Whether this is `earlier` in another place. That lesson must be gone from its path, and this one must
  /// have its text or, if it was edited as well, its title and the names of its file and folder.
  func wasMoved(from earlier: Signature) -> Bool {
    let ends = [path, earlier.path].map { Array($0.split(separator: "/").suffix(2)) }
    let isAlike =
      hasText(earlier.fingerprint, titled: lesson.title)
      || hasTitle(of: earlier) && ends[0] == ends[1]
    guard isAlike else { return false }
    guard FileSystem.isFile(earlier.path) else { return true }
    // A file that can't be read may just be in the middle of an edit.
    guard let scenario = try? Scenario.load(path: earlier.path) else { return false }
    return scenario.lesson.map { LessonFile($0, at: earlier.path).isRevision(of: earlier) } != true
  }

  /// Whether releases up to 0.5.0 could have stored this lesson under `key`. They used the file's
  /// name, or its path as it was typed, such as `./week5/homework.yaml`.
  func hadKey(_ key: String) -> Bool {
    guard key.contains(".") || key.contains("/") else { return false }
    let typed = key.split(separator: "/").drop { $0 == "." || $0 == ".." }
    return path.hasSuffix("/" + typed.joined(separator: "/")) || FileSystem.resolved(key) == path
  }

  /// Whether some step asks this stored question.
  func asks(_ question: String) -> Bool {
    lesson.steps.indices.contains { lesson.asks(question, inStep: $0) }
  }
}

extension Lesson {
  /// Whether a step asks this stored question, with any of the lesson's sets of numbers.
  func asks(_ question: String, inStep index: Int) -> Bool {
    ([steps] + draws).compactMap { $0.dropFirst(index).first }.contains { step in
      switch step.kind {
      case .estimate(let estimate):
        Migration.prose(Sanitized.line(estimate.ask)) == Migration.prose(question)
      case .scope: question == ScopeQuestion.prompt
      case .design(let design): question == design.question
      default: step.predict?.ask.couldRead(as: question) == true
      }
    }
  }

  fileprivate func text(titled title: String) -> String {
    var texts = [title, topic]
    for step in steps {
      texts += [step.say.words, step.predict?.ask.words ?? "", step.conclude.words]
      if let estimate = step.estimate { texts += [estimate.ask] + estimate.operands }
    }
    return texts.joined(separator: "\n")
  }
}

extension LessonText {
  /// Whether some values of the metrics turn this text into `shown`, however each spells a setting.
  fileprivate func couldRead(as shown: String) -> Bool {
    var (rest, followsMetric) = (Migration.prose(shown)[...], false)
    for part in parts {
      guard case .text(let text) = part else {
        followsMetric = true
        continue
      }
      let literal = Migration.prose(Sanitized.line(text))
      guard !literal.isEmpty else { continue }
      guard let found = rest.firstRange(of: literal),
        followsMetric || found.lowerBound == rest.startIndex
      else { return false }
      (rest, followsMetric) = (rest[found.upperBound...], false)
    }
    return rest.isEmpty || !metrics.isEmpty
  }
}
