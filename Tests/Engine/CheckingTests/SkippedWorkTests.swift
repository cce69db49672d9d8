import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// A `stop` or a row's branch must not hide work that is lost, doubled or left half done.
///
/// Method: one consumer behind a queue is checked, in pairs of designs that differ in the fault that they have.
@Suite struct SkippedWorkTests {
  private static func codes(_ steps: String, expect: String) throws -> Set<AnomalyCode> {
    let text = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        api: {trigger: jobs, concurrency: 5, do: [\(steps)]}
      expect: {\(expect)}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    #expect(loaded.diagnostics.map(\.message) == [])
    let search = try #require(Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal))).search)
    return Set(search.violations.map(\.code))
  }

  private static let look = "{read: seen, row: id, found: [{stop: done}]}"
  private static let mark = "{write: seen, row: id, if: unchanged, else: [{stop: late}]}"

  @Test(arguments: [
    "{choose: {a: [{effect: mail, key: id}], b: [{effect: mail, key: id}]}}",
    "{read: seen, row: id, found: [{effect: mail, key: id}]}",
    "{each: 2, do: [{write: mail}]}",
  ])
  func `work behind a mark is owed, also in a branch`(work: String) throws {
    #expect(try Self.codes("\(Self.look), \(Self.mark), \(work)", expect: "never: [PARTIAL]").contains(.partial))
  }

  @Test(arguments: [
    "{choose: {a: [{effect: mail, key: id}], b: [{effect: mail, key: id}]}}",
    "{each: 2, do: [{effect: mail, key: id}]}",
  ])
  func `work before the mark is repeated after a crash`(work: String) throws {
    #expect(try Self.codes("\(Self.look), \(work), \(Self.mark)", expect: "never: [PARTIAL]") == [])
  }

  @Test(arguments: [("id", false), ("order_id", true)])
  func `an inbox by another field than the effect's loses work`(field: String, isLost: Bool) throws {
    let steps = "\(Self.look), {effect: parcel, key: \(field)}, \(Self.mark)"
    #expect(try Self.codes(steps, expect: "once: [{parcel: \(field)}]") == (isLost ? [.lost] : []))
  }

  @Test(arguments: [
    ("[]", "order_id", false), ("[{stop: conflict}]", "order_id", true), ("[]", "id", true),
  ])
  func `behind a get-or-create each trigger has its own work`(
    otherwise: String, key: String, isLost: Bool
  ) throws {
    let create = "{read: user, row: id, missing: [{write: user, row: id, if: unchanged, else: \(otherwise)}]}"
    #expect(
      try Self.codes("\(create), {effect: parcel, key: \(key)}", expect: "eventually: [parcel]")
        == (isLost ? [.lost] : []))
  }

  @Test(arguments: [("", false), (", else: []", true)])
  func `a refused write that must happen needs a retry`(otherwise: String, isLost: Bool) throws {
    let steps = "{read: balance, row: id}, {write: balance, row: id, key: request_id, if: unchanged\(otherwise)}"
    #expect(try Self.codes(steps, expect: "eventually: [balance]").contains(.lost) == isLost)
  }

  @Test(arguments: [
    "{read: seen, row: id, missing: [{effect: mail, key: request_id}, \(mark)]}",
    "\(look), {choose: {a: [{effect: mail, key: request_id}], b: [{compute: log}]}}, \(mark)",
  ])
  func `every form of the guard counts its effect for the row`(steps: String) throws {
    #expect(try Self.codes(steps, expect: "once: [mail]").contains(.dup))
  }

  @Test func `two nodes that update one row name are warned of their separate databases`() {
    let steps = "[{read: balance, row: id}, {write: balance, row: id}]"
    let text = "nodes:\n  web: {kind: client, do: [{call: a}, {call: b}]}\n  a: {do: \(steps)}\n  b: {do: \(steps)}"
    let messages = Lab.load(Array(text.utf8), file: "design.yaml").diagnostics.map(\.message)
    #expect(messages.count { $0.contains("in a database of its own") } == 2)
  }
}
