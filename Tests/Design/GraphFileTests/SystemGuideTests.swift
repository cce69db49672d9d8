import Foundation
import LabTesting
import ProgressGraph
import Testing

@testable import GraphFile

/// Method: what the table of real systems says is read as a user's file would be.
@Suite struct SystemGuideTests {
  /// The reader does not check defaults, and would pass over a misspelt one.
  @Test func `defaults are valid keys`() {
    for (systems, shape) in [(RealSystem.products, Tables.channel), (RealSystem.engines, .table(Tables.node))] {
      for system in systems {
        let places: [(Defaults, Shape)] = [
          (system.defaults, shape), (system.consumer, .table(Tables.node)),
          (system.reader, .table(DeliveryTables.reader)), (system.functionReader ?? "", .table(DeliveryTables.reader)),
        ]
        for (keys, shape) in places {
          var findings = Findings(source: GraphReader.decode("{\(keys.text)}", file: system.name).source)
          findings.check(keys.item, shape)
          #expect(findings.sorted().isEmpty, "\(system.name)")
        }
      }
    }
  }

  @Test(arguments: (RealSystem.products + RealSystem.engines).map(\.name))
  func `an entry is verified against the versions of its observations`(name: String) throws {
    struct Observations: Decodable {
      let server: String
      let client: String
    }
    let file = FileManager.default.contents(atPath: Repository.path("Tests/Conformance/\(name)/observed.json"))
    let observed = try file.map { try JSONDecoder().decode(Observations.self, from: $0) }
    #expect(system(named: name)?.verifiedAgainst == observed.map { "\($0.server) and \($0.client)" })
  }

  private func system(named name: String) -> RealSystem? {
    (RealSystem.products + RealSystem.engines).first { $0.name == name }
  }

}
