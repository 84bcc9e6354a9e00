import FileFormats
import Platform
import ScenarioFiles

/// Which lesson a learner's record belongs to, however the lesson was opened.
enum LessonIdentity {
  case builtIn(id: String)
  case file(LessonFile)
}

/// A user's lesson file, with what it takes to recognize it after a move.
struct LessonFile: Equatable {
  /// The absolute path, without symbolic links.
  let path: String
  let title: String
  /// A hash of what the lesson says and asks. It is stored, so its formula must not change.
  let fingerprint: String

  var name: String { path.split(separator: "/").last.map(String.init) ?? path }

  /// Whether this is `earlier` in another place. That file must be gone, and this one must have its
  /// text or, if it was edited as well, its title and the names of its file and folder.
  func wasMoved(from earlier: LessonFile) -> Bool {
    let ends = [path, earlier.path].map { Array($0.split(separator: "/").suffix(2)) }
    let isAlike = fingerprint == earlier.fingerprint || title == earlier.title && ends[0] == ends[1]
    return isAlike && !FileSystem.exists(earlier.path)
  }

  /// Whether releases up to 0.5.0 could have stored this lesson under `key`. They used the file's
  /// name, or its path as it was typed, such as `./week5/homework.yaml`.
  func hadKey(_ key: String) -> Bool {
    guard key.contains(".") || key.contains("/") else { return false }
    let typed = key.split(separator: "/").drop { $0 == "." || $0 == ".." }
    return path.hasSuffix("/" + typed.joined(separator: "/")) || FileSystem.resolved(key) == path
  }
}

extension LessonFile {
  init(_ lesson: Lesson, at path: String) {
    var texts = [lesson.title, lesson.topic]
    for step in lesson.steps {
      texts += [step.say.words, step.predict?.ask.words ?? "", step.conclude.words]
      if let estimate = step.estimate { texts += [estimate.ask] + estimate.operands }
    }
    // This is the 64-bit FNV-1a hash.
    let hash = texts.joined(separator: "\n").utf8.reduce(0xcbf2_9ce4_8422_2325 as UInt64) {
      ($0 ^ UInt64($1)) &* 0x100_0000_01b3
    }
    self.init(
      path: Sanitized.line(FileSystem.resolved(path) ?? path), title: Sanitized.line(lesson.title),
      fingerprint: String(hash, radix: 16))
  }
}
