import LabEngine
import ProgressGraph
import Results
import Stepping
import Testing

/// Method: a session is saved, its quotes are removed as in the files of 0.4.0, and it has to fail as before.
@Suite struct QuotedNameTests {
  private let loaded = Lab.load(
    Array(
      """
      nodes:
        "web, eu": {kind: client, do: [{call: "pay[eu]", retry: 2}]}
        "pay[eu]": {do: [{effect: "charge, then book"}]}
      """.utf8), file: "design.yaml")

  @Test(arguments: [
    "{crash: 'pay[eu]', after: 'charge, then book', restart: 1s}", "{drop: 'pay[eu] -> web, eu'}",
    "{partition: ['web, eu', 'pay[eu]'], at: 15ms, for: 1s}",
  ])
  func `a fault that was stored without quotes is not dropped`(text: String) throws {
    let graph = try #require(loaded.graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    var fault = try session.fault(written: text)
    #expect(FaultText(graph: graph).text(of: fault) == text)
    fault.text.removeAll { $0 == "'" }
    let isInjected = session.intervene(.fault(fault))
    let resumed = try LabSession(resuming: session.saved(of: loaded), of: graph)
    #expect(isInjected && resumed.faults.map(\.text) == [text] && resumed.firstViolation != nil)
  }
}
