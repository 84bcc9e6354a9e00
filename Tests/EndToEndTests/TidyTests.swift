import Platform
import Testing

/// Project rules that no compiler checks, for every source file.
struct TidyTests {
  /// A target is recompiled only when a declared dependency changes. With an undeclared dependency,
  /// it keeps using the old layout of that module's types and crashes.
  @Test func imports_ofEveryTarget_areDeclaredInThePackage() {
    let package = Folder.text(of: "\(Program.package)/Package.swift")
    let targets = package.split(separator: "arget(").dropFirst().map(Self.quoted)
    for names in targets {
      let target = names[0]
      var allowed = Set(names.dropFirst()).union(["Testing"])
      if !["CellUI", "Containers", "Dashboard", "Isolation"].contains(target) {
        allowed.formUnion(["Synchronization"] + (target == "Platform" ? ["Glibc"] : []))
      }
      let folder = target.contains("Test") ? "Tests" : "Sources/*"
      for file in Self.files("\(folder)/\(target)") where file.path.hasSuffix(".swift") {
        for name in file.imports { #expect(allowed.contains(name), "\(file.path): \(name)") }
      }
    }
    #expect(targets.count > 15)
  }

  /// The layers are the numbered folders of `Sources`.
  @Test func layers_importNoHigherLayer() {
    var layerOfModule: [Substring: Substring] = [:]
    var imports: [(path: String, layer: Substring, module: Substring)] = []
    for file in Self.files("Sources/[0-9]-*") {
      let folders = file.path.split(separator: "/")
      layerOfModule[folders[2]] = folders[1]
      imports += file.imports.map { (file.path, folders[1], $0) }
    }
    for (path, layer, module) in imports {
      #expect(layerOfModule[module] ?? layer <= layer, "\(path) imports \(module)")
    }
    #expect(imports.count > 500)

    let map = Folder.text(of: "\(Program.package)/Sources/README.md")
    for (module, layer) in layerOfModule {
      #expect(map.contains("`\(layer)`") && map.contains("`\(module)`"), "\(layer)/\(module)")
    }
  }

  /// What-if runs belong to the jobs of the session. `Sources/README.md` lists the few runs that the screen makes itself.
  @Test func screen_makesNoFork() {
    let files = Self.files("Sources/6-Screen")
    for file in files {
      let words = file.lines.filter { !$0.drop(while: \.isWhitespace).hasPrefix("//") }
        .flatMap { $0.split { !$0.isLetter && !"\".(".contains($0) } }
      let forks = words.filter {
        $0 == "Fork" || $0 == "Measurement" || $0.contains("Fork(") && !$0.contains(/[a-z]Fork/)
          || $0.contains(".fork(")
      }
      #expect(forks.isEmpty, "\(file.path)")
    }
    #expect(files.count > 100)
  }

  /// Only the trials, which test the simulation, may look inside it.
  @Test func shippedModules_useNoTestableImport() {
    for file in Self.files("Sources") where !file.path.contains("/8-Trials/") {
      #expect(!file.lines.contains { $0.hasPrefix("@testable") }, "\(file.path)")
    }
  }

  /// Returns the name of a target, followed by the names of its dependencies.
  private static func quoted(_ target: Substring) -> [Substring] {
    let lists = target.split(separator: "dependencies: [", maxSplits: 1)
    func names(_ text: Substring) -> [Substring] {
      text.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
        .filter { $0.offset % 2 == 1 }.map(\.element)
    }
    return [names(lists[0])[0]] + (lists.count > 1 ? names(lists[1].prefix { $0 != "]" }) : [])
  }

  /// The simulation must not use wall clocks, the system's random numbers or its environment: the
  /// same inputs must give the same run.
  @Test func simulation_readsNothingFromOutside() {
    let words = [
      "clock_gettime", "gettimeofday", "getenv", ".randomElement", ".shuffled()", ".random(",
      "SystemRandomNumberGenerator", "ContinuousClock", "pthread_", " async ", "await ", "fopen",
      "Clock.wall", "Clock.cpuTime", "Environment.", "FileDescriptor", "FileSystem.",
    ]
    for layer in ["2-Checkers", "3-Simulation"] {
      for file in Self.files("Sources/\(layer)")
      where file.path.hasSuffix(".swift") {
        let code = file.lines.filter { !$0.trimmed.hasPrefix("//") }.joined(separator: "\n")
        for word in words {
          let isUsed = code.withCString { strstr($0, word) != nil }
          #expect(!isUsed, "\(file.path): \(word)")
        }
      }
    }
  }

  /// `Platform` exports the C library for its math, so the compiler can't enforce this.
  @Test func systemCalls_areMadeOnlyInPlatformAndSubprocesses() {
    let names: Set<Substring> = [
      "Glibc", "errno", "strerror", "getenv", "setenv", "isatty", "ioctl", "fcntl", "fstat",
      "lseek",
      "fopen", "opendir", "readlink", "mkdir", "mmap", "clock_gettime", "usleep",
      "sysconf", "sigaction", "pthread_create", "posix_spawn", "waitpid", "F_OK", "O_RDONLY",
      "S_IFMT", "STDIN_FILENO", "STDOUT_FILENO", "STDERR_FILENO",
    ]
    for file in Self.files("Sources")
    where file.path.hasSuffix(".swift")
      && !["Sources/1-Foundations/Platform", "Sources/8-Trials/Subprocesses"].contains(file.folder)
    {
      let words = file.lines.flatMap { line in
        line.utf8.split { $0 < UInt8(ascii: "A") }.map(Substring.init)
      }
      #expect(names.intersection(words) == [], "\(file.path)")
    }
  }

  @Test func files_areNamedForTheirJob() {
    for file in Self.files("Sources") where file.path.hasSuffix(".swift") {
      for word in ["Manager", "Helper", "Utils", "Utilities"] {
        #expect(!file.path.contains(word), "\(file.path)")
      }
    }
  }

  /// A simulation folder may depend only on the folders listed above it in `Sources/README.md`.
  @Test func simulationFolders_dependOnlyOnEarlierOnes() {
    #expect(
      Self.typesFromLaterFolders(in: Self.simulation, listedUnder: "Inside the simulation") == [:])
  }

  /// The same holds for the screen, but for a list of exceptions. One that is no longer needed must go.
  @Test func dashboardFolders_dependOnlyOnEarlierOnes_butForTheListedTypes() {
    let lines = Folder.text(of: "\(Program.cases)/dashboard-exceptions.txt").split(separator: "\n")
    let entries = lines.filter { !$0.hasPrefix("#") }.map { $0.split { " :".contains($0) } }
    let listed = Dictionary(uniqueKeysWithValues: entries.map { ($0[0], Set($0.dropFirst())) })
    let found = Self.typesFromLaterFolders(
      in: "Sources/6-Screen/Dashboard", listedUnder: "Inside the screen")
    for folder in Set(listed.keys).union(found.keys) {
      #expect(
        found[folder, default: []].symmetricDifference(listed[folder] ?? []) == [], "\(folder)")
    }
  }

  /// The simulation's subfolders must have no dependency cycles.
  @Test func simulationFolders_haveNoCycles() {
    var uses = Self.usedTypes(in: Self.simulation).mapValues { Set($0.values) }
    // A folder that depends on none of the remaining folders is not part of a cycle.
    while let free = uses.first(where: { $0.value.isDisjoint(with: uses.keys) }) {
      uses[free.key] = nil
    }
    #expect(uses.isEmpty, "in or depending on a cycle: \(uses)")
  }

  private static let simulation = "Sources/3-Simulation/ClusterSim"

  /// For each top-level folder of a module, the types that it uses from folders below it in the table of a
  /// section of `Sources/README.md`.
  private static func typesFromLaterFolders(in module: String, listedUnder heading: String)
    -> [Substring: Set<Substring>]
  {
    func top(_ folder: String) -> Substring {
      folder.split(separator: "/").dropFirst(3).first ?? ""
    }
    let section = Folder.text(of: "\(Program.package)/Sources/README.md").split(separator: "\n")
      .drop { $0 != "## " + heading }.dropFirst().prefix { !$0.hasPrefix("## ") }
    let order = section.filter { $0.hasPrefix("| `") }.flatMap {
      $0.split(separator: "|")[0].split { !$0.isLetter }
    }
    let used = usedTypes(in: module)
    #expect(Set(order) == Set(used.keys.map(top)), "the map lists \(order)")
    var later: [Substring: Set<Substring>] = [:]
    for (folder, types) in used {
      for (type, other) in types
      where order.firstIndex(of: top(other)) ?? 0 > order.firstIndex(of: top(folder)) ?? 0 {
        later[top(folder), default: []].insert(type)
      }
    }
    return later
  }

  /// For each folder of a module, the types that it uses from others, each with the folder that declares it.
  /// Catalogs are excluded because they list what other folders declare.
  private static func usedTypes(in module: String) -> [String: [Substring: String]] {
    let files = Self.files(module).filter { !$0.path.hasSuffix("Catalog.swift") }
    var declaringFolder: [Substring: String] = [:]
    for file in files {
      for name in file.types(nested: false) { declaringFolder[name] = file.folder }
    }
    #expect(declaringFolder.count > 200)
    var uses: [String: [Substring: String]] = [:]
    for file in files {
      let own = Set(file.types(nested: true))
      var types = uses[file.folder] ?? [:]
      for word in file.typesUsed where !own.contains(word) {
        if let other = declaringFolder[word], other != file.folder { types[word] = other }
      }
      uses[file.folder] = types
    }
    return uses
  }

  /// New state belongs in a component, not in `Simulation` itself.
  @Test func simulation_isExtendedInItsOwnFolderOnly_andHoldsFewParts() {
    for file in Self.files("Sources/3-Simulation/ClusterSim")
    where !file.folder.contains("/Simulation") {
      #expect(!file.lines.contains { $0.hasPrefix("extension Simulation") }, "\(file.path)")
    }
    let text = Folder.text(
      of: "\(Program.package)/Sources/3-Simulation/ClusterSim/Simulation/Simulation.swift")
    let stored = text.split(separator: "\n").filter {
      $0.hasPrefix("    var ") && !$0.contains("{")
    }
    #expect((5..<25).contains(stored.count), "\(stored)")
  }

  /// Every scenario file in the library must be listed by `scenarios` or `lessons`.
  @Test func library_isFullyListed() {
    let scenarios = Program.run("scenarios").output
    let lessons = Program.run("lessons").output
    for file in Self.files("Sources/Library")
    where !file.path.contains("/Review/") && !file.path.contains("/Products/") {
      let name = file.path.split(separator: "/").last!.dropLast(".yaml".count)
      #expect(scenarios.contains(name) || lessons.contains(name), "\(file.path) is listed nowhere")
    }
  }

  /// The top level contains only these files and folders.
  @Test func topLevel_hasOnlyAllowedEntries() {
    let names = Program.shell("ls '\(Program.package)'").output.split(separator: "\n")
    for name in names {
      #expect(
        ["Package.swift", "Sources", "Tests", "Themes", "README.md", "LICENSE"].contains(name))
    }
  }

  private struct Source {
    let path: String
    let lines: [Substring]

    var folder: String { path.split(separator: "/").dropLast().joined(separator: "/") }

    var imports: [Substring] {
      lines.compactMap { line in
        let words = line.split(separator: " ").drop { $0.hasPrefix("@") }
        return words.first == "import" ? words.last : nil
      }
    }

    /// Types that the file declares.
    func types(nested: Bool) -> [Substring] {
      lines.compactMap { line in
        guard line.hasPrefix(" ") == nested else { return nil }
        let words = line.split(separator: " ")
        let kind = words.firstIndex { ["struct", "enum", "class", "protocol"].contains($0) }
        guard let kind, kind < 3, kind + 1 < words.count, !line.trimmed.hasPrefix("//") else {
          return nil
        }
        return words[kind + 1].prefix { $0.isLetter || $0.isNumber }
      }
    }

    /// The words that may name a type, which are capitalized and don't follow a dot.
    var typesUsed: Set<Substring> {
      var found: Set<Substring> = []
      for line in lines where !line.trimmed.hasPrefix("//") {
        // A word in a string literal is text, unless the line interpolates values.
        let parts = line.split(separator: "\"", omittingEmptySubsequences: false)
        let code = stride(from: 0, to: parts.count, by: 2).map { parts[$0] }.joined(separator: " ")
        var rest = line.contains("\\(") ? line[...] : code[...]
        var before: Character = " "
        while let first = rest.first {
          guard first.isLetter || first == "_" else {
            if first == "/", rest.hasPrefix("//") { break }
            before = first
            rest = rest.dropFirst()
            continue
          }
          let word = rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
          if first.isUppercase, before != "." { found.insert(word) }
          before = "a"
          rest = rest.dropFirst(word.count)
        }
      }
      return found
    }
  }

  private static func files(_ folder: String) -> [Source] {
    let list = Program.shell("cd '\(Program.package)' && find \(folder) -type f | sort").output
    let files = list.split(separator: "\n").map { path in
      Source(
        path: String(path),
        lines: Folder.text(of: "\(Program.package)/\(path)").split(
          separator: "\n", omittingEmptySubsequences: false))
    }
    precondition(!files.isEmpty, "no file in \(folder)")
    return files
  }
}

extension Substring {
  fileprivate var trimmed: Substring { drop { $0 == " " } }
}
