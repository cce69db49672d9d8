/// Constructs that look harmless, but are slow or miscompiled where every action passes.
extension TidyRule {
  static let speed: [TidyRule] = [
    TidyRule(
      name: "no-key-paths-in-the-kernel",
      why: "a key path into a generic type is instantiated at run time, on every use; write a closure",
      applies: { $0.isSource && ["ClusterModel", "Exploration", "Simulation"].contains($0.target) },
      // Strings are blanked, so any backslash starts a key path.
      faults: { try matchingLines(of: #"\\|KeyPath\b|\[keyPath:"#, in: $0.code) },
      bad: [
        #"holds.contains(where: \.freezes)"#, #"let flag = \Slot<M>.isPaused"#, "slot[keyPath: flag] = true",
        "func set(_ flag: WritableKeyPath<Slot<M>, Bool>) {}",
      ],
      good: ["holds.contains { $0.freezes }", #"let text = "\(slot.name)\n""#, #"// \.freezes"#],
      snippetPath: "Sources/Kernel/Simulation/Snippet.swift"),
    TidyRule(
      name: "no-mutable-span",
      why:
        "after `mutableSpan`, Swift 6.3.1 drops the uniqueness check of other arrays, so a write changes their copies",
      applies: { $0.isSource },
      faults: { try matchingLines(of: #"\bmutableSpan\b"#, in: $0.code) },
      bad: ["var rows = rows.mutableSpan"],
      good: ["let rows = rows.span", "// mutableSpan"],
      snippetPath: "Sources/Kernel/Simulation/Snippet.swift"),
    TidyRule(
      name: "one-unsafe-container",
      why: "in the simulator only `Table` manages memory, so that one tested type has to be right; build on it",
      applies: { $0.isSource && simulatorTargets.contains($0.target) && !$0.path.hasSuffix("/Table.swift") },
      faults: { file in
        let memory = #"\.((de)?allocate|(de)?initialize|moveInitialize)\(|\.pointee\b|Unmanaged|unsafe[BDl]"#
        let lendsAddresses = ["Boxed", "Deque", "SlotTable"].contains { file.path.hasSuffix("/\($0).swift") }
        return try matchingLines(of: lendsAddresses ? memory : memory + #"|[uU]nsafe|\.address\(at:"#, in: file.code)
      },
      bad: [
        "slot = .allocate(capacity: 1)", "slot.pointee.feed()", "storage.unsafelyUnwrapped.count",
        "table.address(at: 0)[9] = row", "rows.withUnsafeBufferPointer { $0[0] }",
      ],
      good: ["table[position].feed()", "// slot.pointee"],
      snippetPath: "Sources/Kernel/Simulation/Snippet.swift"),
  ]

  private static let simulatorTargets: [String?] = [
    "Primitives", "MachineContract", "ClusterModel", "Simulation", "GraphNodes", "Properties", "LabWorld", "LabEngine",
    "Searching",
  ]
}
