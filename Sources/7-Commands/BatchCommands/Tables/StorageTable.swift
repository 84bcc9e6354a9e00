import CommandSupport
import Database
import FileFormats
import Formatting
import Platform
import Studies

/// Implements `clustertop database storage`, which prints several small tables whose rows are
/// measured in parallel.
struct StorageTable {
  private typealias Row = @Sendable () throws -> [JSONValue]

  private struct Section: Sendable {
    let title: String
    /// The JSON keys of the columns.
    let keys: [String]
    /// The titles of the columns in the text output.
    let headings: [String]
    let rows: [Row]
  }

  private static let sections = [growth, memory, indexes, changes, filters]

  private static let growth = Section(
    title: "A table of 125-byte rows on 4 kB pages",
    keys: ["rows", "pages", "levels", "scan_cost", "scan_cost_with_filter"],
    headings: ["rows", "pages", "B-tree levels", "scan cost", "filtered scan cost"],
    rows: [1_000_000, 100_000, 10_000, 1000, 100].reversed().map { rows in
      {
        let table = try TableStudy(rows: rows)
        func cost(_ filters: Int) -> JSONValue {
          .number(TableStudy.scanCost(pages: table.pages, rows: rows, filters: filters))
        }
        return [.integer(rows), .integer(table.pages), .integer(table.levels), cost(0), cost(1)]
      }
    })

  private static let memory = Section(
    title: "Lookups by key in a table of 100,000 rows",
    keys: ["memory_pages", "pages_read"], headings: ["pages in the cache", "pages read per query"],
    rows: [500, 1000, 2000, 3000].map { pages in
      {
        let table = try TableStudy(rows: 100_000)
        return [.integer(pages), .number(try table.pagesRead(memory: pages))]
      }
    })

  private static let indexes = Section(
    title: "Inserting one row per transaction", keys: ["indexes", "writes"],
    headings: ["indexes", "pages written"],
    rows: (0...4).map { indexes in
      {
        [.integer(indexes), .number(try TableStudy.writes(indexes: indexes))]
      }
    })

  private static let changes = Section(
    title: "Write and space amplification of single-row updates in a table of 100,000 rows",
    keys: ["store", "log", "table", "space"], headings: ["store", "log", "table", "space"],
    rows: [
      {
        let table = try TableStudy(rows: 100_000)
        let (log, pages) = try table.bytesWritten()
        return [.string("B-tree"), .number(log), .number(pages), .number(table.spaceAmplification)]
      },
      {
        let store = LSMTree(rows: 100_000)
        return [
          .string("log-structured"), .number(1), .number(store.writeAmplification),
          .number(store.spaceAmplification),
        ]
      },
    ])

  private static let filters = Section(
    title: "Bloom filter false positives when looking up keys that do not exist",
    keys: ["filter_bits", "false_yes"],
    headings: ["bits per key", "false positive rate"],
    rows: [5, 10, 15].map { bits in
      {
        let filter = BloomFilter(0..<100_000, bitsPerKey: bits)
        let falsePositives = (100_000..<400_000).count { filter.mayContain($0) }
        return [.integer(bits), .number(Double(falsePositives) / 300_000)]
      }
    })

  public static func run(asJSON: Bool) throws(Failure) -> Int32 {
    StopSignal.watch()
    let all = sections.flatMap(\.rows)
    var results: [[JSONValue]] = []
    try Work.run("measuring", count: all.count) { job, _ in
      do { return try all[job]() } catch { throw Failure("database error: \(error)") }
    } each: { row, _ in
      results.append(row)
    }
    try Descriptor.print(asJSON ? json(results) : text(results))
    return ExitCode.success
  }

  private static func json(_ results: [[JSONValue]]) -> String {
    let keys = sections.flatMap { section in section.rows.map { _ in section.keys } }
    return zip(keys, results).map { JSONValue.object(Array(zip($0, $1))).text + "\n" }.joined()
  }

  private static func text(_ results: [[JSONValue]]) -> String {
    var text = ""
    var rest = results[...]
    for section in sections {
      var table = TextTable(section.headings)
      for row in rest.prefix(section.rows.count) { table.append(row.map(cell)) }
      rest = rest.dropFirst(section.rows.count)
      text += section.title + "\n" + table.text + "\n"
    }
    return text + """
      Scan cost is in PostgreSQL planner units: 1 per page, 0.01 per row, and another 0.0025 per
      row with a filter. Amplification is bytes written or stored per byte of data. For each changed
      row, a B-tree writes a whole page, first to its write-ahead log and then to the table. A
      log-structured store writes only the row, but rewrites it at each compaction.

      """
  }

  private static func cell(_ value: JSONValue) -> String {
    switch value {
    case .string(let text): text
    case .number(let number):
      JSONValue.number(
        number < 1 ? (number * 10_000).rounded() / 10_000 : (number * 100).rounded() / 100
      ).text
    default: value.text
    }
  }
}
