import Platform
import Testing

/// Tests the commands that run without a screen.
struct HeadlessTests {
  @Test func run_sameSeed_isByteIdenticalAndOtherSeedsDiffer() {
    let runs = ["7", "7", "8"].map { Program.run("run partition --seed \($0) --format json") }
    for run in runs {
      #expect(run.code == 0 && run.errors.isEmpty, "\(run.errors)")
      #expect(run.output.hasPrefix(#"{"scenario": "partition", "seed": "#))
      #expect(run.output.filter { $0 == "\n" }.count == 1)
    }
    #expect(runs[0].output == runs[1].output)
    #expect(Self.hash(runs[0].output) != Self.hash(runs[2].output))
  }

  /// A web server and a load balancer die and restart. Two processes produce identical output, and
  /// the report includes the tier's metrics.
  @Test func run_webTierTwice_isByteIdentical() {
    let arguments =
      "run web-tier --for 40s --set path.balancer.policy=two-choices --format json"
    let runs = (0..<2).map { _ in Program.run(arguments) }
    #expect(runs[0].code == 0, "objectives of the end are not judged at 40 s")
    #expect(runs[0].output == runs[1].output)
    #expect(runs[0].output.contains(#""path": {"policy": "two-choices", "#))
    #expect(runs[0].output.contains(#""left_out": 1"#))
    let plain = Program.run("run partition --for 1s --format json")
    #expect(plain.output.contains(#""path": null"#))
  }

  private static func hash(_ json: String) -> Substring {
    json.split(separator: ", ").first { $0.contains("state_hash") } ?? ""
  }

  @Test func run_objectiveMissed_exits1() {
    func outcome(_ objective: String, _ options: String = "") -> Program.Outcome {
      Program.shell(
        """
        cat > o.yaml <<'END'
        for: 5s
        objectives: ["\(objective)"]
        END
        "$CT" run o.yaml \(options)
        """)
    }
    let met = outcome("availability >= 50%")
    #expect(met.code == 0, "\(met.errors)")
    #expect(met.output.contains("objective met"))
    let missed = outcome("availability < 1%")
    #expect(missed.code == 1, "\(missed.errors)")
    #expect(missed.output.contains("objective MISSED") && missed.errors.isEmpty)
    // When metrics replace the report, only this message explains the exit code.
    let metrics = outcome("availability < 1%", "--metrics -")
    #expect(metrics.code == 1 && metrics.output.hasSuffix("# EOF\n"))
    #expect(metrics.errors == "clustertop: objective missed: availability < 1%\n")
  }

  /// Time must not overflow even when the widest distributions add up on slow hosts.
  @Test func run_extremeDistributions_completes() {
    for jitter in ["pareto 1us 0.5", "lognormal 60s 5"] {
      let outcome = Program.shell(
        """
        cat > wild.yaml <<'END'
        for: 20s
        host: {read_service: pareto 60s 0.5, write_service: lognormal 60s 5, sync_service: pareto 60s 0.5}
        network: {local_jitter: \(jitter), between_jitter: mix 1% pareto 60s 0.5 else \(jitter), loss: 20%}
        cache: {service: pareto 60s 0.5}
        path: {web: {servers: 3, service: pareto 60s 0.5}}
        storage: {fsync: true}
        actions: [{at: 1s, slow: n1 x1000}, {at: 1s, slow: n2 x1000}, {at: 2s, delay: n3 3600s}]
        END
        for engine in leaderless primary-replica multi-primary raft; do
          "$CT" run wild.yaml --set storage.engine=$engine || exit 9
        done
        """)
      #expect(outcome.code == 0, "\(jitter): \(outcome.errors)")
    }
  }

  /// If a run ends before its scenario does, the objectives are not checked and later actions are
  /// skipped. The report mentions both, and neither is a failure.
  @Test func run_shorterThanTheScenario_reportsUncheckedObjectives() {
    let text = Program.run("run retry-storm --for 10s")
    #expect(text.code == 0, "\(text.errors)")
    #expect(!text.output.contains("MISSED") && !text.output.contains("objective met"))
    #expect(text.output.contains("objective NOT JUDGED: load_factor > 2 ("))
    #expect(text.output.contains(" so far): needs a run of 60s, but this run ended at 10s\n"))
    #expect(
      text.output.contains(
        "action planned for 30s did not run: set client.retry_budget 0.1: the run ended at 10s"))
    let json = Program.run("run retry-storm --for 10s --format json")
    #expect(json.code == 0)
    #expect(
      json.output.contains(
        #""met": null, "not_judged": "needs a run of 60s, but this run ended at 10s"}"#))
    #expect(json.output.contains(#""reason": "not reached: the run ended at 10s"}"#))
    let sweep = Program.run("sweep retry-storm --for 10s --seeds 1-2")
    #expect(sweep.code == 0 && sweep.output.contains(#""holds": null, "#))
    #expect(sweep.output.contains(#""runs": 2, "judged": 0, "held": 0, "#))
    // An objective that was already met stays met.
    let met = Program.shell(
      """
      cat > o.yaml <<'END'
      for: 9s
      objectives: [nodes.up = 8 for 1s, nodes.up = 7 for 1s, nodes.up = 8]
      END
      "$CT" run o.yaml --for 5s | grep objective
      """)
    #expect(
      met.output.split(separator: "\n").map { $0.prefix { $0 != ":" } } == [
        "objective met", "objective NOT JUDGED", "objective NOT JUDGED",
      ])
  }

  @Test func history_toFileOrStandardOutput_isIdentical() {
    let file = Program.shell(
      "\"$CT\" run default --for 2s --seed 3 --history h.jsonl > /dev/null && cat h.jsonl && ls")
    let direct = Program.run("run default --for 2s --seed 3 --history -")
    #expect(file.code == 0 && direct.code == 0)
    #expect(direct.output.split(separator: "\n").count > 1000)
    #expect(file.output.hasPrefix(direct.output))
    // Only the history and the test shell's own files remain.
    #expect(file.output.dropFirst(direct.output.count) == "err\nh.jsonl\nout\nscript\n")
    let first = direct.output.split(separator: "\n")[0]
    #expect(first.hasPrefix(#"{"process": 0, "type": "invoke", "f": "#))
  }

  @Test func run_interrupted_exitsBySignalAndLeavesNothing() {
    for (signal, code) in [("INT", 130), ("TERM", 143)] {
      let outcome = Program.shell(
        """
        set -m; "$CT" run default --for 20000s --history h.jsonl & id=$!
        begun() { ls h.jsonl.*.part >/dev/null 2>&1 || ls -l /proc/$id/fd 2>/dev/null | grep -q "(deleted)"; }
        until begun; do sleep 0.02; done
        kill -\(signal) $id; wait $id; code=$?; ls; exit $code
        """)
      #expect(outcome.code == code, "\(signal): \(outcome.errors)")
      #expect(outcome.output == "err\nout\nscript\n", "\(signal)")
    }
  }

  @Test func scenario_fromStandardInput_isRead() {
    let outcome = Program.shell(
      "printf 'name: piped\\nfor: 1s\\n' | \"$CT\" run - --format json")
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.hasPrefix(#"{"scenario": "piped", "#))
  }

  @Test func bench_holdTwice_doesTheSameWork() {
    let lines = (0..<2).map { _ in
      Program.run("bench hold --size 100 --operations 20000 --seed 5").output
    }
    #expect(lines[0].hasPrefix(#"{"bench": "hold", "size": 100, "operations": 20000, "#))
    #expect(lines[0].contains(#""operations_per_second": "#))
    #expect(lines[0].contains(#""peak_rss_kb": "#))
    #expect(!Self.hash(lines[0]).isEmpty && Self.hash(lines[0]) == Self.hash(lines[1]))
  }

  @Test func bench_everyName_runsSmall() {
    let small = [
      "gossip --size 10", "quorum --operations 2000", "default --operations 2000",
      "fork --operations 1", "frame --operations 2",
    ]
    for arguments in small {
      let outcome = Program.run("bench \(arguments)")
      #expect(outcome.code == 0, "\(arguments): \(outcome.errors)")
      #expect(outcome.output.hasPrefix(#"{"bench": ""#), "\(arguments): \(outcome.output)")
    }
  }

  @Test func completion_fileNameWithSpaces_staysOneWord() {
    let outcome = Program.shell(
      """
      touch 'file with space.yaml'; "$CT" completions bash > c; source ./c
      COMP_WORDS=(clustertop run fi) COMP_CWORD=2
      _clustertop clustertop fi run; printf '<%s>' "${COMPREPLY[@]}"
      """)
    #expect(outcome.output == "<file with space.yaml>", "\(outcome)")
  }

  @Test func lessons_listed_haveTheirProgress() {
    let text = Program.run("lessons")
    #expect(
      text.output.contains("  two-coasts  ") && text.output.contains("CP and AP: who is served?, "))
    let done = Program.shell(
      "mkdir -p .local/state/clustertop; echo 'nobody-noticed 2' > .local/state/clustertop/progress; "
        + "\"$CT\" lessons --format json")
    #expect(done.output.contains(#""steps": 4, "steps_done": 2"#))
    #expect(done.output.contains(#""paths": ["cap", "interview", "ddia"]"#))
  }

  @Test func progress_inAMergedLesson_countsForItsSuccessor() {
    let output = Program.shell(
      "mkdir -p .local/state/clustertop; "
        + "printf 'one-door 2\\neverybody-signs 1\\nbank-cart-feed 2\\n' "
        + "> .local/state/clustertop/progress; \"$CT\" lessons"
    ).output.split(separator: "\n")
    for id in ["one-big-server", "pacelc"] {
      #expect(output.contains { $0.contains(id) && $0.hasSuffix(", done") }, "\(id)")
    }
    #expect(output.contains { $0.contains("nobody-noticed") && $0.hasSuffix("1 of 4 steps done") })
  }

  @Test func explain_unknownPhrase_saysSo_andListsWhatIsRelated() {
    let output = Program.shell(#""$CT" explain cuckoo bloom filter; echo exit $?"#).output
    #expect(output.hasPrefix("No entry for 'cuckoo bloom filter'."))
    #expect(output.contains("Related terms:\n  Bloom filter") && output.contains("exit 0"))
  }

  @Test func finishedLesson_withASpaceInItsName_staysFinishedWhenItGainsAStep() {
    let outcome = Program.shell(
      """
      "$CT" lessons --new mine > /dev/null; mkdir -p .config/clustertop
      file=".config/clustertop/my lesson.yaml"; mv mine.yaml "$file"
      printf 'answer 100\\nkill n1\\nrun 6s\\n' | "$CT" lesson "my lesson.yaml" --plain > /dev/null
      echo '    - {say: More., goal: {two: nodes.up = 1}, hint: K, conclude: Done., act: [{kill: n2}]}' >> "$file"
      "$CT" lessons | grep 'my lesson'; cut -f 1,3,5 .local/state/clustertop/predictions
      """)
    #expect(outcome.output.hasSuffix(" min, done\nmy lesson.yaml\ttrue\t100%\n"), "\(outcome)")
  }

  /// `prove-cap` had two steps, and has three.
  @Test func builtInLesson_thatHasGrown_staysFinished_unlessItWasPlayedSince() {
    let outcome = Program.shell(
      """
      mkdir -p .local/state/clustertop; echo 'prove-cap 2' > .local/state/clustertop/progress
      "$CT" lessons | grep -c ' prove-cap .* min, done$'
      echo 'prove-cap 1' > .local/state/clustertop/plays
      "$CT" lessons | grep -c ' prove-cap .*2 of 3'
      """)
    #expect(outcome.output == "1\n1\n", "\(outcome)")
  }

  /// Early releases stored only a count. These lessons had one step, but `the-old-address` had two. A
  /// count may also exceed the steps that a lesson has now.
  @Test func rewrittenLessons_stayFinished() {
    let outcome = Program.shell(
      """
      mkdir -p .local/state/clustertop
      printf '%s\\n' 'by-author 1' 'three-cities 1' 'yesterdays-price 1' 'the-old-address 2' 'rumours 3' \\
        > .local/state/clustertop/progress
      "$CT" lessons | grep -cE ' (by-author|three-cities|yesterdays-price|the-old-address|rumours) .* min, done$'
      """)
    #expect(outcome.output == "5\n", "\(outcome)")
  }

  @Test func themes_toAFile_haveNoColor() {
    let outcome = Program.run("themes")
    #expect(outcome.code == 0)
    #expect(!outcome.output.contains("\u{1b}"))
    for name in ["dark", "light", "mono", "colour-blind-safe"] {
      #expect(
        outcome.output.split(separator: "\n").contains { $0.hasPrefix(name + " ") }, "\(name)")
    }
    #expect(Program.run("themes --color rgb").output.contains("\u{1b}[38;2;"))
  }

  @Test func themes_ownFolder_comesFirst() {
    let outcome = Program.shell(
      """
      mkdir -p .config/clustertop/themes
      cp \(Program.package)/Themes/nord.yaml .config/clustertop/themes/mine.yaml; "$CT" themes
      """)
    #expect(outcome.output.hasPrefix("mine "), "\(outcome.errors)")
  }

  @Test func version_asked_namesTheBuild() {
    let first = Program.run("--version")
    #expect(first.output.hasPrefix("clustertop 0.14.0+"))
    #expect(first.output == Program.run("--version").output)
  }

  @Test func help_ofEveryCommand_isGiven() {
    let all = Program.run("--help")
    #expect(all.code == 0 && all.errors.isEmpty)
    for name in ["lesson", "lessons", "verify-lessons", "run", "themes", "bench"] {
      #expect(all.output.split { " ,\n".contains($0) }.contains(name[...]), "\(name)")
      let help = Program.run("\(name) -h")
      #expect(help.code == 0)
      #expect(help.output.hasPrefix("Usage: clustertop \(name)"))
    }
  }
}
