// Prints the first COUNT random designs, each ended by a NUL. builds.py compiles it with the generators of the tests.
for seed in 0..<(UInt64(CommandLine.arguments[1]) ?? 0) {
  let text: String
  switch seed % 10 {
  case 7: text = RandomRows.text(seed: seed)
  case 8:
    var graph = RandomGraph(seed: seed)
    text = graph.text()
  case 9: text = RandomSystem.text(seed: seed)
  default: text = RandomWorkflow.text(seed: seed)
  }
  print(text, terminator: "\0")
}
