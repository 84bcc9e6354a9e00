import CellUI
import CommandSupport
import Database
import FileFormats
import Formatting

/// Implements `clustertop database shapes`.
enum ShapeTable {
  public static func run(asJSON: Bool) throws(Failure) -> Int32 {
    let facts = SocialDataset()
    let shapes = DataModels.all.map { $0.init(facts) }
    if asJSON {
      for question in DataModels.Query.allCases {
        for shape in shapes { try Descriptor.print(object(question, shape).text + "\n") }
      }
      for steps in circles {
        let (found, followed) = DataModels.neighborhood(steps: steps)
        let object = JSONValue.object([
          ("steps", .integer(steps)), ("people", .integer(found)), ("followed", .integer(followed)),
        ])
        try Descriptor.print(object.text + "\n")
      }
      return ExitCode.success
    }
    var text = ""
    for question in DataModels.Query.allCases {
      let costs = shapes.map { DataModels.run(question, of: $0, about: 7).cost }
      let fastest = costs.map(\.milliseconds).min()!
      text += question.rawValue.leftAligned(27) + "     ms    reads  hops       bytes\n"
      for (shape, cost) in zip(shapes, costs) {
        let time = JSONValue.number((cost.milliseconds * 10).rounded() / 10).text
        text +=
          "  \(cost.milliseconds == fastest ? "*" : " ") \(type(of: shape).name.leftAligned(23))"
        text +=
          time.rightAligned(7) + NumberFormat.count(cost.reads).rightAligned(9)
          + "\(cost.roundTrips)".rightAligned(6)
        text += NumberFormat.count(cost.bytes).rightAligned(12) + "\n"
      }
      text += "\n"
    }
    var table = TextTable(["degrees of separation", "users", "friendships followed"])
    for steps in circles {
      let (found, followed) = DataModels.neighborhood(steps: steps)
      table.append([steps, found, followed].map(NumberFormat.count))
    }
    text += "Among a million users with 50 friends each:\n" + table.text + "\n"
    text += "When to use each data model:\n"
    text += HelpText.table(shapes.map { ([type(of: $0).name], type(of: $0).useCases) })
    try Descriptor.print(
      text + """

        The data set has 5,000 users with 10 friends and 10 posts each. A random read takes 100µs,
        plus 10µs for each further 4 kB. Each sequential round trip (hop) takes 0.5ms. A key-value
        store sends everything it reads to the client, at 1 Gbit/s.

        """)
    return ExitCode.success
  }

  private static let circles = 1...3

  private static func object(_ question: DataModels.Query, _ shape: any DataModel) -> JSONValue {
    let answer = DataModels.run(question, of: shape, about: 7)
    return .object([
      ("question", .string(question.rawValue)), ("shape", .string(type(of: shape).name)),
      ("milliseconds", .number(answer.cost.milliseconds)), ("reads", .integer(answer.cost.reads)),
      ("hops", .integer(answer.cost.roundTrips)), ("bytes", .integer(answer.cost.bytes)),
      ("found", .integer(answer.found.count)),
    ])
  }
}
