import Foundation
package import LabEngine
import LabTesting
package import ProgressGraph
import Results
package import Stepping
package import Testing

/// Graph files of the project and graphs written in tests.
package enum Files {
  package static let names = [
    "naive-checkout.yaml", "checkout/choreographed-outbox.yaml", "checkout/durable-orchestrator.yaml",
    "checkout/queue-entry.yaml", "checkout/sync-chain.yaml",
  ]

  /// Those of `Repository.designs` that have fewer than 15 nodes. Sweeps of larger ones take too long.
  package static let library = Repository.designs.filter { ((try? load($0))?.graph?.nodes.count ?? 0) < 15 }

  private static let folder = URL(fileURLWithPath: Repository.path("Graphs"))

  package static func text(_ name: String) throws -> String {
    String(decoding: try Data(contentsOf: folder.appendingPathComponent(name)), as: UTF8.self)
  }

  package static func load(_ name: String) throws -> LoadedGraph {
    let file = folder.appendingPathComponent(name)
    return Lab.load(Array(try Data(contentsOf: file)), file: name)
  }
}

/// Reads a graph that a test wrote; a mistake in it fails the test with its diagnostics.
package func graph(_ text: String) throws -> (loaded: LoadedGraph, graph: Graph) {
  let loaded = Lab.load(Array(text.utf8), file: "test.yaml")
  let graph = try #require(loaded.graph, "\(loaded.diagnostics.map { "\($0.code): \($0.message)" })\n\(text)")
  return (loaded, graph)
}

/// A fault as a person plans it in the lab.
package func fault(_ text: String, in session: LabSession) throws -> Intervention {
  .fault(try session.fault(written: text))
}

extension LabSession {
  /// Does something that has a meaning where the session stands.
  package mutating func act(_ intervention: Intervention, sourceLocation: SourceLocation = #_sourceLocation) {
    let isDone = intervene(intervention)
    #expect(isDone, "\(intervention)", sourceLocation: sourceLocation)
  }

  /// Tries something that has none.
  package mutating func refuse(
    _ intervention: Intervention, _ comment: Comment, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let isDone = intervene(intervention)
    #expect(!isDone, comment, sourceLocation: sourceLocation)
  }
}
