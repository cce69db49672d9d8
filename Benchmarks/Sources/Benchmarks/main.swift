import Foundation

/// The goals that are measured so far, by their number. Memory first: the system counts what this process has held at
/// its peak against every process that it starts later.
let goals: [(name: String, run: (Int) throws -> Bool)] = [
  ("P11", Memory.run), ("E6", Everyday.burst), ("P13", Growth.run), ("E1", Everyday.checkRides),
  ("E2", Everyday.checkTeams), ("E3", Everyday.load), ("E4", Everyday.firstRemedy), ("E5", Everyday.runChain),
  ("E7", Everyday.exhaustive), ("P1", ChainOfFive.run), ("P2", Exhaustion.run), ("P3", Protocols.run),
  ("P4", Exhaustion.runForSize), ("P5", Exhaustion.runOnTwo),
  ("P6", Loading.run), ("P7", Judging.run), ("P8", Drawings.run), ("P9", Stepping.run), ("P10", Starting.run),
  ("P12", SingleFaults.run), ("R16", Answering.runStart), ("R17", Answering.runEscape),
]

let wanted = CommandLine.arguments.dropFirst().map { $0.uppercased() }
let unknown = wanted.filter { name in !goals.contains { $0.name == name } }
guard unknown.isEmpty else {
  print(
    "unknown benchmark: \(unknown.joined(separator: ", ")); choose from \(goals.map(\.name).joined(separator: ", "))")
  exit(64)
}

print(MachineFacts.text())
print("Medians of alternating runs. Benchmarks/README.md says which use processor time.\n")
var failed = 0
for goal in goals where wanted.isEmpty || wanted.contains(goal.name) {
  do {
    if try goal.run(5) { failed += 1 }
  } catch {
    print("  \(goal.name) could not be measured: \(error)")
    failed += 1
  }
}
exit(failed == 0 ? 0 : 1)
