import Checking
import EngineTesting
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

/// The repaired applications in `Tests/Fixtures/applications` are gates: they pass, and a regression fails them.
@Suite struct ApplicationTests {
  @Test(arguments: ["assistant-repaired", "fulfilment-repaired"])
  func `a repaired application passes`(name: String) throws {
    #expect(try check(text(of: name)).verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [
    "{call: mailbox.send, retry: 0, on_error: ignore}\n      - {wait: accept, from: outside}",
    "{wait: accept, from: outside, timeout: 3h}\n      - {call: mailbox.send, retry: 0, on_error: ignore}",
  ])
  func `an assistant that can send without the approval fails`(steps: String) throws {
    let report = try check(text(of: "assistant-repaired").replacing(/\{wait: .*/, with: steps))
    #expect(try #require(report.search).violations.contains { $0.code == .state })
  }

  private func text(of name: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/applications/\(name).yaml")))
  }

  private func check(_ text: String) throws -> GraphReport {
    Lab.check(try graph(text).loaded, CheckOptions(run: RunOptions(logs: .ideal)))
  }
}
