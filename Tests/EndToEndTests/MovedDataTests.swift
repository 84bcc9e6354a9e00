import Testing

struct MovedDataTests {
  @Test func textOfARun_saysWhatAJoinMoved() throws {
    let output = Program.shell(
      """
      "$CT" new --kind cassandra --nodes 4 > c.yaml
      echo 'actions: [{at: 1s, join: n5}]' >> c.yaml
      for format in text json; do "$CT" run c.yaml --for 10s --format $format; done
      """
    ).output
    let text = try #require(
      output.firstMatch(of: /Moved between nodes: (\S+) key replicas, (\S+) bytes/))
    let (keys, bytes) = (text.1.filter(\.isNumber), text.2.filter(\.isNumber))
    #expect(output.contains(#""keys_moved": \#(keys), "bytes_moved": \#(bytes)"#), "\(output)")
  }
}
