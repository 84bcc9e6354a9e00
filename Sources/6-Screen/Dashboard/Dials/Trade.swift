/// What a dial usually trades for what. The caption says only as much of it as the figures show.
struct Trade {
  /// A difference between the two compared values, and the row that would show it.
  struct Claim {
    let row: String
    let words: String

    init(_ row: Dial.Row, _ words: String) { (self.row, self.words) = (row.name, words) }
  }

  /// The second of the compared values, such as "A longer TTL".
  let subject: String
  let gains: [Claim]
  let costs: [Claim]
  /// The labels of the compared values. By default they are the dial's first and last.
  var compared: (from: String, to: String)?

  /// The usual trade, whatever the figures are.
  var sentence: String { sentence(gains.prefix(1), costs.prefix(1)) }

  fileprivate func sentence(_ gains: some Collection<Claim>, _ costs: some Collection<Claim>)
    -> String
  {
    let sides = [gains.map(\.words), costs.map(\.words)].filter { !$0.isEmpty }
    return "\(subject) \(sides.map { $0.joined(separator: " and ") }.joined(separator: ", but "))."
  }
}

extension Dial {
  /// What the figures say about the trade, in wordings from long to short. Empty until all are known,
  /// and if they show no trade.
  func captions(_ figures: [[Figure]]) -> [String] {
    let rows = rows
    guard values.count > 1, figures.allSatisfy({ $0.count == rows.count }),
      figures.joined().contains(where: { $0.score != nil })
    else { return [] }
    func isWorse(_ value: Int, than other: Int, in row: Int) -> Bool {
      rows[row].isWorse(figures[value][row], than: figures[other][row])
    }
    let hasWinner = values.indices.contains { value in
      !values.indices.contains { other in
        rows.indices.contains { isWorse(value, than: other, in: $0) }
      }
    }
    guard !hasWinner else { return [] }
    let labels = values.map(\.label)
    let from = labels.firstIndex { $0 == trade.compared?.from } ?? 0
    let to = labels.firstIndex { $0 == trade.compared?.to } ?? values.count - 1
    func shown(_ claims: [Trade.Claim], worse: Int, better: Int) -> [Trade.Claim] {
      claims.reduce(into: []) { shown, claim in
        guard let row = rows.firstIndex(where: { $0.name == claim.row }),
          isWorse(worse, than: better, in: row), !shown.contains(where: { $0.words == claim.words })
        else { return }
        shown.append(claim)
      }
    }
    let gains = shown(trade.gains, worse: from, better: to)
    let costs = shown(trade.costs, worse: to, better: from)
    guard !gains.isEmpty || !costs.isEmpty else { return [] }
    return [(2, 2), (1, 2), (1, 1), (costs.isEmpty ? 1 : 0, 1)].map {
      trade.sentence(gains.prefix($0), costs.prefix($1))
    }
  }
}

extension Dial.Row {
  /// Whether one figure is worse than another by more than noise.
  func isWorse(_ figure: Figure, than other: Figure) -> Bool {
    guard let better, let own = figure.score, let others = other.score, !unit.isNoise(own, others)
    else { return false }
    return better == .lower ? own > others : own < others
  }
}
