// swift-tools-version: 6.3
import PackageDescription

/// `CLUSTERTOP_STRICT=1` is the developers' switch, which `.ci/run` sets. It makes warnings errors, and
/// compiles the unoptimized modules file by file. A user's build must survive the new warnings of a
/// newer compiler, and is never edited.
let isStrict = Context.environment["CLUSTERTOP_STRICT"] != nil

/// `CLUSTERTOP_OPTIMIZE=1` optimizes every module. `.ci/package` sets it, since nobody who installs a
/// package waits for the compiler.
let isOptimized = Context.environment["CLUSTERTOP_OPTIMIZE"] != nil

let warnings: [SwiftSetting] = isStrict ? [.treatAllWarnings(as: .error)] : []

/// A release build compiles a whole module again after any edit. These flags limit that to the files
/// that the edit affects. They make a clean build a little slower, and the compiler remarks for each
/// module that it ignores `-num-threads`.
let fileByFile =
  isStrict ? ["-no-whole-module-optimization", "-incremental", "-enable-batch-mode"] : []

/// The program has no `@testable import`. Release builds are testable because the trials look inside
/// the simulation, and because `swift test -c release` would otherwise compile every module again.
let common: [SwiftSetting] =
  warnings + [.unsafeFlags(["-enable-testing"], .when(configuration: .release))]

/// For the modules without a hot loop, whose code runs once, or words a sentence. They compile four
/// to five times faster without optimization.
let coldPath: [SwiftSetting] =
  common + [
    .unsafeFlags(
      isOptimized ? ["-Osize"] : ["-Onone", "-assert-config", "Release"] + fileByFile,
      .when(configuration: .release))
  ]

/// For the loops over events, keys, lines and cells, which debug builds optimize too, with assertions on. The
/// tests run hours of virtual time, which takes up to 28 times as long without optimization.
let hotPath: [SwiftSetting] =
  common + [.unsafeFlags(["-O", "-assert-config", "Debug"], .when(configuration: .debug))]

/// Debug builds compile file by file, and can then specialize only another module's generics.
/// Without these flags on `Containers`, the tests take five times as long.
let generics: [SwiftSetting] =
  hotPath + [
    .unsafeFlags(["-cross-module-optimization"]),
    .unsafeFlags(
      ["-disable-batch-mode", "-whole-module-optimization", "-num-threads", "2"],
      .when(configuration: .debug)),
  ]

/// Test code takes longer to optimize than to run, and is not part of the product.
let tests: [SwiftSetting] =
  warnings + [.unsafeFlags(["-Onone"] + fileByFile, .when(configuration: .release))]

let cWarnings: [CSetting] = isStrict ? [.treatAllWarnings(as: .error)] : []

/// A module that the target doesn't import, but waits for. With two cores, the target would otherwise take
/// one while a module waits on which the rest of the build depends.
func after(_ name: String) -> Target.Dependency { .byName(name: name) }

let package = Package(
  name: "clustertop",
  products: [
    .executable(name: "clustertop", targets: ["clustertop"]),
    .executable(name: "Trials", targets: ["Trials"]),
  ],
  targets: [
    // C libraries.
    .target(
      name: "CNcurses", path: "Sources/6-Screen/CNcurses", cSettings: cWarnings,
      linkerSettings: [.linkedLibrary("ncursesw"), .linkedLibrary("tinfo")]),
    .systemLibrary(
      name: "CYAML", path: "Sources/4-Files/CYAML", providers: [.apt(["libyaml-dev"])]),
    .systemLibrary(
      name: "CDigest", path: "Sources/3-Simulation/CDigest", providers: [.apt(["libmd-dev"])]),
    .systemLibrary(
      name: "CSQLite", path: "Sources/3-Simulation/CSQLite", providers: [.apt(["libsqlite3-dev"])]),
    .systemLibrary(
      name: "CCompression", path: "Sources/1-Foundations/CCompression",
      providers: [.apt(["zlib1g-dev", "liblzma-dev", "libzstd-dev"])]),
    .systemLibrary(name: "CMalloc", path: "Sources/1-Foundations/CMalloc"),
    .systemLibrary(name: "CPrefetch", path: "Sources/3-Simulation/CPrefetch"),
    .target(name: "CEmbedded", path: "Sources/4-Files/CEmbedded", cSettings: cWarnings),

    // Foundations.
    .target(
      name: "Platform", dependencies: ["CMalloc"], path: "Sources/1-Foundations/Platform",
      swiftSettings: common),
    .target(name: "Formatting", path: "Sources/1-Foundations/Formatting", swiftSettings: hotPath),
    .target(name: "TextSearch", path: "Sources/1-Foundations/TextSearch", swiftSettings: common),
    .target(name: "Containers", path: "Sources/1-Foundations/Containers", swiftSettings: generics),

    // The simulation and the checkers, which use no wall clock and no files.
    .target(
      name: "Consistency", dependencies: ["Containers", "Formatting", "Platform"],
      path: "Sources/2-Checkers/Consistency",
      swiftSettings: hotPath),
    .target(
      name: "HistoryFiles", dependencies: ["Consistency", "Formatting", "Platform"],
      path: "Sources/2-Checkers/HistoryFiles", swiftSettings: hotPath),
    .target(
      name: "Transactions", dependencies: ["Consistency", "Formatting", "HistoryFiles"],
      path: "Sources/2-Checkers/Transactions", swiftSettings: hotPath),
    .target(
      name: "Isolation", dependencies: ["Formatting"], path: "Sources/3-Simulation/Isolation",
      swiftSettings: hotPath),
    .target(
      name: "Database",
      dependencies: ["CSQLite", "Containers", "Formatting", "Platform", after("Isolation")],
      path: "Sources/3-Simulation/Database", swiftSettings: hotPath),
    .target(
      name: "ClusterSim",
      dependencies: [
        "CCompression", "CDigest", "CPrefetch", "Consistency", "Containers", "Database",
        "Formatting", "Isolation", "Platform",
      ], path: "Sources/3-Simulation/ClusterSim",
      swiftSettings: hotPath),
    .target(
      name: "MessageDiagrams", dependencies: ["ClusterSim", "Consistency", "Formatting"],
      path: "Sources/3-Simulation/MessageDiagrams", swiftSettings: hotPath),

    // Files.
    .target(
      name: "FileFormats",
      dependencies: [
        "CCompression", "Consistency", "Containers", "Formatting", "HistoryFiles", "Platform",
      ],
      path: "Sources/4-Files/FileFormats",
      swiftSettings: hotPath),
    .target(
      name: "PastedText", dependencies: ["Formatting", after("FileFormats")],
      path: "Sources/4-Files/PastedText", swiftSettings: hotPath),
    .target(
      name: "Traces",
      dependencies: [
        "ClusterSim", "Containers", "FileFormats", "Formatting", "Platform", after("Reports"),
      ], path: "Sources/4-Files/Traces",
      swiftSettings: hotPath),
    .target(
      name: "ScenarioFiles",
      dependencies: [
        "CEmbedded", "CYAML", "ClusterSim", "Consistency", "FileFormats", "Formatting", "Platform",
        "TextSearch",
      ], path: "Sources/4-Files/ScenarioFiles", swiftSettings: coldPath),

    // What is done with a scenario.
    .target(
      name: "Predictions",
      dependencies: ["ClusterSim", "Consistency", "FileFormats", "Formatting", "Platform"],
      path: "Sources/5-Analysis/Predictions",
      swiftSettings: coldPath),
    .target(
      name: "Studies", dependencies: ["ClusterSim", "Formatting", "Platform", "ScenarioFiles"],
      path: "Sources/5-Analysis/Studies",
      swiftSettings: coldPath),
    .target(
      name: "Lessons",
      dependencies: [
        "ClusterSim", "FileFormats", "Formatting", "MessageDiagrams", "ScenarioFiles", "Studies",
      ],
      path: "Sources/5-Analysis/Lessons",
      swiftSettings: coldPath),
    .target(
      name: "Products",
      dependencies: [
        "ClusterSim", "FileFormats", "Formatting", "PastedText", "Platform", "ScenarioFiles",
        "Studies",
      ],
      path: "Sources/5-Analysis/Products",
      swiftSettings: coldPath),
    .target(
      name: "Dials",
      dependencies: ["ClusterSim", "Formatting", "Platform", "Products", "Studies"],
      path: "Sources/5-Analysis/Dials", swiftSettings: coldPath),
    .target(
      name: "Reports",
      dependencies: [
        "ClusterSim", "Consistency", "FileFormats", "Formatting", "HistoryFiles", "Platform",
        "Predictions", "ScenarioFiles", "Studies", after("Dials"),
      ], path: "Sources/5-Analysis/Reports", swiftSettings: coldPath),

    // The screen.
    .target(
      name: "CellUI", dependencies: ["Formatting", after("FileFormats")],
      path: "Sources/6-Screen/CellUI", swiftSettings: hotPath,
      // Rounding and roots in the standard library call libm, which nothing else links here.
      linkerSettings: [.linkedLibrary("m")]),
    .target(
      name: "Plots", dependencies: ["CellUI", "ClusterSim", "Platform", after("MessageDiagrams")],
      path: "Sources/6-Screen/Plots", swiftSettings: hotPath),
    .target(
      name: "Dashboard",
      dependencies: [
        "CellUI", "ClusterSim", "Consistency", "Database", "Dials", "FileFormats", "Formatting",
        "Lessons",
        "MessageDiagrams", "Platform", "Plots", "Predictions", "Products", "ScenarioFiles",
        "Studies", "TextSearch",
      ], path: "Sources/6-Screen/Dashboard",
      swiftSettings: coldPath),
    .target(
      name: "NcursesTerminal", dependencies: ["CNcurses", "CellUI", "Formatting", "Platform"],
      path: "Sources/6-Screen/NcursesTerminal",
      swiftSettings: common),

    // The commands that need no dashboard, which compile beside it.
    .target(
      name: "CommandSupport",
      dependencies: [
        "ClusterSim", "FileFormats", "Formatting", "Platform", "Products", "ScenarioFiles",
        "Studies", after("Reports"),
      ],
      path: "Sources/7-Commands/CommandSupport",
      swiftSettings: coldPath),
    .target(
      name: "BatchCommands",
      dependencies: [
        "CellUI", "ClusterSim", "CommandSupport", "Consistency", "Database", "FileFormats",
        "Formatting", "HistoryFiles", "Isolation", "Lessons", "Platform", "Products", "Reports",
        "ScenarioFiles", "Studies", "Traces", "Transactions",
      ], path: "Sources/7-Commands/BatchCommands", swiftSettings: coldPath),

    // The main loop and the other commands. They are a library so that tests can drive them.
    .target(
      name: "Sessions",
      dependencies: [
        "CellUI", "ClusterSim", "CommandSupport", "Containers", "Dashboard", "Dials", "FileFormats",
        "Formatting", "Lessons", "MessageDiagrams", "Platform", "Products", "ScenarioFiles",
        "Studies",
      ], path: "Sources/7-Commands/Sessions", swiftSettings: coldPath),
    .target(
      name: "CLI",
      dependencies: [
        "BatchCommands", "CellUI", "ClusterSim", "CommandSupport", "Dashboard", "FileFormats",
        "Formatting", "Lessons", "NcursesTerminal", "Platform", "Products",
        "Reports", "ScenarioFiles", "Sessions", "Studies", "TextSearch",
      ], path: "Sources/7-Commands/CLI",
      swiftSettings: coldPath),
    .executableTarget(
      name: "clustertop", dependencies: ["CLI", "Platform"], path: "Sources/7-Commands/clustertop",
      swiftSettings: common,
      linkerSettings: [
        // The Debian package must run without Swift, whose runtime libraries take 15 MB.
        .unsafeFlags(["-static-stdlib"], .when(configuration: .release)),
        // That flag exports all 42,000 symbols. Without them, the executable is 4 MB smaller, and
        // the runtime need not search them when it starts.
        .unsafeFlags(["-Xlinker", "--no-export-dynamic"], .when(configuration: .release)),
        // `--version` and recordings name the build by this hash.
        .unsafeFlags(["-Xlinker", "--build-id=sha1"]),
      ]),

    // What only `Trials` uses.
    .target(
      name: "Subprocesses", dependencies: ["Platform"], path: "Sources/8-Trials/Subprocesses",
      swiftSettings: coldPath),
    .target(
      name: "RandomChecks",
      dependencies: [
        "ClusterSim", "Consistency", "FileFormats", "HistoryFiles", "Products", "Reports",
        "ScenarioFiles",
      ], path: "Sources/8-Trials/RandomChecks", swiftSettings: coldPath),
    .target(
      name: "DevTools",
      dependencies: [
        "CLI", "CellUI", "ClusterSim", "Consistency", "Formatting", "Lessons", "Platform",
        "Products", "RandomChecks", "ScenarioFiles", "Sessions", "Studies", "Subprocesses",
      ], path: "Sources/8-Trials/DevTools",
      swiftSettings: coldPath),
    .executableTarget(
      name: "Trials", dependencies: ["DevTools", "Platform"], path: "Sources/8-Trials/Trials",
      swiftSettings: common),

    .target(
      name: "TestSupport", dependencies: ["Platform"], path: "Tests/TestSupport",
      swiftSettings: tests),
    .testTarget(
      name: "FormattingTests", dependencies: ["Formatting"], swiftSettings: tests),
    .testTarget(
      name: "ConsistencyTests", dependencies: ["Consistency", "HistoryFiles", "Platform"],
      swiftSettings: tests),
    .testTarget(
      name: "ClusterSimTests",
      dependencies: ["ClusterSim", "Consistency", "Database", "Platform", "TestSupport"],
      swiftSettings: tests),
    .testTarget(
      name: "MessageDiagramsTests",
      dependencies: ["ClusterSim", "Consistency", "MessageDiagrams", "TestSupport"],
      swiftSettings: tests),
    .testTarget(name: "TransactionsTests", dependencies: ["Transactions"], swiftSettings: tests),
    .testTarget(
      name: "IsolationTests", dependencies: ["Isolation", "Platform", "Transactions"],
      exclude: ["Recorded"], swiftSettings: tests),
    .testTarget(
      name: "DatabaseTests", dependencies: ["CSQLite", "Database"], swiftSettings: tests),
    .testTarget(
      name: "DevToolsTests",
      dependencies: [
        "CellUI", "ClusterSim", "Consistency", "DevTools", "Lessons", "Platform", "RandomChecks",
        "Reports", "ScenarioFiles", "Sessions", "TestSupport",
      ],
      exclude: ["Cases"], swiftSettings: tests),
    .testTarget(
      name: "FileFormatsTests", dependencies: ["FileFormats"], swiftSettings: tests),
    .testTarget(
      name: "ScenarioFilesTests",
      dependencies: [
        "ClusterSim", "FileFormats", "MessageDiagrams", "Platform", "ScenarioFiles", "TestSupport",
      ],
      exclude: ["released-statements.txt"], swiftSettings: tests),
    .testTarget(
      name: "PredictionsTests", dependencies: ["ClusterSim", "Consistency", "Predictions"],
      swiftSettings: tests),
    .testTarget(
      name: "StudiesTests", dependencies: ["ClusterSim", "Platform", "ScenarioFiles", "Studies"],
      swiftSettings: tests),
    .testTarget(
      name: "LessonsTests",
      dependencies: ["ClusterSim", "Lessons", "MessageDiagrams", "ScenarioFiles", "Studies"],
      swiftSettings: tests),
    .testTarget(
      name: "ProductsTests",
      dependencies: [
        "ClusterSim", "Consistency", "FileFormats", "Formatting", "Platform", "Products", "Reports",
        "ScenarioFiles", "Studies", "TestSupport",
      ], exclude: ["Pasted"], swiftSettings: tests),
    .testTarget(
      name: "ReportsTests",
      dependencies: [
        "ClusterSim", "Consistency", "FileFormats", "Formatting", "HistoryFiles", "Platform",
        "Predictions", "Reports", "ScenarioFiles", "TestSupport", "Traces",
      ], exclude: ["Monitor", "state-hashes.txt"], swiftSettings: tests),
    .testTarget(
      name: "CellUITests",
      dependencies: ["CNcurses", "CellUI", "Formatting", "NcursesTerminal", "Platform"],
      swiftSettings: tests),
    .testTarget(
      name: "DashboardTests",
      dependencies: [
        "CellUI", "ClusterSim", "Dashboard", "Dials", "Formatting", "Lessons", "MessageDiagrams",
        "Platform", "Plots", "Products", "ScenarioFiles", "Studies", "TestSupport", "TextSearch",
      ],
      exclude: ["Golden"], swiftSettings: tests),
    .testTarget(
      name: "SessionsTests",
      dependencies: [
        "CellUI", "ClusterSim", "CommandSupport", "Consistency", "Dashboard", "Dials",
        "FileFormats",
        "Formatting", "Lessons", "MessageDiagrams", "Platform", "Plots", "Products", "Reports",
        "ScenarioFiles", "Sessions", "Studies", "TestSupport",
      ], exclude: ["hard-screens.txt"], swiftSettings: tests),
    .testTarget(
      name: "ScreenCaseTests",
      dependencies: [
        "BatchCommands", "CLI", "CellUI", "CommandSupport", "Dashboard", "Platform", "Products",
        "ScenarioFiles", "Sessions", "TestSupport",
      ], exclude: ["Cases"], swiftSettings: tests),
    .testTarget(
      name: "CLITests",
      dependencies: [
        "CLI", "CellUI", "ClusterSim", "CommandSupport", "Dashboard", "Dials", "FileFormats",
        "Formatting",
        "Lessons", "Products", "Reports", "ScenarioFiles", "Sessions", "Studies", "TestSupport",
      ],
      swiftSettings: tests),
    .testTarget(
      name: "EndToEndTests",
      dependencies: ["CLI", "CellUI", "Platform", "ScenarioFiles", "TestSupport"],
      exclude: ["Cases", "Released", "Stored"], swiftSettings: tests),
  ]
)

// The file readers under libFuzzer. Instrumentation changes every module that they use, so this
// target exists only on request, and is built in a folder of its own (see Sources/8-Trials/Fuzz).
if Context.environment["CLUSTERTOP_FUZZ"] != nil {
  package.targets.append(
    .executableTarget(
      name: "Fuzz",
      dependencies: [
        "ClusterSim", "Consistency", "Dashboard", "HistoryFiles", "Isolation", "Reports",
        "ScenarioFiles", "Transactions",
      ], path: "Sources/8-Trials/Fuzz",
      swiftSettings: common + [.unsafeFlags(["-parse-as-library"])],
      linkerSettings: [.unsafeFlags(["-sanitize=fuzzer"])]))
}
