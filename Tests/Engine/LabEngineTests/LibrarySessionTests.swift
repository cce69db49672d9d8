import Foundation
import LabEngine
import LabTesting
import ProgressGraph
import Stepping
import Testing

/// Every design that comes with the program opens in the lab: what it shows at the start and at the end can be read.
@Suite struct LibrarySessionTests {
  private static let graphs: [String] = {
    let root = URL(fileURLWithPath: Repository.path("Graphs"))
    let files =
      FileManager.default.enumerator(at: root, includingPropertiesForKeys: nil)?.compactMap { $0 as? URL } ?? []
    return files.filter { $0.pathExtension == "yaml" }.map(\.path).sorted()
  }()

  @Test func everyDesignCanBeLookedAt() throws {
    #expect(Self.graphs.count > 60)
    for path in Self.graphs {
      let loaded = Lab.load(Array(try Data(contentsOf: URL(fileURLWithPath: path))), file: path)
      let graph = try #require(loaded.graph, "\(path)")
      // The logs make no difference to what is read, and ideal ones are quick.
      var session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal), sources: PlaceSources(loaded))
      session.go(to: session.history.tip)
      #expect(session.moment.nodes.count == graph.nodes.count, "\(path)")
    }
  }
}
