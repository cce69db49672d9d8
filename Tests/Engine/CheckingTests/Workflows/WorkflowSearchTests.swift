import Checking
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// The search knows people, blocks, second starts and signals from other entry points.
///
/// Method: the first line of each fixture has its verdict without the design rules, which is reasoned in the second.
@Suite struct WorkflowSearchTests {
  private static let folder = Repository.path("Tests/Fixtures/workflows")

  private func design(_ name: String) throws -> ResultDesign {
    try ResultDesign(try #require(TextFile.read("\(Self.folder)/\(name).yaml")))
  }

  @Test(arguments: TextFile.names(in: folder, ending: ".yaml"))
  func `a design has its verdict, and each failure can be run again`(file: String) throws {
    let text = try #require(TextFile.read("\(Self.folder)/\(file)"))
    let code = text.prefix { $0 != "\n" }.split(separator: " ").dropFirst(3).first.map(String.init)
    let loaded = try ResultDesign(text).loaded
    let report = Lab.check(loaded, CheckOptions(run: ResultDesign.options, rules: nil))
    let violations = try #require(report.search).violations
    let found = violations.map { "\($0.code.rawValue) \($0.faults.texts)" }
    #expect(report.verdict(failOn: .error) == (code == nil ? .pass : .fail), "\(found)")
    #expect(code == nil || violations.contains { $0.code.rawValue == code }, "\(found)")
    for violation in violations {
      let run = Lab.run(loaded, try #require(Lab.plan(of: violation, in: loaded)), ResultDesign.options)
      let again = try #require(run.scenarios.first)
      #expect(!again.passed && again.outcome.contains(violation.code), "\(violation.faults.texts)")
    }
  }

  @Test(arguments: [
    ("answers-broken", Cause.noFault), ("cancel-broken", .race), ("cancel-after-silence", .race),
    ("cancel-after-the-last-effect", .race), ("cancel-by-the-same-client", .race), ("signal-between-two-waits", .race),
    ("signal-dropped-if-early", .noFault),
  ])
  func `a response and a second arrival are no faults`(name: String, cause: Cause) throws {
    #expect(try design(name).check().search?.violations.map(\.cause).min() == cause)
  }

  @Test func `a run without the sender waits, and is not stuck`() throws {
    let run = try design("signal-of-another-client").run([])
    #expect(run.passed && run.outcome.isEmpty)
    #expect(try design("signal-without-a-key").run([]).outcome == [.stuck])
  }

  @Test(arguments: [
    ("person-takes-days", ["somebody answers at `order/wait`"]),
    ("person-under-a-deadline", []),
    ("answers-sound", []),
    ("signal-of-another-client", ["`boss` signals each run that waits at `order/wait`"]),
    ("second-start-join-by-key", ["requests with the same `order_id` ask for the same work"]),
  ])
  func `a pass says what it takes for granted`(name: String, assumptions: [String]) throws {
    #expect(try design(name).check().assumptions == assumptions)
  }
}
