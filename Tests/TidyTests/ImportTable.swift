/// Who may import whom: the arrows of the house. `Package.swift`, every import line and the table in
/// `docs/architecture.md` agree with it.
struct ImportRow: Sendable {
  let layer: Int
  let target: String
  /// Targets of ours, each of a lower layer.
  let imports: [String]
  /// Modules that are not ours.
  var outside: [String] = []
}

enum ImportTable {
  static let rows: [ImportRow] = [
    ImportRow(layer: 0, target: "Primitives", imports: []),
    ImportRow(layer: 1, target: "ProgressGraph", imports: ["Primitives"]),
    ImportRow(layer: 1, target: "MachineContract", imports: ["Primitives"]),
    ImportRow(layer: 1, target: "Quorums", imports: ["Primitives"]),
    ImportRow(layer: 1, target: "Screen", imports: []),
    ImportRow(layer: 1, target: "CLibYAML", imports: []),
    ImportRow(layer: 2, target: "LogContract", imports: ["MachineContract", "Primitives"]),
    ImportRow(layer: 2, target: "GraphFile", imports: ["ProgressGraph", "Primitives", "CLibYAML"]),
    ImportRow(
      layer: 3, target: "RaftLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(
      layer: 3, target: "MultiPaxosLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(
      layer: 3, target: "KafkaLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(
      layer: 3, target: "BookKeeperLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(layer: 3, target: "VirtualLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(layer: 3, target: "SequencedLog", imports: ["MachineContract", "LogContract", "Quorums", "Primitives"]),
    ImportRow(layer: 3, target: "ObjectLog", imports: ["MachineContract", "LogContract", "Primitives"]),
    ImportRow(layer: 3, target: "IdealLog", imports: ["MachineContract", "LogContract", "Primitives"]),
    ImportRow(
      layer: 3, target: "GraphNodes", imports: ["MachineContract", "LogContract", "ProgressGraph", "Primitives"]),
    ImportRow(layer: 3, target: "ClusterModel", imports: ["MachineContract", "Primitives"]),
    ImportRow(
      layer: 4, target: "Simulation", imports: ["ClusterModel", "MachineContract", "ProgressGraph", "Primitives"]),
    ImportRow(
      layer: 4, target: "Properties", imports: ["MachineContract", "ProgressGraph", "Primitives"]),
    ImportRow(layer: 4, target: "Exploration", imports: ["ClusterModel", "MachineContract", "Primitives"]),
    ImportRow(layer: 4, target: "GraphDrawing", imports: ["ProgressGraph", "Screen", "Primitives"]),
    ImportRow(layer: 4, target: "CouplingAnalysis", imports: ["ProgressGraph", "Primitives"]),
    ImportRow(
      layer: 4, target: "LogPictures",
      imports: [
        "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog", "ObjectLog",
        "IdealLog", "ClusterModel", "MachineContract", "LogContract", "Quorums", "Primitives",
      ]),
    ImportRow(layer: 5, target: "DesignRules", imports: ["CouplingAnalysis", "ProgressGraph", "Primitives"]),
    ImportRow(
      layer: 5, target: "LogDescriptors",
      imports: [
        "LogPictures", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog",
        "ObjectLog", "ProgressGraph", "ClusterModel", "MachineContract", "LogContract", "Quorums", "Primitives",
      ]),
    ImportRow(
      layer: 6, target: "LogBench",
      imports: [
        "LogPictures", "RaftLog", "MultiPaxosLog", "KafkaLog", "BookKeeperLog", "VirtualLog", "SequencedLog",
        "ObjectLog", "Exploration", "LogDescriptors", "Simulation", "ClusterModel", "MachineContract", "LogContract",
        "Quorums", "Primitives",
      ]),
    ImportRow(
      layer: 6, target: "LabWorld",
      imports: [
        "ProgressGraph", "GraphNodes", "LogDescriptors", "LogPictures", "IdealLog", "ClusterModel", "MachineContract",
        "LogContract", "Primitives",
      ]),
    ImportRow(
      layer: 6, target: "DesignDiff", imports: ["DesignRules", "CouplingAnalysis", "ProgressGraph", "Primitives"]),
    ImportRow(
      layer: 7, target: "LabEngine",
      imports: [
        "LabWorld", "LogPictures", "Simulation", "Exploration", "Properties", "DesignRules", "DesignDiff", "GraphFile",
        "GraphNodes", "CouplingAnalysis", "LogContract", "ProgressGraph", "ClusterModel", "MachineContract",
        "Primitives",
      ]),
    ImportRow(
      layer: 8, target: "Remedies",
      imports: ["LabEngine", "CouplingAnalysis", "DesignRules", "GraphFile", "ProgressGraph", "Primitives"]),
    ImportRow(
      layer: 9, target: "Reporting",
      imports: [
        "GraphNodes", "MachineContract", "CouplingAnalysis", "DesignRules", "LabEngine", "LogBench", "LogPictures",
        "GraphDrawing", "DesignDiff", "ProgressGraph", "Primitives", "Remedies",
      ]),
    ImportRow(
      layer: 10, target: "Lessons",
      imports: [
        "Reporting", "LabEngine", "LogBench", "CouplingAnalysis", "DesignRules", "GraphFile", "LogPictures",
        "ProgressGraph",
        "Primitives",
      ]),
    ImportRow(layer: 8, target: "CNcurses", imports: []),
    ImportRow(
      layer: 11, target: "LabUI",
      imports: [
        "Reporting", "CouplingAnalysis", "LabEngine", "Lessons", "LogPictures", "GraphDrawing", "Screen",
        "ProgressGraph", "Primitives", "Remedies",
      ]),
    ImportRow(
      layer: 10, target: "Interchange",
      imports: ["LabEngine", "Reporting", "GraphDrawing", "GraphFile", "Screen", "ProgressGraph", "Primitives"]),
    ImportRow(layer: 9, target: "Curses", imports: ["Screen", "CNcurses"]),
    ImportRow(
      layer: 12, target: "headway",
      imports: [
        "LabEngine", "LogBench", "Lessons", "Reporting", "Interchange", "LabUI", "Curses", "DesignRules", "DesignDiff",
        "Screen", "ProgressGraph", "Primitives", "Remedies",
      ],
      outside: ["ArgumentParser"]),
  ]

  /// Parts of the platform, which no manifest declares, and who may import them.
  static let platform: [String: [String]] = [
    "headway": ["Foundation", "Glibc", "Synchronization"], "Curses": ["Glibc"], "Exploration": ["Synchronization"],
    "ClusterModel": ["Synchronization"],
  ]

  static func row(of target: String) -> ImportRow? { rows.first { $0.target == target } }
}
