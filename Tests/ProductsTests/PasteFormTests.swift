import Testing

@testable import Products

/// Only a line in a product's own form adds, changes or doubts a member.
@Suite struct PasteFormTests {
  private typealias Paste = PasteSignTests

  private static let etcd = Paste.etcd("90000, 90000, ")

  private static func nodes(_ text: String) throws -> [String] {
    try #require(try PastedCluster.read(text)).layout.nodes.map { $0.name + ($0.isDown ? "!" : "") }
  }

  @Test func unhealthyEndpoint_isTheWordBeforeThePhrase() throws {
    let error = " is unhealthy: failed to commit proposal: context deadline exceeded"
    #expect(try Self.nodes(Self.etcd + "10:15:02 http://b:2379" + error) == ["a", "b!"])
    #expect(try Self.nodes(Self.etcd + "10:15:02 c:2379" + error) == ["a", "b", "c!"])
    #expect(try Self.nodes(Self.etcd + "10:15:02" + error) == ["a", "b"])
  }

  @Test(arguments: [
    "https://root:made/up-secret@", "https://root:made,up-secret@", "root:madeup-secret@",
    "https://root:made@up?secret#@", "https://root:made up-secret@",
  ])
  func address_keepsNothingBeforeItsLastAtSign(_ start: String) throws {
    for (host, nodes) in [("c", ["a", "b", "c!"]), ("b", ["a", "b!"])] {
      let address = "\(start.replacing("https", with: "http"))\(host):2379"
      for line in [
        "Failed to get the status of endpoint \(address) (context deadline exceeded)",
        "\(address) is unhealthy: failed to commit proposal: context deadline exceeded",
      ] {
        let file = try UserCluster(pasting: Self.etcd + line).file
        #expect(
          !["root", "made", "secret"].contains {
            file.contains("\($0):") || file.contains("\($0)@")
          }, "\(file)")
        #expect(try Self.nodes(Self.etcd + line) == nodes, "\(line)")
      }
    }
  }

  @Test func rowThatIsCutOff_isAMemberOrADoubt() throws {
    #expect(try Self.nodes("Datacenter: dc\nUN db-1\nDN db-2\n") == ["db-1", "db-2!"])
    let cluster = try #require(try PastedCluster.read(Paste.ring("UN") + "UJ db-3\n"))
    #expect(cluster.assumptions.contains { $0.isGeneric && $0.note.contains("line 4") })
  }

  @Test func longLog_isCounted_andItsEndIsStillJudged() throws {
    let log = String(repeating: "INFO: no action\n", count: 3000)
    let text =
      Self.etcd + log + "Error: connection refused\n" + String(repeating: "a.", count: 9000)
    let cluster = try #require(try PastedCluster.read(text))
    #expect(cluster.notes.contains { $0.hasPrefix("3,001 pasted lines are not used") })
    #expect(cluster.assumptions.contains { $0.note.contains("line 3003 ('connection refused')") })
  }
}
