// swift-tools-version: 6.2
import PackageDescription

/// What every target of ours is compiled with.
let house: [SwiftSetting] = [
  .treatAllWarnings(as: .error),
  .enableUpcomingFeature("InternalImportsByDefault"),
  .enableUpcomingFeature("MemberImportVisibility"),
  .enableUpcomingFeature("ExistentialAny"),
  .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
]

/// For what runs and searches spend their time in. Cross-module optimization specializes the generic kernel for its
/// machines, which makes it tens of times faster. Without lowering by type layout, copies of its enums are compiled for
/// their type instead of asking a description of it.
let forSpeed: [SwiftSetting] = [
  .unsafeFlags(["-cross-module-optimization"], .when(configuration: .release)),
  .unsafeFlags(["-Xfrontend", "-disable-type-layout"], .when(configuration: .release)),
]

/// For the targets that read, analyse and print, where the flags above only make the build longer.
let forSize: [SwiftSetting] = [.unsafeFlags(["-Osize"], .when(configuration: .release))]
let outsideTheKernel = [
  "GraphFile", "CouplingAnalysis", "DesignRules", "DesignDiff", "Reporting", "Interchange", "Lessons", "LabUI",
  "Curses", "Remedies",
]

func house(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
  let optimization = outsideTheKernel.contains(name) ? forSize : forSpeed
  return .target(name: name, dependencies: dependencies, exclude: readme(name), swiftSettings: house + optimization)
}

/// - Parameter exclude: folders that tests read by their path in the source tree, as goldens that can be rewritten.
func tests(
  _ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []
) -> Target {
  .testTarget(
    name: name, dependencies: dependencies, exclude: exclude, swiftSettings: house)
}

/// Targets that carry a README of their own.
func readme(_ name: String) -> [String] {
  name.hasSuffix("Log") && name != "IdealLog" ? ["README.md"] : []
}

let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")

let package = Package(
  name: "headway",
  products: [
    .executable(name: "headway", targets: ["headway"]),
    // For `Benchmarks`, a package of its own, so that nobody builds it who does not run it.
    .library(
      name: "HeadwayKernel",
      targets: [
        "LabEngine", "GraphFile", "GraphDrawing", "Simulation", "Exploration", "LabWorld",
      ]),
  ],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2")
  ],
  targets: [
    // Layer 0
    house("Primitives"),
    // Layer 1
    house("ProgressGraph", ["Primitives"]),
    house("MachineContract", ["Primitives"]),
    house("Quorums", ["Primitives"]),
    house("Screen"),
    .systemLibrary(name: "CLibYAML"),
    // Layer 2
    house("LogContract", ["MachineContract", "Primitives"]),
    house("GraphFile", ["ProgressGraph", "Primitives", "CLibYAML"]),
    // Layer 3
    house("RaftLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("MultiPaxosLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("KafkaLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("BookKeeperLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("VirtualLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("SequencedLog", ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    house("ObjectLog", ["MachineContract", "LogContract", "Primitives"]),
    house("IdealLog", ["MachineContract", "LogContract", "Primitives"]),
    house("GraphNodes", ["MachineContract", "LogContract", "ProgressGraph", "Primitives"]),
    house("ClusterModel", ["MachineContract", "Primitives"]),
    // Layer 4
    house("Simulation", ["ClusterModel", "MachineContract", "ProgressGraph", "Primitives"]),
    house("Properties", ["MachineContract", "ProgressGraph", "Primitives"]),
    house("Exploration", ["ClusterModel", "MachineContract", "Primitives"]),
    house("GraphDrawing", ["ProgressGraph", "Screen", "Primitives"]),
    house("CouplingAnalysis", ["ProgressGraph", "Primitives"]),
    house(
      "LogPictures",
      [
        "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog", "ObjectLog",
        "IdealLog", "ClusterModel", "MachineContract", "LogContract", "Quorums", "Primitives",
      ]),
    // Layer 5
    house("DesignRules", ["CouplingAnalysis", "ProgressGraph", "Primitives"]),
    house(
      "LogDescriptors",
      [
        "LogPictures", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog",
        "ObjectLog", "ProgressGraph", "ClusterModel", "MachineContract", "LogContract", "Quorums", "Primitives",
      ]),
    // Layer 6
    house(
      "LogBench",
      [
        "LogPictures", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog",
        "ObjectLog", "Exploration", "LogDescriptors", "Simulation", "ClusterModel", "MachineContract", "LogContract",
        "Quorums", "Primitives",
      ]),
    house(
      "LabWorld",
      [
        "ProgressGraph", "GraphNodes", "LogDescriptors", "LogPictures", "IdealLog", "ClusterModel", "MachineContract",
        "LogContract", "Primitives",
      ]),
    house("DesignDiff", ["DesignRules", "CouplingAnalysis", "ProgressGraph", "Primitives"]),
    // Layer 7
    house(
      "LabEngine",
      [
        "LabWorld", "LogPictures", "Simulation", "Exploration", "Properties", "DesignRules", "DesignDiff", "GraphFile",
        "GraphNodes", "CouplingAnalysis", "LogContract", "ProgressGraph", "ClusterModel", "MachineContract",
        "Primitives",
      ]),
    // Layer 8
    house("Remedies", ["LabEngine", "CouplingAnalysis", "DesignRules", "GraphFile", "ProgressGraph", "Primitives"]),
    // Layer 9
    house(
      "Reporting",
      [
        "CouplingAnalysis", "DesignRules", "LabEngine", "LogBench", "LogPictures", "DesignDiff", "GraphDrawing",
        "GraphNodes", "MachineContract", "ProgressGraph", "Primitives", "Remedies",
      ]),
    // Layers 10 and 11
    house(
      "Interchange",
      ["LabEngine", "Reporting", "GraphDrawing", "GraphFile", "Screen", "ProgressGraph", "Primitives"]),
    house(
      "Lessons",
      [
        "LabEngine", "LogBench", "CouplingAnalysis", "DesignRules", "GraphFile", "LogPictures", "ProgressGraph",
        "Reporting", "Primitives",
      ]),
    house(
      "LabUI",
      [
        "CouplingAnalysis", "LabEngine", "Lessons", "LogPictures", "GraphDrawing", "Screen", "ProgressGraph",
        "Reporting", "Primitives", "Remedies",
      ]),
    .target(name: "CNcurses", swiftSettings: house),
    house("Curses", ["Screen", "CNcurses"]),
    // Layer 12
    .executableTarget(
      name: "headway",
      dependencies: [
        "LabEngine", "LogBench", "Lessons", "Reporting", "Interchange", "LabUI", "Curses", "DesignRules", "DesignDiff",
        "ProgressGraph", "Screen", "Primitives", "Remedies", arguments,
      ], swiftSettings: house + forSize),

    // Tests
    .target(
      name: "LabTesting",
      dependencies: ["ClusterModel", "MachineContract", "Screen", "Primitives"],
      path: "Tests/LabTesting", swiftSettings: house),
    tests("PrimitivesTests", ["Primitives"]),
    tests("ProgressGraphTests", ["ProgressGraph", "GraphFile", "Primitives"]),
    tests("QuorumsTests", ["Quorums", "Primitives"]),
    tests("ScreenTests", ["Screen", "LabTesting"]),
    tests("GraphFileTests", ["GraphFile", "ProgressGraph", "Primitives"], exclude: ["Fixtures"]),
    tests(
      "RaftLogTests",
      [
        "RaftLog", "IdealLog", "LogContract", "ClusterModel", "MachineContract", "LogBench", "Quorums", "LabTesting",
        "Primitives",
      ], exclude: ["Transcripts"]),
    tests(
      "MultiPaxosLogTests",
      [
        "MultiPaxosLog", "LogBench", "LogPictures", "LogContract", "Simulation", "ClusterModel", "MachineContract",
        "Quorums", "LabTesting", "Primitives",
      ], exclude: ["Transcripts"]),
    tests(
      "KafkaLogTests",
      [
        "KafkaLog", "LogBench", "LogPictures", "LogContract", "ClusterModel", "MachineContract", "Quorums",
        "LabTesting", "Primitives",
      ], exclude: ["Transcripts"]),
    tests(
      "BookKeeperLogTests",
      [
        "BookKeeperLog", "LogBench", "LogPictures", "LogContract", "ClusterModel", "MachineContract", "Quorums",
        "LabTesting", "Primitives",
      ], exclude: ["Transcripts"]),
    tests(
      "VirtualLogTests",
      [
        "VirtualLog", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "LogBench", "LogContract",
        "ClusterModel", "MachineContract", "Quorums", "LabTesting", "Primitives",
      ], exclude: ["Transcripts"]),
    tests(
      "LogBenchTests",
      [
        "LogBench", "LogPictures", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "IdealLog",
        "SequencedLog", "ObjectLog", "Exploration", "Simulation", "ClusterModel", "MachineContract", "LogContract",
        "Quorums", "LabTesting", "Primitives",
      ]),
    tests(
      "LogDescriptorsTests",
      [
        "LogDescriptors", "LogBench", "VirtualLog", "ProgressGraph", "ClusterModel", "LogContract", "MachineContract",
        "Primitives",
      ]),
    tests("ClusterModelTests", ["ClusterModel", "MachineContract", "LabTesting", "Primitives"]),
    tests(
      "GraphNodesTests",
      [
        "GraphNodes", "LabWorld", "Simulation", "ClusterModel", "ProgressGraph", "GraphFile", "LogContract",
        "MachineContract", "Primitives",
      ]),
    tests(
      "SimulationTests",
      ["Simulation", "LabEngine", "Reporting", "ClusterModel", "MachineContract", "ProgressGraph", "Primitives"]),
    tests(
      "ExplorationTests",
      [
        "Exploration", "LabEngine", "LabWorld", "GraphNodes", "Simulation", "Properties", "ProgressGraph",
        "LogBench", "LabTesting", "ClusterModel", "MachineContract", "Primitives",
      ]),
    tests("PropertiesTests", ["Properties", "MachineContract", "ProgressGraph", "GraphFile", "Primitives"]),
    tests(
      "GraphDrawingTests", ["GraphDrawing", "ProgressGraph", "GraphFile", "Screen", "LabTesting", "Primitives"],
      exclude: ["Goldens"]),
    tests("CouplingAnalysisTests", ["CouplingAnalysis", "LabTesting", "ProgressGraph", "GraphFile", "Primitives"]),
    tests("DesignDiffTests", ["DesignDiff", "DesignRules", "GraphFile", "LabTesting", "ProgressGraph", "Primitives"]),
    tests("DesignRulesTests", ["DesignRules", "GraphFile", "ProgressGraph", "LabTesting", "Primitives"]),
    tests(
      "SemanticsTests", ["LabEngine", "Reporting", "LabTesting", "ProgressGraph", "Properties", "Primitives"]),
    tests(
      "LabEngineTests",
      [
        "LabEngine", "LabWorld", "LogPictures", "Simulation", "Exploration", "Properties", "GraphNodes", "GraphFile",
        "CouplingAnalysis", "DesignRules", "LabTesting", "ClusterModel", "LogContract", "IdealLog", "RaftLog",
        "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "MachineContract", "ProgressGraph", "Primitives",
        "Reporting", "SequencedLog", "ObjectLog",
      ]),
    tests(
      "ReportingTests",
      [
        "Reporting", "LabEngine", "LogBench", "LogPictures", "DesignRules", "LabTesting", "ProgressGraph", "Primitives",
        "MachineContract",
      ]),
    tests(
      "InterchangeTests",
      [
        "Interchange", "LabEngine", "Reporting", "GraphDrawing", "LabTesting", "Screen", "ProgressGraph", "Primitives",
      ], exclude: ["Fixtures"]),
    tests("RemediesTests", ["Remedies", "LabEngine", "DesignRules", "LabTesting", "ProgressGraph", "Primitives"]),
    tests("LessonsTests", ["Lessons", "LabEngine", "LabTesting", "ProgressGraph", "Primitives"]),
    tests(
      "LabUITests",
      [
        "LabUI", "Reporting", "LabEngine", "Lessons", "LogPictures", "ProgressGraph", "Screen", "LabTesting",
        "MachineContract", "Primitives",
      ],
      exclude: ["Goldens"]),
    tests("CommandTests", ["headway", "LabEngine", "LogBench", "Reporting", "LabTesting", "Primitives"]),
    tests("TidyTests"),
  ],
  swiftLanguageModes: [.v6]
)
