import TestSupport
import Testing

/// Tests that files written by every release keep working, since users still have them.
struct CompatibilityTests {
  private static let versions = [
    "800ab40", "ec6d929", "c007e67", "844bc33", "f87d2ca", "936e86a", "42d6293", "ee93e32",
    "64bf942", "494774f", "c1ad173", "97b8ea4", "d097aea", "a4ef621", "7a0f1e2",
  ]

  /// Runs lines of `bash` in the folder of a version's files.
  private static func shell(_ version: String, _ lines: String) -> Program.Outcome {
    Program.shell("cd '\(Program.package)/Tests/EndToEndTests/Stored/\(version)'\n\(lines)")
  }

  /// No released command, option, setting, metric, action, ID, YAML field, JSON key, enumerated
  /// value or exit code is gone. The script's first lines say how to record a new release.
  @Test func releasedInterface_isWhole() {
    let outcome = Self.shell("../Released", "python3 interface.py \"$CT\" interface.txt")
    #expect(outcome.code == 0 && outcome.output.isEmpty, "\(outcome.errors)\(outcome.output)")
  }

  @Test(arguments: versions)
  func recordings_playToTheirEnd(version: String) {
    let outcome = Self.shell(
      version,
      """
      for file in recordings/*; do
        "$CT" replay --headless "$file" --format json; [ $? -le 1 ] || echo "refused: $file"
        printf 'run 100s\\n' | "$CT" replay --plain "$file" | grep -Ec 'another version|matches'
      done
      """)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.count >= 4 && outcome.code == 0 && outcome.errors.isEmpty, "\(outcome)")
    for (index, line) in lines.enumerated() {
      #expect(index % 2 == 1 ? line == "1" : line.contains(#""refused": []"#), "\(line)")
    }
  }

  /// Earlier themes keep their colors for fresh, stale and failed requests, whatever they called
  /// those roles.
  @Test func themes_keepTheirColors() {
    for (file, colors) in [
      ("800ab40/themes/light.yaml", ["15803d", "8a6100", "c81e3a"]),
      ("800ab40/themes/mine.yaml", ["4ade80", "f9d65c", "ff5c6c"]),
      ("ec6d929/themes/dark.yaml", ["34d1a9", "f0b23e", "ff6b85"]),
      ("c007e67/themes/theme.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("844bc33/themes/theme.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("f87d2ca/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("936e86a/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("42d6293/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("ee93e32/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("64bf942/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("494774f/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("c1ad173/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("97b8ea4/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("d097aea/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("a4ef621/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
      ("7a0f1e2/themes/mine.yaml", ["afc69a", "ebcb8b", "dfb0b5"]),
    ] {
      let outcome = Self.shell(".", "\"$CT\" --theme \(file) --print-theme")
      #expect(outcome.code == 0, "\(outcome)")
      for (role, color) in zip(["fresh", "stale", "failed"], colors) {
        #expect(outcome.output.contains("  \(role): \"#\(color)\"\n"), "\(file): \(outcome.output)")
      }
    }
    let open = Self.shell("800ab40", "\"$CT\" --theme themes/mine.yaml --print-theme")
    #expect(open.output.contains("  page: \"terminal\"\n"))
  }

  @Test(arguments: versions)
  func userLessons_start(version: String) {
    let outcome = Self.shell(version, "echo 1 | \"$CT\" lesson ./lesson.yaml --plain")
    #expect(outcome.code == 0 && outcome.output.contains("Step 1 of"), "\(outcome)")
  }

  /// The configuration, the last theme and the progress are read from where earlier versions stored
  /// them.
  @Test(arguments: versions)
  func homeFolder_isUsed(version: String) {
    let outcome = Self.shell(
      version,
      """
      mkdir -p "$HOME/.config/clustertop" "$HOME/.local/state"
      cp config.yaml "$HOME/.config/clustertop"; cp -r state "$HOME/.local/state/clustertop"
      "$CT" --print-theme | grep name:; "$CT" lessons
      """)
    #expect(outcome.code == 0 && outcome.errors.isEmpty, "\(outcome)")
    // Only these configurations name no theme, so the last one that was chosen applies.
    let isLight = Self.versions.drop { $0 != "f87d2ca" }.contains(version)
    let theme = isLight ? "Clustertop Light" : "Clustertop Dark"
    #expect(outcome.output.contains(theme), "\(outcome)")
    // That learner had finished a lesson that is now part of another.
    let usual = version == "f87d2ca" ? /who is served\?, \d+ min, done/ : /\b1 of \d+ steps done/
    let progress = version == "844bc33" ? /\b2 of 10 steps done/ : usual
    #expect(outcome.output.contains(progress), "\(outcome)")
  }

  /// The hashes are those that the release itself printed for these files.
  @Test(arguments: [
    ("saved-own-cluster", "3edb1a314e9cfa08"), ("scenario-from-new", "7f04f9d6ac232ba4"),
  ])
  func savedClusters_runAsBefore(name: String, hash: String) {
    let outcome = Self.shell("c007e67", "\"$CT\" run scenarios/\(name).yaml --for 5s --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome.errors)")
  }

  /// Each command ends with the exit code that it had in the release.
  @Test(arguments: Depth.sample(versions, quick: 4))
  func storedFiles_stillSucceed(version: String) {
    let outcome = Self.shell(
      version,
      """
      shopt -s nullglob
      try() { "$CT" "$@" 2>&1 < /dev/null || echo "FAILED: $*"; }
      for file in scenarios/*.yaml state/*-cluster.yaml; do
        case $file in
          *failing-order*) ;;
          *given-ring* | *story*) try run $file ;;
          *) try run $file --for 2s ;;
        esac
      done
      for file in state/recording-*; do try replay --plain $file; done
      for file in *.yaml; do
        case $file in
          config.yaml) ;;
          interview.yaml | orders.yaml) try lesson ./$file --plain ;;
          *) try verify-lessons ./$file ;;
        esac
      done
      for file in *.txt; do try cache $file; done
      """)
    #expect(outcome.output.contains(": holds"), "\(outcome)")
    #expect(!outcome.output.contains(/FAILED|is read as/), "\(outcome)")
  }

  /// The recording is of the release, and sets two settings under their earlier names.
  @Test func earlierNames_areRead_andNeverWritten() {
    let outcome = Self.shell(
      "97b8ea4/old-names",
      """
      "$CT" replay --headless recording.yaml || exit
      {
        "$CT" scenario.yaml --plain --record ~/again <<< 'run 3s'; cat ~/again
        "$CT" run scenario.yaml --format json | grep -o '"settings": {[^}]*'
        "$CT" new --kind redis-cluster --nodes 6; "$CT" schema; "$CT" --print-theme
      } 2> /dev/null
      """)
    #expect(outcome.output.contains("matches the recording"), "\(outcome)")
    #expect(outcome.output.contains("set: path.services.cpus 2"), "\(outcome)")
    let old =
      /rumour_mult|canvass|patience|\.processors|\.exchange|posts\.shape|\.people|: data-centre west|turned_away|noAnswer|"formerly"|"proof"/
    #expect(outcome.output.matches(of: old).map(\.0) == [])
  }

  @Test(arguments: [
    ("run default --set replication.canvass=1s", "replication.election_timeout"),
    ("compare default --vary path.feed.copy=a,b", "path.feed.denormalize"),
    ("explain storage.shard_patience", "storage.shard_move_timeout"),
    ("explain answerable_reads", "readable_keys"),
    ("new --kind kafka --acks all", "--write"), ("new --copies 3", "--replicas"),
    ("--theme colorblind --print-theme", "colour-blind-safe"),
  ])
  func earlierName_whenTyped_isRefusedWithItsReplacement(command: String, replacement: String) {
    let outcome = Program.run(command)
    #expect(outcome.code == 2 && outcome.errors.contains("mean '\(replacement)'?"), "\(outcome)")
  }

  /// The search also finds other entries for this word.
  @Test func earlierMetric_isExplainedWithItsReplacement() {
    #expect(Program.run("explain answered").output.contains("mean 'succeeded'?"))
  }

  @Test(arguments: [
    ("afresh", "reset"), ("layout", "zoom"), ("lesson one-door", "one-big-server"),
    ("set replication.canvass 1s", "replication.election_timeout"),
  ])
  func earlierName_atThePrompt_isRefusedWithItsReplacement(line: String, replacement: String) {
    let outcome = Program.run("picture --size 160x40 --format text --keys \"':\(line)' Enter\"")
    #expect(outcome.output.contains("mean '\(replacement)'?"), "\(outcome)")
  }

  @Test func verdict_onAFileWithoutALaterRule_saysToRunNewAgain() {
    let outcome = Self.shell(
      "ee93e32", "\"$CT\" risks scenarios/etcd.yaml --set workload.rate=40 --at 2s --fail 'kill n1'"
    )
    let text = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(text.contains("run `clustertop new` again"), "\(outcome)")
  }

  @Test func lastTheme_underAnEarlierName_isUsed() {
    let outcome = Program.shell(
      """
      mkdir -p ~/.local/state/clustertop; echo colorblind > ~/.local/state/clustertop/theme
      "$CT" --print-theme
      """)
    #expect(outcome.output.contains("Colour-Blind Safe"), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("scenarios/given-ring", ["tokens: [0, 40]", "size: 64", "holding B C", "join: E at 8"]),
    ("recordings/given-ring", ["as alice from A B", "as Zoë via A holding E", "join: F at 50"]),
    ("recordings/log-still-held", ["holding"]),
    ("state/recording-stale-set-0m08s", ["k as dora holding c-here"]),
    ("scenarios/cassandra-tokens-from-paste", ["-9223372036854775808"]),
    ("scenarios/etcd-learner-from-paste", ["n4: {votes: false", "rejoin_after_wipe: "]),
    ("scenarios/mongodb-members", ["n4: {", "n5: {votes: false", "to be no arbiter"]),
    ("scenarios/redis-from-paste", ["decider: sentinels", "One Sentinel is assumed"]),
  ])
  func clusters_ofFormat6_areWhole(file: String, parts: [String]) {
    let outcome = Self.shell(
      "42d6293", "\"$CT\" \(file).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  /// Saving the progress of another lesson keeps every line.
  @Test func progress_ofFormat6_isWhole() {
    let outcome = Self.shell(
      "42d6293",
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      "$CT" lessons --notes interview; "$CT" lessons | grep where-is-my-milk
      echo 'answer 1' | "$CT" lesson a-million-people --plain > /dev/null
      diff -r state ~/.local/state/clustertop | grep '^<' >&2
      """)
    #expect(outcome.errors.isEmpty, "\(outcome.errors)")
    for part in [
      "How long must a link last? | the same | right |", "| 1,000 req/s | 1,042 req/s | right |",
      "| 40 GB | 2.7 TB | wrong |", "| 5 servers | 7 servers | close |", " min, done\n",
    ] {
      #expect(outcome.output.contains(part), "\(part): \(outcome.output)")
    }
  }

  /// The hashes show that each number still means the same held message.
  @Test(arguments: [
    ("recordings/release-and-drop", "157814f7f368d24c"),
    ("recordings/log-released-in-order", "01146d96eafae9bb"),
    ("recordings/cut-short", "ea73972f6668ffe0"),
    ("state/recording-three-0m05s", "d4d5311ad11420fd"),
  ])
  func heldMessages_ofFormat7_keepTheirNumbers(file: String, hash: String) {
    let outcome = Self.shell("ee93e32", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome.output)")
  }

  /// Skipping a step plays its solution, which must reach goals that use the metrics of orders.
  @Test func lessonAboutOrders_ofFormat7_reachesItsGoals() {
    let outcome = Self.shell(
      "ee93e32", "\"$CT\" picture ./orders.yaml --size 100x40 --format text --keys 'n Enter n'")
    #expect(outcome.code == 0 && outcome.output.contains("orders are linearizable"), "\(outcome)")
  }

  @Test(arguments: ["ee93e32", "64bf942", "494774f", "c1ad173"])
  func failingOrder_stillFails(version: String) {
    let outcome = Self.shell(version, "\"$CT\" run scenarios/failing-order.yaml")
    #expect(outcome.output.contains("Linearizable: no"), "\(outcome)")
  }

  @Test func story_ofFormat7_isWhole() {
    let outcome = Self.shell(
      "ee93e32",
      """
      for keys in +0 'Space +3' 'Space +3 s +3'; do
        "$CT" picture scenarios/story.yaml --size 120x40 --format text --keys "$keys"
      done
      """)
    for part in [
      "Week 3, slide 12", "Quorums that don't overlap", "R=1 W=1", "What will a read through n3",
      "One replica answered", "Read again through n2", "with R=3", "Both reads were fresh",
    ] {
      #expect(outcome.output.contains(part), "\(part): \(outcome.output)\(outcome.errors)")
    }
  }

  /// The stored paths are those of another machine, so the lessons count as moved.
  @Test(arguments: [
    ("ee93e32", "three-slots", " min, done\n"), ("64bf942", "a-million-people", " steps done\n"),
    ("494774f", "a-million-people", " steps done\n"),
    ("c1ad173", "a-million-people", " steps done\n"),
    ("97b8ea4", "a-million-people", " 2 of 4 steps done\n"),
    ("d097aea", "a-million-people", " 2 of 4 steps done\n"),
    ("a4ef621", "a-million-people", " 2 of 4 steps done, 1 skipped\n"),
  ])
  func progress_ofACourse_isWhole(version: String, lesson: String, progress: String) {
    let outcome = Self.shell(
      version,
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      "$CT" lessons --notes course/week5; "$CT" lessons --notes course/week6
      "$CT" lessons | grep \(lesson)
      echo 'answer 1' | "$CT" lesson two-coasts --plain > /dev/null
      diff -r -x lesson-files state ~/.local/state/clustertop | grep '^<' >&2
      """)
    #expect(outcome.errors.isEmpty, "\(outcome.errors)")
    for part in [
      "week 5? | 500 req/s | 500 req/s | right |", "week 6? | 9 req/s | 600 req/s | wrong |",
      progress,
    ] {
      #expect(outcome.output.contains(part), "\(part): \(outcome.output)")
    }
  }

  /// A replay reaches the state hash in the file only if it has every action. The appended recording
  /// has its typed actions after its planned ones, and `for` after both.
  @Test(arguments: [
    ("recordings/appended", "6b9c315448f150fd"), ("recordings/sandbox", "45d6f907d4dd8767"),
    ("state/recording-sandbox-0m15s", "d6834b809c42aac7"),
  ])
  func recordings_ofFormat8_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("64bf942", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("etcd", ["engine: raft", "election-timeout is assumed", "discovery: any"]),
    ("postgresql", [#"voters: "{a: 2, b: 1}""#, "lease: 25s", "ttl is assumed to be 30s."]),
  ])
  func clusters_ofFormat8_areWhole(name: String, parts: [String]) {
    let outcome = Self.shell(
      "64bf942", "\"$CT\" scenarios/\(name).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  @Test(arguments: [
    ("recordings/appended", "91358c85958dfbc7"), ("recordings/sandbox", "7e0d6b58f93eced6"),
    ("state/recording-sandbox-0m17s", "d83d54f4e672b765"),
  ])
  func recordings_ofFormat9_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("494774f", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("consul", ["step_down: 2", "election timeout is assumed"]),
    ("postgresql", [#"voters: "{a: 2, b: 1}""#, "use_pg_rewind is assumed"]),
    ("sandbox", ["bootstrap: "]), ("vault", ["generic: true", "lists dead members"]),
  ])
  func clusters_ofFormat9_areWhole(name: String, parts: [String]) {
    let outcome = Self.shell(
      "494774f", "\"$CT\" scenarios/\(name).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  @Test(arguments: [
    ("recordings/appended", "b856ca1928608e98"), ("recordings/sandbox", "78c183cfa43ecb7e"),
    ("state/recording-sandbox-0m17s", "0078aba2b2fc19a8"),
  ])
  func recordings_ofFormat10_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("c1ad173", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("patroni", ["failover: manual", "generic: true"]), ("riak", ["shared_fallbacks: true"]),
    ("postgresql", [#"voters: "{a: 2, b: 1}""#, "use_pg_rewind is assumed"]),
  ])
  func clusters_ofFormat10_areWhole(name: String, parts: [String]) {
    let outcome = Self.shell(
      "c1ad173", "\"$CT\" scenarios/\(name).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  /// These runs have changed, because their clients have got their product's driver.
  @Test(arguments: [
    ("recordings/cassandra-choice", 7), ("recordings/typed", 7), ("recordings/etcd-choice", 4),
    ("state/recording-etcd-0m16s", 4),
  ])
  func recordings_ofFormat11_playEveryAction_andSayThatTheyDiffer(file: String, actions: Int) {
    let outcome = Self.shell("97b8ea4", "\"$CT\" replay --headless \(file).yaml --format json")
    for part in [#""actions": \#(actions),"#, #""refused": []"#, #""matches": false"#] {
      #expect(outcome.output.contains(part), "\(outcome)")
    }
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("etcd-serializable", ["reads: any"]),
    ("patroni-settings", ["lease: 15s", "contradicted: true"]),
  ])
  func clusters_ofFormat11_areWhole(name: String, parts: [String]) {
    let outcome = Self.shell(
      "97b8ea4", "\"$CT\" scenarios/\(name).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  @Test(arguments: [
    ("recordings/phrases", "218cd93543676134"), ("recordings/postgres-replay", "30a88052c7695644"),
    ("state/recording-postgresql-0m18s", "96cf5dcf28575acd"),
  ])
  func recordings_ofFormat12_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("d097aea", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("scenarios/kafka-voters", [#"voters: "{a: 1, b: 1, c: 1}""#, "discovery: ask"]),
    ("scenarios/patroni-settings", ["lease: 19.5s", "sets use_pg_rewind to on"]),
    ("state/last-cluster", [#"pg3: [n3, "10.5.0.3"]"#, "kill: pg3"]),
  ])
  func clusters_ofFormat12_areWhole(file: String, parts: [String]) {
    let outcome = Self.shell(
      "d097aea", "\"$CT\" \(file).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  @Test(arguments: [
    ("recordings/zooms", "680c99583c156846"), ("recordings/cassandra", "3536ed9cfd9af153"),
    ("state/recording-default-0m16s", "7837e23ad112538d"),
  ])
  func recordings_ofFormat13_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("a4ef621", "\"$CT\" replay --headless \(file).yaml --format json")
    for part in [#""actions": 6,"#, #""state_hash": "\#(hash)""#] {
      #expect(outcome.output.contains(part), "\(outcome)")
    }
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("recordings/cassandra", ["nodes: {east: 4, west: 3}", "max_unanswered: 256"]),
    ("scenarios/etcd-driver", ["down_after: 40s", "ack_timeout: 10s", "discovery: any"]),
    ("scenarios/mongodb", ["report_timeout: 32.5s"]),
    ("scenarios/patroni-settings", ["connection_timeout: 60s", "lease: 19.5s"]),
    ("state/last-cluster", ["connection_timeout: 60s", "kill: pg3"]),
  ])
  func clusters_ofFormat13_areWhole(file: String, parts: [String]) {
    let outcome = Self.shell(
      "a4ef621", "\"$CT\" \(file).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  /// The first of week 7's two wrong answers has been answered rightly since.
  @Test func progress_ofFormat13_isWhole() {
    let outcome = Self.shell(
      "a4ef621",
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      "$CT" lessons --notes course/week7; "$CT" lessons course/week7 --format json; "$CT" lessons
      """)
    for part in [
      "Finished: 2 of 2 lessons. Predictions: 0 of 2 right.", "| three | two | wrong |",
      "| 9 req/s | 500 req/s | wrong |", #""steps_skipped": 2, "missed_steps": [],"#,
      #""steps_skipped": 0, "missed_steps": [1],"#, "90%?, 2 min, 1 of 2 steps done",
      "1 of 10 steps done",
    ] {
      #expect(outcome.output.contains(part), "\(part): \(outcome)")
    }
  }

  /// Only the live dashboard reads the last cluster, and continues with a learner's design.
  @Test(arguments: [
    ("", "O", ["My last cluster", "my-cluster.yaml"]),
    ("lesson grow", "", ["stage 2 of 10", "web2"]),
  ])
  func dashboard_offersWhatFormat13Saved(arguments: String, keys: String, parts: [String]) {
    let screen = TmuxScreen(100, 30)
    let state = "'\(Program.package)/Tests/EndToEndTests/Stored/a4ef621/state'"
    screen.type("mkdir -p ~/.local/state; cp -r \(state) ~/.local/state/clustertop\n")
    screen.start(arguments)
    screen.wait("1 Clients")
    if !keys.isEmpty { screen.type(keys) }
    for part in parts { screen.wait(part) }
  }

  @Test func historiesTracesAndColors_ofFormat13_areWhole() {
    let outcome = Self.shell(
      "a4ef621",
      """
      "$CT" check history.edn; "$CT" check history.jsonl; "$CT" cache trace.txt
      "$CT" --theme themes/mine.yaml --print-theme | diff - themes/mine.yaml >&2
      """)
    #expect(outcome.output.ranges(of: "23 operations on 3 keys").count == 2, "\(outcome)")
    #expect(outcome.output.contains("34 requests for 24 keys"), "\(outcome)")
    #expect(outcome.errors.isEmpty, "\(outcome.errors)")
  }

  @Test(arguments: [
    ("recordings/add-replica", "7de23a92b2735767"), ("recordings/map", "ff828c5efba43610"),
  ])
  func recordings_ofFormat14_reachTheirState(file: String, hash: String) {
    let outcome = Self.shell("7a0f1e2", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""state_hash": "\#(hash)""#), "\(outcome)")
  }

  /// A new recording repeats all that was read from the file.
  @Test(arguments: [
    ("kafka-driver", ["discovery: ask", "attempt_timeout: 30s", "retries: 200"]),
    ("consul-driver", ["discovery: any", "down_after: 7s", "retries: 10"]),
    ("timed-faults", ["freeze: n5", "kill: leader", "data-center west", "slow: n2", "burst: x3"]),
  ])
  func clusters_ofFormat14_areWhole(name: String, parts: [String]) {
    let outcome = Self.shell(
      "7a0f1e2", "\"$CT\" scenarios/\(name).yaml --plain --record ~/again > /dev/null; cat ~/again")
    for part in parts { #expect(outcome.output.contains(part), "\(part): \(outcome)") }
  }

  /// The parts are those of the notes that the release itself made of this progress.
  @Test func progress_ofFormat14_isWhole() {
    let outcome = Self.shell(
      "7a0f1e2",
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      "$CT" lessons --notes cap; "$CT" lessons --notes course/week8; "$CT" verify-lessons course/week8
      """)
    #expect(outcome.code == 0 && outcome.errors.isEmpty, "\(outcome)")
    for part in [
      "Finished: 3 of 8 lessons. Predictions: 3 of 7 right. In all, 6 of 11 steps right, 4 wrong, 1 skipped.",
      "Which acknowledged writes does PostgreSQL lose? all until n1 stops (you: none)",
      "2 of 3 steps done: `clustertop lesson run-the-shop`",
      "Finished: 2 of 2 lessons. Predictions: 1 of 2 right. In all, 2 of 3 steps right, 1 wrong.",
      "| Raft | times out | times out | \\[tea, milk] | CP |",
    ] {
      #expect(outcome.output.contains(part), "\(part): \(outcome.output)")
    }
  }

  /// Their Raft servers granted a vote that they now ignore.
  @Test(arguments: ["recordings/timed-faults", "state/recording-timed-faults-0m21s"])
  func raftRecordings_ofFormat14_playWhole_andSayThatTheyDiffer(file: String) {
    let outcome = Self.shell("7a0f1e2", "\"$CT\" replay --headless \(file).yaml --format json")
    #expect(outcome.output.contains(#""matches": false, "refused": []"#), "\(outcome)")
  }

  @Test func traces_ofFormat14_areWhole() {
    let outcome = Self.shell("7a0f1e2", "\"$CT\" cache trace.txt; \"$CT\" cache trace.jsonl")
    #expect(outcome.output.ranges(of: /34 (requests|reads) for 24 keys/).count == 2, "\(outcome)")
  }

  /// The stored predictions of the built-in lessons say which were wrong, and `cleared` which of those
  /// have been answered rightly since. No step asks any longer about the west's reads or writes.
  @Test(arguments: versions) func misses_areListed(version: String) {
    let outcome = Self.shell(
      version,
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      wrong=$(grep -Ev "the west's (reads|writes)" state/predictions 2> /dev/null | awk -F '\\t' '$3 == "false" && $1 !~ /yaml/' | wc -l)
      echo $((wrong - $(grep -Ev 'yaml|two-captains 1' state/cleared 2> /dev/null | wc -l)))
      "$CT" lessons --format json | grep -o '"missed_steps": \\[[^]]*' | grep -o '[0-9]\\+' | wc -l
      """)
    let counts = outcome.output.split(separator: "\n")
    #expect(counts.count == 2 && counts[0] == counts[1], "\(outcome)")
  }

  @Test(arguments: ["494774f", "c1ad173"]) func skippedStep_stillCounts(version: String) {
    let outcome = Self.shell(
      version,
      """
      mkdir -p ~/.local/state; cp -r state ~/.local/state/clustertop
      "$CT" lessons --format json | grep -o '"steps_skipped": [1-9]'
      """)
    #expect(outcome.output == "\"steps_skipped\": 1\n", "\(outcome)")
  }

  @Test(arguments: ["64bf942", "494774f", "c1ad173"])
  func sandbox_holdsItsMessages(version: String) {
    let outcome = Self.shell(
      version, "\"$CT\" picture scenarios/sandbox.yaml --format text --keys 'w +1'")
    #expect(outcome.output.contains("#1") && outcome.output.contains("#2"), "\(outcome)")
  }

  @Test func progress_inAUsersLesson_countsInAnyFolder() {
    let outcome = Self.shell(
      "c007e67",
      """
      mkdir -p ~/.local/state ~/course; cp -r state ~/.local/state/clustertop
      cp lesson.yaml ~/course/own-lesson.yaml; "$CT" lessons ~/course | grep own-lesson
      """)
    #expect(outcome.output.hasSuffix(", done\n"), "\(outcome)")
  }

  @Test(arguments: versions)
  func historiesAndSweeps_areRead(version: String) {
    // These histories read keys that existed before the run.
    let initial = version == "936e86a" ? "--initial any" : ""
    let outcome = Self.shell(
      version,
      """
      (for file in history.*; do "$CT" check "$file" \(initial) || exit; done); echo $?
      sed 's/$/\\r/' shard-1 > ~/windows; "$CT" merge ~/windows shard-2; echo $?
      """)
    let lines = outcome.output.split(separator: "\n").map(String.init)
    let codes = lines.filter { $0.count == 1 }
    // The histories of these versions are not linearizable.
    let expected = [
      ["42d6293", "64bf942", "494774f", "c1ad173"].contains(version) ? "1" : "0", "0",
    ]
    let errors = outcome.errors.split(separator: "\n").filter { !$0.contains("no write succeeded") }
    #expect(codes == expected && errors.isEmpty, "\(outcome)")
  }
}
