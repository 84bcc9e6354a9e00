import Testing

/// Commands read all of their input, or say what they left out.
struct WholeInputTests {
  /// Two writes in `h1`, and in `h2` a read that is stale after them.
  private static let halves = """
    printf '%s\\n' '0 :invoke :write 1' '0 :ok :write 1' '0 :invoke :write 2' '0 :ok :write 2' > h1
    printf '%s\\n' '1 :invoke :read nil' '1 :ok :read 1' > h2

    """

  @Test(arguments: [
    "xz -c h1; head -c4 /dev/zero; xz -c h2",
    "xz -c h1; head -c200000 /dev/zero; xz -c h2; head -c8 /dev/zero",
    "gzip -c h1; gzip -c /dev/null; gzip -c h2; head -c512 /dev/zero",
    #"printf 'P*M\x18\x04\0\0\0abcd'; zstd -c h1; printf '_*M\x18\0\0\0\0'; zstd -c h2"#,
    "zstd -c h1; gzip -c h2",
    #"printf '\xef\xbb\xbf' | gzip; gzip -c h1; gzip -c h2"#,
  ])
  func compressedFile_isReadToItsLastMember(_ members: String) {
    let outcome = Program.shell(Self.halves + "(\(members)) > h; \"$CT\" check h --format json")
    #expect(outcome.code == 1 && outcome.output.contains(#""linearizable": "no""#), "\(outcome)")
  }

  @Test(arguments: ["gzip", "xz", "zstd"])
  func otherDataAfterAMember_isRefused(_ tool: String) {
    for rest in ["cat h2", "printf X; \(tool) -c h2 | tail -c+2", "head -c4 /dev/zero; cat h2"] {
      for command in ["check", "cache --column 0"] {
        let outcome = Program.shell(
          Self.halves + "(\(tool) -c h1; \(rest)) > h; \"$CT\" \(command) h")
        #expect(outcome.code == 2 && outcome.output.isEmpty, "\(outcome)")
        #expect(outcome.errors.contains("\(tool) data followed by other data"), "\(outcome)")
      }
    }
  }

  @Test func mergeKey_ofAPool_isHonored() {
    let outcome = Program.shell(
      """
      cat > p.yml <<'END'
      base: &base {hash: murmur, distribution: modula, servers: ['x:1:1']}
      other: &other {hash: md5}
      web: {<<: [*base, *other], servers: ['a:1:1', 'b:1:1']}
      plain: {hash: murmur, distribution: modula, servers: ['a:1:1', 'b:1:1']}
      END
      for pool in web plain; do seq 50 | "$CT" ring --nodes p.yml --pool $pool --keys - > $pool; done
      cmp web plain && cat web
      """)
    #expect(outcome.code == 0 && outcome.output.contains("b:1"), "\(outcome)")
  }

  @Test(arguments: [
    ("7", #""7""#, #"7 and "7" are treated as equal"#),
    ("7", "7.0", "7 and 7.0 are treated as equal"),
    (#""""#, "nil", "the empty string and nil are treated as equal"),
    (":a", #"":a""#, #":a and ":a" are treated as equal"#),
    ("7", "7", ""), (#""7""#, #""7""#, ""),
  ])
  func valuesOfDifferentTypes_areEqualOnlyWithANote(
    _ written: String, _ read: String, _ note: String
  ) {
    let outcome = Program.shell(
      """
      "$CT" check - <<'END'
      [0 :invoke :write \(written)] [0 :ok :write \(written)]
      [0 :invoke :read nil] [0 :ok :read \(read)]
      END
      """)
    #expect(outcome.code == 0)
    #expect(note.isEmpty ? outcome.errors.isEmpty : outcome.errors.contains(note), "\(outcome)")
  }

  @Test func transactionKeysOfDifferentTypes_areEqualOnlyWithANote() {
    let outcome = Program.shell(
      """
      "$CT" check - <<'END'
      {:type :ok, :f :txn, :value [[:append 5 1]]}
      {:type :ok, :f :txn, :value [[:r "5" [1]]]}
      END
      """)
    #expect(outcome.code == 0)
    #expect(outcome.errors.contains(":2:1: the history's keys mix numbers and strings"))
  }

  @Test(arguments: [
    (
      "{:process 0 :type :ok :f :read :value [1 2 3]} {:process 0 :type :invoke :f :broadcast :value 4}",
      "broadcast"
    ),
    ("0 :invoke :read nil\n0 :ok :read 0\n1 :invoke :add 3", "g-counter"),
    (#"{:process 0 :type :invoke :f :send :value [[:send "9" 1]]}"#, "Kafka"),
    ("{:process 0 :type :invoke :f :txn :value [[:poll]]}", "Kafka"),
    (#"{"ClientId": 1, "Input": {"Type": "range"}, "Call": 5, "Output": {}, "Return": 9}"#, "etcd"),
  ])
  func uncheckedKindOfHistory_isNamed(_ history: String, _ name: String) {
    let outcome = Program.shell("\"$CT\" check - <<'END'\n\(history)\nEND")
    #expect(outcome.code == 2)
    #expect(
      outcome.errors.contains(name) && outcome.errors.contains("does not check"), "\(outcome)")
  }

  @Test func longLine_inPlainMode_isRefusedOnce() {
    let outcome = Program.shell(
      """
      (printf '#%0300000d' 0; printf 'kill n1\\n#%065535dkill n3\\nkill n2\\n' 0) | "$CT" --plain
      """)
    #expect(
      outcome.errors.split(separator: "\n").map { $0.contains("longer than") } == [true, true])
    #expect(outcome.output.contains("kill n2"), "\(outcome.output)")
    #expect(!outcome.output.contains("kill n1") && !outcome.output.contains("kill n3"))
  }

  @Test func tableRowsWithoutAKey_areCountedInANote() {
    let outcome = Program.shell(
      """
      (echo time,key,size; seq -f '1,k%g,1' 1100; echo broken; echo 1,,1) > t.csv
      echo 'workload: {trace: t.csv}' > s.yaml
      "$CT" cache t.csv --size 1 && "$CT" run s.yaml --for 10ms
      """)
    let note = "clustertop: note: t.csv: skipped 2 lines without a key (first at line 1102)\n"
    #expect(outcome.code == 0 && outcome.errors == note + note, "\(outcome.errors)")
  }

  @Test func blockTrace_requestsEveryBlockOfARun() {
    let outcome = Program.shell(
      #"printf '10 3 0 0\n11 1 0 1\n12 2 0 2\n' | "$CT" cache --policy lru --size 9 --bits -"#)
    #expect(outcome.output == "MMMHHM\n", "\(outcome)")
  }

  @Test func smallFileWithTooManyLines_isRefusedWithinTwoGigabytes() {
    let outcome = Program.shell(
      """
      yes '' | head -c 60000000 | zstd -q -o t.zst; echo 'workload: {trace: t.zst}' > a.yaml
      ulimit -v 2000000; "$CT" run a.yaml --for 1s
      """)
    #expect(outcome.code == 2)
    #expect(outcome.errors.contains("shorten it with `head -n 50000000`"), "\(outcome)")
  }

  @Test func traceThatOutgrowsTheMemory_isRefused() {
    let outcome = Program.shell(#"seq 50000000 | (ulimit -v 500000; "$CT" cache -)"#)
    #expect(outcome.code == 2 && outcome.errors.contains("most that fit in memory"), "\(outcome)")
  }

  @Test func highlyCompressedFile_isRefusedWithAWayOut() {
    let outcome = Program.shell(
      #"yes "$(printf '%01000d' 1)" | head -c 70000000 | zstd | "$CT" cache -"#)
    #expect(
      outcome.code == 2 && outcome.errors.contains("decompress it first with `zstd -d --long=31`"))
  }

  @Test func noncharacterInAName_leavesSVGWellFormed() {
    let outcome = Program.shell(
      #"""
      printf '%s\n' 'name: "a\uFFFEb<\u0301"' > s.yaml
      "$CT" picture s.yaml --at 1s > p.svg &&
        /usr/bin/python3 -c 'import xml.dom.minidom as x; x.parse("p.svg")'
      """#)
    #expect(outcome.code == 0, "\(outcome)")
  }

  @Test func nameThatYAMLReserves_isQuotedInNewFiles() {
    let outcome = Program.shell(
      """
      "$CT" new null --kind etcd --nodes no=3 > c.yaml && "$CT" run c.yaml --for 10ms | head -1
      "$CT" lessons --new null > /dev/null && grep -h '^name' null.yaml
      """)
    #expect(outcome.output.hasPrefix("null: seed") && outcome.output.hasSuffix("name: \"null\"\n"))
  }

}
