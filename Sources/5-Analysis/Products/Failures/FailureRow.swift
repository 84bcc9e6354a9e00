import ClusterSim
import Formatting
import Studies

/// One failure of a cluster, with what is known about it apart from its cost.
struct KnownFailure: Equatable, Sendable {
  var risk: Risk
  let kind: FailureKind
  /// Nil unless the cluster is a product's.
  let evidence: Evidence?
  /// The ID of the lesson that explains the failure's harm, once that is measured.
  var lesson: String?
}

/// Failures that cost about the same, as one row of `x` and of `clustertop risks`.
public struct FailureRow: Equatable, Sendable {
  /// What the row's failures happen to, such as `Any follower`. Empty if `predicates` say it all.
  private let subject: String
  private var predicates: [String]
  /// The failures, the worst first.
  private(set) var failures: [KnownFailure]

  /// A short sentence such as `The primary dies or freezes`.
  public var title: String { title(predicates) }
  /// Names only the failure that the row shows, without its details, as in `A node drops packets`.
  var briefTitle: String {
    foldedTitles.isEmpty ? title([failures[0].kind.briefPredicate]) : title
  }
  /// The title in ever fewer words, for a column. Each wording names the failure that the row shows.
  public var titles: [String] {
    let two = predicates.count > 1 ? [predicates[0], failures[0].kind.predicate] : predicates
    let bare = briefTitle.wholeMatch(of: /(?:The|Any|An|A) (.+)/).map {
      String($0.1).capitalizedFirst
    }
    let named = subject.isEmpty ? nil : "\(worst.victim) \(failures[0].kind.briefPredicate)"
    return [title, title(two.uniqued), briefTitle, bare, named].compactMap { $0 }
  }
  /// What else happens in the row's failures than in the one that it shows, such as `freezes`.
  public var otherPredicates: [String] {
    subject.isEmpty ? [] : predicates.filter { $0 != failures[0].kind.predicate }
  }
  public var risks: [Risk] { failures.map(\.risk) }
  /// The failure that the row shows, with the most writes that any of the row's has lost. It has no cost
  /// as long as none has been measured.
  public var worst: Risk { failures[0].risk }
  /// The weakest evidence for any of the failures.
  public var evidence: Evidence? { allEvidence.min { $0.basis < $1.basis } }
  var allEvidence: [Evidence] { failures.compactMap(\.evidence) }
  /// If the row only counts the failures that clients don't notice, the name of each kind of fault.
  public var foldedTitles: [String] {
    failures.allSatisfy { $0.kind == failures[0].kind } || !subject.isEmpty
      ? [] : failures.map(\.risk.action.record.name).uniqued
  }
  public var lesson: String? { failures[0].lesson }

  private func title(_ predicates: [String]) -> String {
    (subject.isEmpty ? "" : subject + " ") + predicates.listed(with: "or")
  }

  func has(_ failure: KnownFailure) -> Bool { risks.contains { $0.text == failure.risk.text } }

  private init(_ subject: String, _ predicate: String, _ failures: [KnownFailure]) {
    (self.subject, predicates) = (subject, [predicate])
    self.failures = failures.gravestFirst
  }

  /// Folds failures into rows, the worst first and the unmeasured last.
  static func rows(of failures: [KnownFailure]) -> [FailureRow] {
    var rows: [FailureRow] = []
    for row in groups(failures.filter { !$0.risk.isRefused }, by: \.kind).flatMap(rows(ofKind:)) {
      if let index = rows.firstIndex(where: row.stopsHost(like:)) {
        rows[index].predicates += row.predicates
        rows[index].failures = (rows[index].failures + row.failures).widestFirst
      } else {
        rows.append(row)
      }
    }
    let unnoticed = groups(rows.filter(\.isUnnoticed), by: \.evidence?.basis).map { alike in
      alike.count == 1
        ? alike[0]
        : FailureRow("", "\(alike.count) other failures", alike.flatMap(\.failures))
    }
    let others = rows.filter { !$0.isUnnoticed }.worstFirst(\.worst)
    return others.filter { $0.worst.cost != nil } + unnoticed
      + others.filter { $0.worst.cost == nil }
  }

  /// One row for all targets, or two if the cluster recovers from the failure of only some. Data
  /// centers are few and unlike each other, so they share a row only if they cost the same.
  private static func rows(ofKind failures: [KnownFailure]) -> [FailureRow] {
    let kind = failures[0].kind
    guard kind.subject != .cluster else { return [FailureRow("", kind.predicate, failures)] }
    let measured = failures.compactMap(\.risk.cost)
    let areAlike = measured.allSatisfy { $0.isAbout(measured[0]) }
    let parts: [[KnownFailure]] =
      if areAlike || measured.count < failures.count {
        [failures]
      } else if kind.subject == .dataCenter {
        failures.map { [$0] }
      } else {
        groups(failures, by: \.risk.cost?.settlement.staysDown).flatMap(\.partedByShare)
      }
    return parts.map { part in
      let name = kind.name(
        part.map(\.risk.victim), of: failures.count,
        areAlike: areAlike && measured.count == failures.count
          && measured.allSatisfy { abs($0.worstShare - measured[0].worstShare) <= 0.05 })
      return FailureRow(name, kind.predicate, part)
    }
  }

  /// Whether both rows stop the same hosts in different ways, at the same cost and on the same basis.
  private func stopsHost(like other: FailureRow) -> Bool {
    guard subject == other.subject, let cost = worst.cost, let otherCost = other.worst.cost else {
      return false
    }
    return [worst, other.worst].allSatisfy {
      $0.action.stopsHost && $0.simultaneous.isEmpty
    } && cost.isAbout(otherCost) && cost.worstHarm?.kind == otherCost.worstHarm?.kind
      && evidence?.basis == other.evidence?.basis
      && evidence?.difference == other.evidence?.difference
  }

  /// That a host can be lost is worth a row of its own, and so is a product that differs.
  private var isUnnoticed: Bool {
    worst.cost?.worstHarm == nil && !worst.isLoss
      && failures.allSatisfy { $0.risk.cost?.isHarmful == false && $0.evidence?.difference == nil }
  }

  /// Groups the elements that have the same key, in the order of their first appearance.
  private static func groups<Element, Key: Hashable>(_ all: [Element], by key: (Element) -> Key)
    -> [[Element]]
  {
    let members = Dictionary(grouping: all, by: key)
    return all.map(key).uniqued.map { members[$0]! }
  }
}

extension FailureResults {
  /// The failure that a row shows, as a clause such as `n2 dies` or `the primary freezes`.
  public func event(of row: FailureRow) -> String {
    let (kind, victim) = (row.failures[0].kind, row.worst.victim)
    switch kind.subject {
    case .cluster: return kind.predicate.lowercasedFirst
    case _ where failures.count { $0.kind == kind } == 1:
      return "the \(kind.noun) \(kind.predicate)"
    case .zone, .dataCenter: return "\(kind.noun) \(victim) \(kind.predicate)"
    default: return "\(victim) \(kind.predicate)"
    }
  }
}

extension Array {
  /// Sorts by the severity of each element's failure. Equal ones keep their order, and those that
  /// have not been measured come last.
  public func worstFirst(_ risk: (Element) -> Risk?) -> [Element] {
    let severities = map { risk($0)?.cost?.severity ?? (-1, 0, .zero, 0, 0) }
    return indices.sorted {
      severities[$0] == severities[$1] ? $0 < $1 : severities[$0] > severities[$1]
    }.map { self[$0] }
  }
}

extension [KnownFailure] {
  /// Like `worstFirst`, for failures of one kind.
  var gravestFirst: Self { worstFirst(\.risk).widestFirst }

  /// Outages of about the same length differ in it and in their lost writes by chance. So the one that
  /// hits the most requests takes the place of the first, and keeps the larger loss of the two.
  fileprivate var widestFirst: Self {
    guard let first, let cost = first.risk.cost else { return self }
    let wider = indices.filter { index in
      guard let other = self[index].risk.cost, other.isWider(than: cost) else { return false }
      return self[index].kind == first.kind ? other.lastsLike(cost) : other.endsLike(cost)
    }
    func share(_ index: Int) -> Double { self[index].risk.cost!.worstShare }
    guard let widest = wider.max(by: { share($0) < share($1) }) else { return self }
    var sorted = self
    sorted.swapAt(0, widest)
    sorted[0].risk = sorted[0].risk.losingWrites(like: first.risk)
    return sorted
  }

  /// Parts the failures so that the gravest of each part also has its largest share.
  fileprivate var partedByShare: [Self] {
    let gravest = gravestFirst[0].risk.cost!
    let wider = filter { $0.risk.cost!.isWider(than: gravest) }
    return wider.isEmpty ? [self] : [filter { !wider.contains($0) }] + wider.partedByShare
  }
}

private func areClose(_ one: Double, _ two: Double, slack: Double) -> Bool {
  (one > 0) == (two > 0) && abs(one - two) <= slack + max(one, two) / 5
}

extension Risk.Cost {
  /// Whether a reader would call the two outcomes the same.
  fileprivate func isAbout(_ other: Risk.Cost) -> Bool {
    endsLike(other) && abs(worstShare - other.worstShare) <= 0.1
      && (secondHarm == nil) == (other.secondHarm == nil)
  }

  /// Whether a harm that is no milder hits more requests here: by over two points, or by over ten if it
  /// lasts less than half as long, because a short peak is partly chance.
  fileprivate func isWider(than other: Risk.Cost) -> Bool {
    let kinds = [worstHarm?.kind, other.worstHarm?.kind]
    let isMilder = kinds[0] != kinds[1] && [.stale, .slow].contains(kinds[0]) && kinds[1] != nil
    let isPeak = (worstHarm?.duration ?? .zero) * 2 < other.worstHarm?.duration ?? .zero
    return !isMilder && worstShare > other.worstShare + (isPeak ? 0.1 : 0.02)
  }

  /// Like `lastsLike`, and the two outcomes also lose about as many writes.
  fileprivate func endsLike(_ other: Risk.Cost) -> Bool {
    lastsLike(other)
      && areClose(Double(max(0, loss.writes)), Double(max(0, other.loss.writes)), slack: 3)
  }

  /// Whether the two outcomes last about as long, and leave about the same share harmed.
  fileprivate func lastsLike(_ other: Risk.Cost) -> Bool {
    (recoveryTime == nil) == (other.recoveryTime == nil) && isLasting == other.isLasting
      && settlement.staysDown == other.settlement.staysDown
      && areClose(settlement.lastingShare, other.settlement.lastingShare, slack: 0.02)
      && hidesNewWrites == other.hidesNewWrites && losesAllData == other.losesAllData
      && areClose(recoveryTime?.seconds ?? 0, other.recoveryTime?.seconds ?? 0, slack: 0.5)
  }
}
