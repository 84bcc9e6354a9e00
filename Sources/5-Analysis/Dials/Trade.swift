/// What a dial usually trades for what. The caption says only as much of it as the figures show.
public struct Trade: Sendable {
  /// A difference between the two compared values, and the row that would show it.
  struct Claim: Sendable {
    let row: String
    let words: String

    init(_ row: Dial.Row, _ words: String) { (self.row, self.words) = (row.name, words) }
  }

  /// The second of the compared values, such as "A longer TTL".
  let subject: String
  let gains: [Claim]
  let costs: [Claim]
  /// The labels of the compared values. Without them, the dial's values are steps from less to more,
  /// and the trade is about every step.
  var compared: (from: String, to: String)?

  /// The names of the rows that would show the trade.
  public var rows: [String] { (gains + costs).map(\.row) }

  /// The usual trade, whatever the figures are.
  public var sentence: String { sentence(gains.prefix(1), costs.prefix(1)) }

  fileprivate func sentence(_ gains: some Collection<Claim>, _ costs: some Collection<Claim>)
    -> String
  {
    let sides = [gains.map(\.words), costs.map(\.words)].filter { !$0.isEmpty }
    return "\(subject) \(sides.map { $0.joined(separator: " and ") }.joined(separator: ", but "))."
  }
}

extension Dial {
  /// The indices of the two values that the caption compares.
  public var compared: (from: Int, to: Int) {
    let labels = values.map(\.label)
    return (
      labels.firstIndex { $0 == trade.compared?.from } ?? 0,
      labels.firstIndex { $0 == trade.compared?.to } ?? values.count - 1
    )
  }

  /// Every pair of values of which the second has more of the trade's subject.
  private var steps: [(from: Int, to: Int)] {
    guard trade.compared == nil else { return [compared] }
    let columns = grid?.columns.count ?? 1
    return values.indices.flatMap { to in
      (0..<to).filter { $0 % columns <= to % columns }.map { ($0, to) }
    }
  }

  /// What the figures say about the trade, in wordings from long to short. Empty until all are known,
  /// and if they show no trade.
  public func captions(_ figures: [[Figure]]) -> [String] {
    let rows = rows
    guard values.count > 1, figures.allSatisfy({ $0.count == rows.count }),
      figures.joined().contains(where: { $0.score != nil })
    else { return [] }
    if let summary { return summary(figures).map { [$0] } ?? [] }
    func isWorse(_ value: Int, than other: Int, in row: Int) -> Bool {
      rows[row].isWorse(figures[value][row], than: figures[other][row])
    }
    let hasWinner = values.indices.contains { value in
      !values.indices.contains { other in
        rows.indices.contains { isWorse(value, than: other, in: $0) }
      }
    }
    guard !hasWinner else { return [] }
    /// The claims that the compared values bear out, and that no step contradicts.
    func shown(_ claims: [Trade.Claim], areGains: Bool) -> [Trade.Claim] {
      claims.reduce(into: []) { shown, claim in
        guard let row = rows.firstIndex(where: { $0.name == claim.row }) else { return }
        func holds(_ from: Int, _ to: Int) -> Bool {
          areGains ? isWorse(from, than: to, in: row) : isWorse(to, than: from, in: row)
        }
        guard holds(compared.from, compared.to), !steps.contains(where: { holds($0.to, $0.from) }),
          !shown.contains(where: { $0.words == claim.words })
        else { return }
        shown.append(claim)
      }
    }
    let gains = shown(trade.gains, areGains: true)
    let costs = shown(trade.costs, areGains: false)
    guard !gains.isEmpty || !costs.isEmpty else { return [] }
    return [(2, 2), (1, 2), (1, 1), (costs.isEmpty ? 1 : 0, 1)].map {
      trade.sentence(gains.prefix($0), costs.prefix($1))
    }
  }
}

extension Dial.Row {
  /// Whether one figure is worse than another by more than noise.
  public func isWorse(_ figure: Figure, than other: Figure) -> Bool {
    guard let better, let own = figure.score, let others = other.score, !unit.isNoise(own, others)
    else { return false }
    return better == .lower ? own > others : own < others
  }
}
