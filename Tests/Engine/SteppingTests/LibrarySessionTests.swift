import EngineTesting
import LabEngine
import ProgressGraph
import Results
import Stepping
import Testing

/// Every design that comes with the program opens in the lab: what it shows at the start and at the end can be read.
@Suite struct LibrarySessionTests {
  @Test func everyDesignCanBeLookedAt() throws {
    #expect(Files.library.count > 60)
    for path in Files.library {
      let loaded = try Files.load(path)
      let graph = try #require(loaded.graph, "\(path)")
      // The logs make no difference to what is read, and ideal ones are quick.
      var session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal), sources: PlaceSources(loaded))
      session.go(to: session.history.tip)
      #expect(session.moment.nodes.count == graph.nodes.count, "\(path)")
    }
  }
}
