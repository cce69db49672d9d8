// swift-tools-version: 6.2
import PackageDescription

import func Glibc.access

// MARK: - Layers

/// Who may import whom. A module imports only what it lists here, and only from the layers before its own.
let layers: [[Module]] = [
  [
    hot("Kernel/Primitives"),
    warm("Kernel/Text"),
    cold("Design/Diagnostics"),
    warm("Design/CodePlaces"),
    hot("Formats/Spans"),
    system("Formats/CLibYAML"),
    system("CMalloc"),
  ],
  [
    warm("Design/ProgressGraph", "Primitives"),
    hot("Kernel/MachineContract", "Primitives"),
    hot("Logs/Quorums", "Primitives"),
    hot("Terminal/Screen", "Text"),
    warm("Formats/Documents", "CLibYAML"),
    clang("Terminal/CNcurses"),
    clang("CMain"),
    clang("Formats/CTexts", data: "Files"),
  ],
  [
    hot("Kernel/ClusterModel", "MachineContract Primitives"),
    hot("Logs/LogContract", "MachineContract Primitives"),
    cold("Design/GraphFile", "Diagnostics Documents Primitives ProgressGraph Text"),
    cold("Design/CouplingAnalysis", "Primitives ProgressGraph Text"),
    warm("Terminal/Curses", "CNcurses Screen"),
    warm("Terminal/GraphDrawing", "Primitives ProgressGraph Screen"),
  ],
  [
    hot("Logs/IdealLog", "LogContract MachineContract Primitives")
  ],
  [
    hot("Kernel/Simulation", "ClusterModel MachineContract Primitives ProgressGraph"),
    hot("Kernel/Exploration", "ClusterModel MachineContract Primitives"),
    hot("Logs/RaftLog", "LogContract MachineContract Primitives Quorums"),
    cold("Logs/MultiPaxosLog", "LogContract MachineContract Primitives Quorums"),
    hot("Logs/KafkaLog", "LogContract MachineContract Primitives Quorums"),
    cold("Logs/BookKeeperLog", "LogContract MachineContract Primitives Quorums"),
    hot("Logs/VirtualLog", "LogContract MachineContract Primitives Quorums"),
    cold("Logs/SequencedLog", "LogContract MachineContract Primitives Quorums"),
    cold("Logs/ObjectLog", "LogContract MachineContract Primitives"),
    hot("Engine/GraphNodes", "IdealLog LogContract MachineContract Primitives ProgressGraph"),
    warm("Engine/Properties", "MachineContract Primitives ProgressGraph"),
    cold("Design/Infrastructure", "Documents GraphFile Primitives ProgressGraph Text"),
    cold("Design/DesignRules", "CouplingAnalysis Documents GraphFile Primitives ProgressGraph Text"),
  ],
  [
    hot(
      "Logs/LogViews",
      """
      BookKeeperLog ClusterModel KafkaLog LogContract MachineContract MultiPaxosLog ObjectLog Primitives Quorums
      SequencedLog VirtualLog
      """)
  ],
  [
    cold(
      "Logs/LogPictures",
      "\(protocols) ClusterModel IdealLog LogContract LogViews MachineContract Primitives Quorums Text"),
    cold("Logs/LogStories", "\(protocols) LogContract MachineContract Primitives ProgressGraph Quorums Text"),
    cold("Engine/Results", "Diagnostics GraphNodes MachineContract Primitives ProgressGraph Properties Text"),
    cold("Design/DesignDiff", "CouplingAnalysis DesignRules GraphFile Primitives ProgressGraph"),
  ],
  [
    hot(
      "Logs/LogDescriptors",
      "\(protocols) ClusterModel LogContract LogPictures LogViews Primitives ProgressGraph Quorums"),
    warm("Engine/Explaining", "MachineContract Primitives ProgressGraph Properties Results"),
  ],
  [
    warm(
      "Logs/LogBench",
      """
      \(protocols) ClusterModel Exploration LogContract LogDescriptors LogPictures LogViews MachineContract Primitives
      Quorums
      """)
  ],
  [
    hot(
      "Engine/LabWorld",
      """
      ClusterModel GraphNodes IdealLog LogContract LogDescriptors LogPictures LogViews MachineContract
      Primitives ProgressGraph
      """)
  ],
  [
    hot(
      "Engine/LabEngine",
      """
      ClusterModel DesignRules Documents GraphFile GraphNodes Infrastructure LabWorld LogContract LogDescriptors
      MachineContract Primitives ProgressGraph Properties Results Simulation
      """)
  ],
  [
    warm(
      "Engine/Tracing",
      """
      ClusterModel CouplingAnalysis GraphFile GraphNodes Infrastructure LabEngine LabWorld LogDescriptors LogPictures
      MachineContract Primitives ProgressGraph Properties Results Simulation
      """),
    hot("Engine/Observing", "GraphFile LabEngine Primitives ProgressGraph Properties Results Spans"),
    warm(
      "Engine/Searching",
      """
      ClusterModel Exploration GraphNodes LabEngine LabWorld MachineContract Primitives ProgressGraph Properties Results
      Simulation
      """),
  ],
  [
    cold(
      "Engine/CouplingRuns",
      """
      CouplingAnalysis GraphNodes LabEngine MachineContract Primitives ProgressGraph Properties Results Searching
      Simulation Text
      """)
  ],
  [
    cold(
      "Engine/Checking",
      """
      ClusterModel CodePlaces CouplingAnalysis CouplingRuns DesignDiff DesignRules Documents Explaining Exploration GraphFile
      GraphNodes Infrastructure LabEngine LabWorld MachineContract Primitives ProgressGraph Properties Results Searching
      Simulation Text Tracing
      """)
  ],
  [
    cold(
      "Engine/Remedies",
      """
      Checking CouplingAnalysis CouplingRuns DesignRules Documents Explaining GraphFile GraphNodes Infrastructure
      LabEngine MachineContract Primitives ProgressGraph Properties Results Searching Simulation Text Tracing
      """)
  ],
  [
    cold(
      "Engine/SpanChecking",
      """
      Checking CouplingAnalysis DesignRules Documents GraphFile GraphNodes LabEngine MachineContract Observing
      Primitives ProgressGraph Properties Remedies Results Searching Spans Text Tracing
      """),
    cold(
      "Engine/Stepping",
      """
      Checking ClusterModel Documents Explaining GraphFile GraphNodes Infrastructure LabEngine LabWorld LogBench
      LogContract LogDescriptors LogPictures LogStories MachineContract Primitives ProgressGraph Properties Remedies
      Results Simulation Text Tracing
      """),
    cold(
      "Formats/Reporting",
      """
      CTexts Checking CouplingAnalysis CouplingRuns DesignDiff DesignRules Documents Explaining GraphFile GraphNodes
      LabEngine LogBench LogPictures MachineContract Primitives ProgressGraph Properties Remedies Results Text Tracing
      """),
  ],
  [
    cold(
      "Formats/SessionText",
      """
      CouplingAnalysis CouplingRuns Documents Explaining GraphDrawing LabEngine LogPictures LogStories Primitives
      ProgressGraph Reporting Results Stepping Text Tracing
      """),
    cold(
      "Formats/LanguageServer",
      "Checking Documents GraphFile LabEngine Primitives ProgressGraph Remedies Reporting Results Text Tracing"),
  ],
  [
    cold(
      "Formats/Interchange",
      """
      CTexts Documents GraphDrawing GraphFile GraphNodes LabEngine Primitives ProgressGraph Reporting Results Screen
      SessionText Spans Stepping Text Tracing
      """),
    cold(
      "Terminal/Lessons",
      """
      Checking CouplingAnalysis CouplingRuns DesignRules Documents GraphFile GraphNodes LabEngine LogBench LogPictures
      LogStories MachineContract Primitives ProgressGraph Remedies Reporting Results Searching SessionText Stepping Text
      Tracing
      """),
    warm(
      "Terminal/LabGraph",
      """
      CouplingAnalysis CouplingRuns GraphDrawing GraphNodes LabEngine LogPictures Primitives ProgressGraph Reporting
      Results Screen SessionText Stepping Text Tracing
      """),
  ],
  [
    cold(
      "Terminal/LabUI",
      """
      Checking CouplingAnalysis CouplingRuns Explaining GraphDrawing GraphNodes LabEngine LabGraph Lessons LogBench
      LogPictures LogStories MachineContract Primitives ProgressGraph Remedies Reporting Results Screen SessionText
      Stepping Text Tracing
      """)
  ],
  [
    cold(
      "headway",
      """
      ArgumentParser CMalloc CTexts Checking CouplingRuns Curses DesignDiff DesignRules Documents Infrastructure
      Interchange LabEngine LabUI LanguageServer Lessons LogBench LogStories Observing Primitives ProgressGraph Remedies
      Reporting Results Screen Searching SessionText SpanChecking Spans Stepping SystemPackage Text Tracing
      """)
  ],
  [
    executable("Main", "CMain headway")
  ],
]

/// A test may also import whatever the modules that it lists import.
let tests: [Module] = [
  cold("LabTesting", "ClusterModel Screen"),
  cold("Logs/LogTesting", "LabTesting LogBench"),
  cold("Engine/EngineTesting", "LabTesting Reporting Stepping"),
  test("LabTestingTests", "LabTesting"),
  test("Kernel/PrimitivesTests", "Primitives"),
  test("Kernel/ClusterModelTests", "LabTesting"),
  test("Kernel/SimulationTests", "LabTesting Reporting"),
  test("Kernel/ExplorationTests", "LabTesting Checking LogBench"),
  test("Logs/QuorumsTests", "Quorums"),
  test("Logs/RaftLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/MultiPaxosLogTests", "LogTesting Simulation", data: "Transcripts"),
  test("Logs/KafkaLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/BookKeeperLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/VirtualLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/SequencedLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/ObjectLogTests", "LogTesting", data: "Transcripts"),
  test("Logs/LogDescriptorsTests", "LogBench"),
  test("Logs/LogBenchTests", "LabTesting LogBench"),
  test("Design/CodePlacesTests", "CodePlaces"),
  test("Design/ProgressGraphTests", "GraphFile"),
  test("Design/GraphFileTests", "LabTesting GraphFile", data: "Fixtures"),
  test("Design/InfrastructureTests", "LabTesting Checking"),
  test("Design/CouplingAnalysisTests", "LabTesting CouplingAnalysis GraphFile"),
  test("Design/DesignRulesTests", "LabTesting DesignRules GraphFile"),
  test("Design/DesignDiffTests", "LabTesting DesignDiff GraphFile"),
  test("Engine/GraphNodesTests", "GraphFile LabWorld Simulation"),
  test("Engine/PropertiesTests", "GraphFile Properties"),
  test("Engine/LabEngineTests", "EngineTesting SessionText"),
  test("Engine/TracingTests", "EngineTesting"),
  test("Engine/SearchingTests", "EngineTesting"),
  test("Engine/CheckingTests", "EngineTesting SessionText SpanChecking"),
  test("Engine/SteppingTests", "EngineTesting SessionText"),
  test("Engine/OutcomeTests", "EngineTesting LabTesting"),
  test("Engine/SemanticsTests", "LabTesting Reporting"),
  test("Engine/CouplingRunsTests", "Checking GraphDrawing LabTesting"),
  test("Engine/RemediesTests", "LabTesting Remedies"),
  test("Engine/ObservingTests", "LabTesting Interchange SpanChecking"),
  test("Formats/DocumentsTests", "Documents"),
  test("Formats/SpansTests", "LabTesting Spans"),
  test("Formats/ReportingTests", "LabTesting SessionText", data: "Fixtures"),
  test("Formats/InterchangeTests", "LabTesting Interchange", data: "Fixtures"),
  test("Formats/LanguageServerTests", "LabTesting LanguageServer"),
  test("Terminal/ScreenTests", "LabTesting"),
  test("Terminal/GraphDrawingTests", "LabTesting GraphDrawing GraphFile", data: "Goldens"),
  test("Terminal/LessonsTests", "LabTesting Lessons"),
  test("Terminal/LabUITests", "LabTesting LabUI SpanChecking", data: "Goldens"),
  test("CommandTests", "Checking CouplingRuns LabEngine LabTesting Primitives Remedies Reporting Results headway"),
]

var protocols: String { "BookKeeperLog KafkaLog MultiPaxosLog ObjectLog RaftLog SequencedLog VirtualLog" }

let package = Package(
  name: "headway",
  products: [
    .executable(name: "headway", targets: ["Main"]),
    // For `Benchmarks`, a package of its own, so that only those who run it build it.
    .library(
      name: "HeadwayKernel",
      targets: ["DesignRules", "Exploration", "GraphDrawing", "GraphFile", "LabWorld", "Simulation"]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
    .package(url: "https://github.com/apple/swift-system", exact: "1.8.1"),
  ],
  targets: targets(),
  swiftLanguageModes: [.v6]
)

// MARK: - Modules

struct Module {
  enum Kind { case hot, warm, cold, executable, test, clang, system }

  let kind: Kind
  /// Below `Sources` or `Tests`. Its last component is the name.
  let folder: String
  /// Separated by white space.
  var imports = ""
  /// A folder that is not compiled: tests read and rewrite it in the source tree, or C embeds it.
  var data: String?

  var name: String { String(folder.split(separator: "/").last ?? "") }
}

/// Runs, searches and `observe` spend their time here, so every release build optimizes it.
func hot(_ folder: String, _ imports: String = "") -> Module { Module(kind: .hot, folder: folder, imports: imports) }

/// Needed for each run, draft or frame, but a small part of its time. Optimizing for size compiles a fifth faster.
func warm(_ folder: String, _ imports: String = "") -> Module { Module(kind: .warm, folder: folder, imports: imports) }

/// Reads, analyzes, prints, or directs runs that hot modules execute. Only the full build optimizes it.
func cold(_ folder: String, _ imports: String = "") -> Module { Module(kind: .cold, folder: folder, imports: imports) }

func executable(_ folder: String, _ imports: String) -> Module {
  Module(kind: .executable, folder: folder, imports: imports)
}

func test(_ folder: String, _ imports: String = "", data: String? = nil) -> Module {
  Module(kind: .test, folder: folder, imports: imports, data: data)
}

func clang(_ folder: String, data: String? = nil) -> Module { Module(kind: .clang, folder: folder, data: data) }

func system(_ folder: String) -> Module { Module(kind: .system, folder: folder) }

// MARK: - Targets

/// Each target depends on all that it imports, directly or not.
///
/// SwiftPM recompiles a target only when the module file of a direct dependency changes. A struct of that dependency
/// can grow while the file stays the same, because one of its fields has a type from further down. With direct
/// dependencies alone, the target would keep the old layout and the program would crash.
func targets() -> [Target] {
  var below: [String: Set<String>] = [:]
  func target(_ module: Module, in root: String) -> Target {
    let imports = module.imports.split(whereSeparator: \.isWhitespace).map(String.init)
    let all = imports.reduce(Set(imports)) { $0.union(below[$1] ?? []) }
    below[module.name] = all
    return module.target(in: root, below: all)
  }
  return layers.joined().map { target($0, in: "Sources") } + tests.map { target($0, in: "Tests") }
}

func dependency(named name: String) -> Target.Dependency {
  let packages = ["ArgumentParser": "swift-argument-parser", "SystemPackage": "swift-system"]
  return packages[name].map { .product(name: name, package: $0) } ?? .target(name: name)
}

extension Module {
  /// `HEADWAY_BUILD=full` is for packages and benchmarks. The default is the quick build, which the tests share.
  private static var isFullBuild: Bool { Context.environment["HEADWAY_BUILD"] == "full" }

  /// `Scripts/build.bash` asks for a quick build that keeps a second core busy.
  private static var isParallelBuild: Bool { !isFullBuild && Context.environment["HEADWAY_PARALLEL"] == "1" }

  /// The logs that few designs choose, and the warm modules that take part in runs and searches.
  private static var hotInFullBuild: [String] {
    [
      "BookKeeperLog", "MultiPaxosLog", "ObjectLog", "SequencedLog", "LogBench", "ProgressGraph", "Properties",
      "Searching", "Tracing",
    ]
  }

  func target(in root: String, below: Set<String>) -> Target {
    let path = "\(root)/\(folder)"
    let dependencies = below.sorted().map(dependency)
    // The targets above `LabEngine` form a chain, which would keep only one core busy.
    let isBatched = Self.isParallelBuild && root == "Sources" && kind == .cold && below.contains("LabEngine")
    let swiftSettings =
      Self.languageSettings + [.unsafeFlags(releaseFlags(isBatched: isBatched), .when(configuration: .release))]
    let hasReadme = access("\(Context.packageDirectory)/\(path)/README.md", 0) == 0
    let exclude = [data, hasReadme ? "README.md" : nil].compactMap(\.self)
    return switch kind {
    case .hot, .warm, .cold:
      .target(name: name, dependencies: dependencies, path: path, exclude: exclude, swiftSettings: swiftSettings)
    case .executable:
      .executableTarget(
        name: name, dependencies: dependencies, path: path, swiftSettings: swiftSettings,
        linkerSettings: [.unsafeFlags(Self.linkerFlags, .when(configuration: .release))])
    case .test:
      .testTarget(name: name, dependencies: dependencies, path: path, exclude: exclude, swiftSettings: swiftSettings)
    case .clang: .target(name: name, path: path, exclude: exclude)
    case .system: .systemLibrary(name: name, path: path)
    }
  }

  private static var languageSettings: [SwiftSetting] {
    [
      .treatAllWarnings(as: .error),
      .enableUpcomingFeature("InternalImportsByDefault"),
      .enableUpcomingFeature("MemberImportVisibility"),
      .enableUpcomingFeature("ExistentialAny"),
    ]
  }

  private func releaseFlags(isBatched: Bool) -> [String] {
    // Profiles and backtraces keep the names of functions. Debug information would triple the program.
    let common = ["-enforce-exclusivity=unchecked"] + frontend("-gnone")
    // Instantiating a type from its mangled name scans all conformances of the program, which slows short commands.
    let metadata = frontend("-disable-concrete-type-metadata-mangled-name-accessors")
    // With one object file, the support code that several files need is generated once.
    let compact = frontend("-enable-single-module-llvm-emission")
    // Few loops here gain from these passes, which lengthen the build.
    let plainLoops = llvm(
      "-vectorize-loops=false", "-vectorize-slp=false", "-unroll-threshold=0", "-enable-constraint-elimination=false",
      "-sil-disable-pass=loop-invariant-code-motion,bcopts")
    // Batches of files compile in parallel. The driver then warns about SwiftPM's `-num-threads`, which only
    // `Scripts/build.bash` hides.
    let batches = ["-no-whole-module-optimization", "-enable-batch-mode"]
    let quick = ["-enable-testing"] + (isBatched ? batches : compact) + plainLoops
    return common + metadata + optimization + (Self.isFullBuild ? [] : quick)
  }

  /// The level goes to the frontend, where it overrides the one that `Scripts/build.bash` sets for dependencies.
  private var optimization: [String] {
    let isPromoted = Self.hotInFullBuild.contains(name)
    // Cross-module optimization specializes the generic kernel for its machines, which makes it tens of times faster.
    // Without lowering by type layout, copies of its enums are compiled for their type instead of interpreted.
    let specializing = ["-cross-module-optimization"] + frontend("-disable-type-layout")
    if kind == .hot || Self.isFullBuild && isPromoted { return specializing + frontend("-O") }
    guard kind == .warm else { return frontend(Self.isFullBuild ? "-Osize" : "-Onone") }
    return (isPromoted ? specializing : []) + frontend("-Osize")
  }

  private func llvm(_ flags: String...) -> [String] { flags.flatMap { ["-Xllvm", $0] } }

  private func frontend(_ flags: String...) -> [String] { flags.flatMap { ["-Xfrontend", $0] } }

  /// With the Swift library inside, the program starts in half the time and runs without a toolchain. Not every
  /// toolchain has a static library, so the scripts say when it does.
  private static var linkerFlags: [String] {
    let hardening = ["-Xlinker", "-z", "-Xlinker", "relro"]
    guard Context.environment["HEADWAY_STATIC"] == "1" else { return hardening }
    // ArgumentParser imports FoundationEssentials. Compiled against the shared library, it does not name what the
    // static one needs.
    let swift = ["-static-stdlib", "-l_FoundationCShims", "-l_FoundationCollections", "-lswiftSynchronization"]
    // Debian and its derivatives also have archives of libyaml, ncurses and libstdc++, which that folder selects.
    let hasArchives = ["x86_64", "aarch64"].contains { access("/usr/lib/\($0)-linux-gnu/libyaml.a", 0) == 0 }
    return hardening + swift + (hasArchives ? ["-L\(Context.packageDirectory)/Packaging/static"] : [])
  }
}
