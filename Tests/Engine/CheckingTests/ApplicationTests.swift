import Checking
import EngineTesting
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

/// An approval is a gate: one turn of the mail assistant passes, and a regression fails it.
@Suite struct ApplicationTests {
  @Test func `an assistant that waits for the approval passes`() throws {
    #expect(try check(text()).verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [
    "{call: mailbox.send, retry: 0, on_error: ignore}\n      - {wait: accept, from: outside}",
    "{wait: accept, from: outside, timeout: 3h}\n      - {call: mailbox.send, retry: 0, on_error: ignore}",
  ])
  func `an assistant that can send without the approval fails`(steps: String) throws {
    let report = try check(text().replacing(/\{wait: .*/, with: steps))
    #expect(try #require(report.search).violations.contains { $0.code == .state })
  }

  private func text() throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/applications/one-draft.yaml")))
  }

  private func check(_ text: String) throws -> GraphReport {
    Lab.check(try graph(text).loaded, CheckOptions(run: RunOptions(logs: .ideal)))
  }
}
