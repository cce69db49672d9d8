import Glibc
import GraphFile
import LabEngine
import LabTesting
import ProgressGraph
import Testing

/// Method: the keys in the designs and faults of the full sweep are compared with the schema. Nothing is run.
@Suite struct GeneratorTests {
  @Test func `random runs use every key that affects a run`() throws {
    // An overlay is converted to the other keys before it runs. A scenario's `choose` picks a run that seeds draw too.
    var unused = SchemaKeys.all.subtracting(["a graph: from", "a graph: parameters", "a scenario: choose"])
    // Citations and shared files are resolved before anything runs.
    unused = unused.filter { !$0.hasSuffix(": source") && !$0.hasPrefix("a handler with a source") }
      .subtracting(["a graph: include", "a graph: shared"])
    #expect(unused.isSuperset(of: ["`call`: on_error", "a fault: grace", "a reader: batch"]))
    for seed in 0..<UInt64(5_000) where !unused.isEmpty {
      let faults = unused.contains { $0.hasPrefix("a fault") } ? try RandomRun(seed: seed).plan.faults : []
      var keys = SchemaKeys()
      // Parsing is slow, and few designs have one of the last keys.
      let names = unused.compactMap { $0.split(separator: " ").last }
      var claims = RandomClaims(seed: seed)
      (claims.hasOwnedKey, claims.implication) = (true, "{if: audit, then: mail, by: order_id}")
      let texts = [
        RandomRun.text(seed: seed), RandomStates.text(seed: seed), RandomItems.text(seed: seed),
        RandomBlocks.text(seed: seed), RandomJob(seed: seed).text, RandomClients.text(seed: seed), claims.text(),
        TaskLawTests.design(seed: seed % 16),
      ]
      for text in texts {
        if names.contains(where: { name in text.withCString { strstr($0, "\(name):") != nil } }) { keys.add(text) }
      }
      for fault in faults { keys.add("scenarios: {random: {faults: [\(fault.text)]}}") }
      unused.subtract(keys.found)
    }
    #expect(unused.sorted() == [])
  }

  @Test(.enabled(if: Sweep.level != .small, "it reads thousands of designs"))
  func `random designs have blocks and answers in every kind of step and node`() throws {
    var written = BlockCoverage()
    for seed in 0..<UInt64(5_000) {
      let text = RandomBlocks.text(seed: seed)
      written.add(try #require(GraphReader.decode(text, file: "design.yaml").graph, "\(text)"))
      if seed.isMultiple(of: 100), written.missingPlaces.isEmpty { break }
    }
    #expect(written.missingPlaces == [])
  }
}
