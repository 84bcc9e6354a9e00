import Testing

/// Tests `clustertop ring` and `clustertop cache` from a shell.
struct ToolTests {
  @Test func ring_printsOneLinePerKey_withEverythingEscaped() {
    let made = #"printf 'key0\r\n\nkey1\nq"\\\001\302\205\342\202\254\nlast' | "#
    let outcome = Program.shell(made + #""$CT" ring --nodes a,b=2,c=3,d --keys - --format json"#)
    #expect(outcome.code == 0 && outcome.errors.isEmpty)
    let lines = outcome.output.split(separator: "\n").map(String.init)
    // The owners of key0 and key1 come from the reference implementation in PlacementTests.
    #expect(lines.count == 4)
    #expect(lines[0] == #"{"key": "key0", "owners": ["c", "a", "b"]}"#)
    #expect(lines[1] == #"{"key": "key1", "owners": ["b", "d", "c"]}"#)
    #expect(lines[2].hasPrefix("{\"key\": \"q\\\"\\\\\\u0001\\u0085€\", \"owners\": ["))
    #expect(lines[3].hasPrefix(#"{"key": "last", "#))
  }

  /// An error in the last line is reported before the first is printed, for pipes as for files.
  @Test func ring_checksEveryKey_beforeItPrintsAny() {
    let bad = #"{ seq 1 50000; printf 'a\303\251\377b\n'; } > f; "#
    let long = "{ seq 1 50000; head -c 70000 /dev/zero | tr '\\0' x; } > f; "
    for (made, says) in [
      (bad, ":50001:3: the byte 0xFF is not valid UTF-8"),
      (long, ":50001:1: the line is longer than"),
    ] {
      for (input, name) in [
        ("f", "f"), ("- < f", "standard input"), ("- < <(cat f)", "standard input"),
      ] {
        for form in ["json", "text"] {
          let outcome = Program.shell(
            made + #""$CT" ring --nodes a,b --format \#(form) --keys "# + input)
          #expect(outcome.code == 2 && outcome.output.isEmpty, "\(input) \(form)")
          #expect(outcome.errors.hasPrefix("clustertop: \(name)\(says)"), "\(outcome.errors)")
          #expect(outcome.errors.filter { $0 == "\n" }.count == 1)
        }
      }
    }
    // From standard input only the unread rest is placed, whatever its source.
    let rest = Program.shell(
      #"seq 1 9 > f; { read -r x; "$CT" ring --nodes a --format json --keys -; } < f; ls"#)
    #expect(rest.code == 0 && rest.output.hasPrefix(#"{"key": "2", "#), "\(rest.output)")
    let piped = Program.shell(
      #"mkdir t; seq 1 99999 | TMPDIR=$PWD/t "$CT" ring --nodes a --format json --keys - | wc -l; ls t"#
    )
    #expect(piped.output == "99999\n", "nothing of what was kept is left: \(piped.output)")
    let nowhere = Program.shell(#"seq 1 9 | TMPDIR=/nowhere "$CT" ring --nodes a --keys -"#)
    #expect(
      nowhere.code == 2
        && nowhere.errors.contains("standard input: can't write a temporary copy to /nowhere"))
  }

  @Test func ring_showsDifferentKeysDifferently() {
    let outcome = Program.shell(
      #"printf '\001\n\\u{1}\n\342\220\201\n\302\200\n\302\201\na\tb\n' | "$CT" ring --nodes a --keys - "#
    )
    let shown = outcome.output.split(separator: "\n").prefix(6).map { $0.split(separator: "\t")[0] }
    #expect(
      shown == [
        #"\u{1}"#, #"\\u{1}"#, "\u{2401}", #"\u{80}"#, #"\u{81}"#, #"a\u{9}b"#,
      ], "\(outcome.output)\(outcome.errors)")
  }

  /// Keys of a trace are never printed, so any bytes are allowed, and keys are compared by their
  /// bytes.
  @Test func cache_countsKeysByTheirBytes() {
    let outcome = Program.shell(
      #"printf '\377\n\376\n\377\n\357\277\275\n' | "$CT" cache --policy lru --size 9 --bits -"#)
    #expect(outcome.output == "MMHM\n" && outcome.code == 0, "\(outcome.errors)")
  }

  /// Text from other systems may have a byte order mark and different line endings.
  @Test func byteOrderMarksAndLineEndings_areIgnored() {
    let keys = Program.shell(
      #"printf '\357\273\277a\r\nb\r\na\r\n' | "$CT" cache --policy lru --size 9 --bits -"#)
    #expect(keys.output == "MMH\n" && keys.code == 0, "\(keys.errors)")
    let wide = Program.shell(#"printf '\377\376a\0\n\0' | "$CT" cache --policy lru --size 9 -"#)
    #expect(wide.errors.hasSuffix("standard input:1:1: is encoded as UTF-16; save it as UTF-8\n"))
    let schedule = Program.shell(
      #"printf '\357\273\277rows 1=10\r\nT1 read 1\r\n' | "$CT" isolation --format json -"#)
    #expect(schedule.output.contains(#""read": {"1": 10}"#), "\(schedule.errors)")
  }

  @Test func ring_moreReplicasThanNodes_listsAllNodes() {
    let outcome = Program.shell(
      #"echo key0 | "$CT" ring --nodes a,b --replicas 9 --scheme modulo --keys -"#)
    let words = outcome.output.split(separator: "\n")[0].split { $0 == "\t" || $0 == " " }
    #expect(words.count == 3 && words[0] == "key0" && Set(words[1...]) == ["a", "b"])
  }

  @Test func ring_reportsWhatMoves() {
    let keys = "seq 1 20000 | "
    let join = #""$CT" ring --nodes a,b,c,d --join e --format json --keys - | tail -n 1"#
    let outcome = Program.shell(keys + join)
    #expect(outcome.output.hasPrefix(#"{"moves": {"join": ["e"], "leave": [], "keys": 20000, "#))
    #expect(outcome.output.contains(#""expected_share": 0.19999999999999996, "#))
    #expect(outcome.output.contains(#""between_old_nodes": 0, "#))
    let shares = Program.run("ring --nodes a,b,c,d --leave b")
    let line = shares.output.split(separator: "\n").first { $0.hasPrefix("between") }
    #expect(shares.code == 0)
    #expect(
      line?.split(separator: " ") == ["between", "other", "nodes", "0", "0.00%"])
  }

  @Test(arguments: [
    ("--nodes a,b,c --join b=3", "nodes that change weight: b"),
    ("--nodes a,b,c --leave a --join a --scheme modulo", "move to the end of the list: a"),
    ("--nodes a,b,c --leave b --join d", "counted in both of these"),
    ("--nodes 3 --join n4 --scheme redis-slots", "only its surplus slots"),
    ("--nodes a:11211,b:11211 --scheme ketama", "libmemcached"),
  ])
  func ring_saysWhatChanges(_ arguments: String, _ words: String) {
    let outcome = Program.run("ring \(arguments) 2>&1")
    #expect(outcome.code == 0 && outcome.output.contains(words), "\(outcome)")
  }

  @Test(arguments: ["cache -", "ring --nodes 3 --keys -"])
  func traceOfOneKey_getsAWarning(_ command: String) {
    let outcome = Program.shell(#"printf 'a\na\n' | "$CT" "# + command)
    #expect(outcome.code == 0 && outcome.errors.contains("the same key"), "\(outcome)")
  }

  @Test func ring_keepsBounds() {
    let outcome = Program.shell(#"seq 1 4000 | "$CT" ring --nodes a,b,c,d --bound 1.02 --keys -"#)
    let rows = outcome.output.split(separator: "\n").suffix(6).dropLast(2)
    for row in rows {
      let cells = row.split(separator: " ")
      // ceil(1.02 * 4000 / 4)
      #expect(
        cells.last == "1,020" && Int(String(cells[cells.count - 3]).filter(\.isNumber))! <= 1020)
    }
    #expect(rows.count == 4)
  }

  /// A repeated key keeps its owner and uses no extra capacity. 40 distinct keys on 4,000 lines
  /// have the same owners as on 40 lines, and no node owns more than ceil(1.1 * 40 / 4).
  @Test func ring_boundsCountDistinctKeys() {
    let ring = #""$CT" ring --nodes a,b,c,d --bound 1.1 --join e --format "#
    let often = #"for i in {1..100}; do seq 1 40; done | "#
    let once = Program.shell("seq 1 40 | " + ring + "json --keys -")
    let many = Program.shell(often + ring + "json --keys -")
    let keyLines = once.output.split(separator: "\n").dropLast()
    #expect(keyLines.count == 40)
    #expect(
      many.output
        == (Array(repeating: keyLines, count: 100).flatMap { $0 }.joined(separator: "\n")
          + "\n" + once.output.split(separator: "\n").last! + "\n"))
    let text = Program.shell(often + ring + "text --keys -").output
    #expect(text.contains(", 40 distinct keys on 4,000 lines\n"))
    let rows = text.split(separator: "\n").map { $0.split(separator: " ") }
      .filter { $0.count > 4 && ["a", "b", "c", "d"].contains($0[0]) && $0.last == "11" }
    #expect(
      rows.count == 4 && rows.allSatisfy { Int($0[$0.count - 3])! <= 11 }, "\(text.suffix(900))")
    #expect(rows.reduce(0) { $0 + Int($1[$1.count - 3])! } == 40)
    #expect(text.contains("of 40 keys"))
  }

  /// This is the textbook 12-request trace for Belady's anomaly.
  @Test func cache_countsAsInTheTextbook() {
    let trace = #"printf '1\n2\n3\n4\n1\n2\n5\n1\n2\n3\n4\n5\n' | "$CT" cache "#
    let bits = Program.shell(trace + "--policy fifo --size 3 --bits -")
    #expect(bits.output == "MMMMMMMHHMMH\n")
    let table = Program.shell(trace + "--policy fifo,lru,opt --size 3,4 --format json -")
    for (policy, size, hits, best) in [
      ("fifo", 3, 3, 5), ("lru", 3, 2, 5), ("opt", 3, 5, 5), ("fifo", 4, 2, 6), ("lru", 4, 4, 6),
      ("opt", 4, 6, 6),
    ] {
      #expect(
        table.output.contains(
          "{\"policy\": \"\(policy)\", \"size\": \(size), \"hits\": \(hits), \"misses\": \(12 - hits), "
        ))
      #expect(table.output.contains(#""optimum_hits": \#(best), "#))
    }
    #expect(table.output.split(separator: "\n").count == 1)
    for command in ["cache -", "ring --nodes a --keys -"] {
      let empty = Program.shell("echo | \"$CT\" \(command)")
      #expect(empty.errors == "clustertop: standard input: is empty; expected one key per line\n")
      #expect(empty.output.isEmpty && empty.code == 2)
    }
  }

  /// The expected values are those for the same keys listed one per line.
  @Test func tables_areReadByTheirColumn() {
    let make =
      #"printf 'time,op,key,size\n0,get,A,8\n1,get,B,3\n2,get,A,8\n3,get,C,1\n4,get,B,3\n5,get,A,8\n' > t; "#
    let found = Program.shell(make + #""$CT" cache --size 10 --policy lru --format json t"#)
    #expect(found.output.contains(#""hits": 3, "misses": 3"#), "\(found.output)\(found.errors)")
    let asked = Program.shell(make + #"sed s/key/item/ t > u; "$CT" cache u"#)
    #expect(
      asked.errors.contains("u: has 4 columns (time, op, item, size); specify the key column"))
    let named = Program.shell(
      make
        + #"sed s/key/item/ t | "$CT" ring --nodes a --column item --keys - --format json | head -n 1"#
    )
    #expect(named.output.hasPrefix(#"{"key": "A", "#), "\(named.output)\(named.errors)")
    // Old Macs ended lines with a carriage return.
    let mac = Program.shell(#"printf 'a\rb\ra\r' | "$CT" cache --policy lru --size 9 --bits -"#)
    #expect(mac.output == "MMH\n", "\(mac.errors)")
  }

  /// Servers can be written as in twemproxy's configuration, with spaces after the commas.
  @Test func servers_withPortAndWeight() {
    let outcome = Program.shell(
      #""$CT" ring --scheme ketama --nodes '10.0.0.1:11212:1, 10.0.0.2:11213:3' --format json"#)
    #expect(outcome.output.contains(#""10.0.0.1:11212""#), "\(outcome.output)\(outcome.errors)")
    #expect(outcome.output.contains(#""weight": 3"#), "\(outcome.output)")
  }

  /// All four keys go to one server, and with crc32 every key does, which has confused users.
  @Test func servers_ofANutcrackerFile_orOfAList() {
    let pools = """
      printf '%s\\n' 'leaf:' '  hash: fnv1a_64' '  servers:' \
        '   - 127.0.0.1:11212:1' '   - 127.0.0.1:11213:1' 'other:' '  hash: crc32' \
        '  distribution: ketama' '  servers:' '  - a:6379:1 server1' '  - b:6379:1 server2' \
        '  - c:6379:1 server3' '  - d:6379:1 server4' > nutcracker.yml
      owner() { "$CT" ring --keys <(seq 9; printf '%s\\n' a b c d) --format json "$@" |
        tail -4 | cut -d'"' -f 8 | sort -u; }

      """
    let outcome = Program.shell(
      pools + """
        owner --nodes nutcracker.yml --pool leaf
        owner --nodes nutcracker.yml --pool other
        owner --nodes 'a; b;c' --scheme modulo --hash crc32a
        printf '# ketama\\n10.0.1.1:11211\\t600\\n10.0.1.2:11211 300\\n' > servers.txt
        "$CT" ring --scheme ketama --nodes servers.txt | grep -c 66.67
        "$CT" ring --nodes nutcracker.yml
        """)
    #expect(outcome.output == "127.0.0.1:11212\nserver3\na\nc\n1\n", "\(outcome)")
    #expect(outcome.errors.contains("has 2 pools; choose one with --pool: leaf, other"))
  }

  @Test func invalidArguments_areRejectedInOneLine() {
    for (arguments, says) in [
      ("ring", "--nodes is missing"), ("ring --nodes a,b,a", "a is given twice"),
      ("ring --nodes ''", "has no name"), ("ring --nodes a=0", "from 1 to 1000000"),
      ("ring --nodes a=65", "from 1 to 64"), ("ring --nodes a --scheme rign", "'ring'"),
      ("ring --nodes a --keys gone.txt", "gone.txt: can't be read: No such file"),
      ("ring --nodes a --keys .", "is a folder"),
      ("ring --nodes a --keys - <&-", "standard input"),
      ("ring --nodes a,b --leave c", "unknown node 'c'"),
      ("ring --nodes a,b --leave a,b", "no node would be left"),
      ("ring --nodes a,b --join b", "--join: node b is given twice"),
      ("ring --nodes a --scheme jump --bound 2 --keys -", "--scheme ring"),
      ("ring --nodes a --bound 2", "--keys FILE"),
      ("ring --nodes 'a b'", "is not a valid node name"),
      ("cache --size 3", "TRACE is missing"),
      ("cache --size 1,x -", "'x' is not a whole number"), ("cache --size 3 gone", "No such file"),
      ("cache --size 3 --policy lfo -", "did you mean"),
      ("cache --size 3 --bits -", "one policy and one size"),
      ("cache --size 3,4 --policy lru --bits -", "one policy and one size"),
      ("cache --size 3 --policy lru --bits --format json -", "can't be combined"),
    ] {
      let outcome = Program.run(arguments)
      #expect(outcome.code == 2 && outcome.output.isEmpty, "\(arguments)")
      #expect(outcome.errors.contains(says), "\(arguments): \(outcome.errors)")
      #expect(outcome.errors.filter { $0 == "\n" }.count == 1)
    }
    let long = Program.shell(
      #"head -c 70000 /dev/zero | tr '\0' x | "$CT" ring --nodes a --keys -"#)
    #expect(
      long.code == 2 && long.errors.contains("standard input:1:1: the line is longer than 65536"))
  }
}
