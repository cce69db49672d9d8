import DesignRules
import GraphFile
import LabTesting
import Testing

/// Method: one worker behind a queue, in versions that differ in a guard, its mark or a lock.
@Suite struct RowRuleTests {
  private static let read = "{read: paid, row: id, found: [{stop: done}]}"
  private static let write = "{write: paid, row: id}"
  private static let claim = "{write: paid, row: id, if: unchanged, else: [{stop: late}]}"
  private static let mail = "{effect: mail}"
  private static let wide = "concurrency: 2"

  private func findings(_ text: String) throws -> [Finding] {
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics)"))
  }

  private func found(_ keys: String, _ steps: [String], queue: String = "lease: 1h") throws -> String {
    try findings(
      """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops, \(queue)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, \(keys), do: [\(steps.joined(separator: ", "))]}
      expect: {}
      """
    ).map { $0.code + ($0.grade == .warning ? "?" : "") }.joined(separator: " ")
  }

  private static let guards: [(keys: String, steps: [String], codes: String)] = [
    (wide, [read, claim, mail], ""), ("concurrency: 1", [read, write, mail], ""),
    ("\(wide), serial: id", [read, write, mail], ""), ("\(wide), serial: other", [read, write, mail], "HW202 HW212"),
    (wide, [read, write, mail], "HW202 HW212"), ("instances: 2", [read, write], "HW202 HW212"),
    // A crash before the mark repeats the effect, and so does a second attempt that is refused too late.
    ("serial: id", [read, mail, write], "HW202"), (wide, [read, mail, claim], "HW202 HW212"),
    (wide, [read, "{effect: mail, key: id}", claim], ""),
    (wide, ["{fail: refused}", mail], ""), (wide, [mail, "{fail: refused}"], "HW202"),
    (wide, [read, "{write: paid, row: id, if: unchanged, else: []}", mail], "HW202 HW212"),
    (wide, ["{read: paid, row: id, missing: [\(claim), \(mail)]}"], ""),
    // A guard reaches no further than its branch.
    ("serial: id", ["{parallel: [[\(read), \(write)], [\(mail)]]}"], "HW202"),
    (wide, [read, claim, "{write: paid, row: id}"], ""),
    // A transaction does not prevent the race, and its inbox lets a repeated trigger past the test.
    (wide, ["{tx: [{read: paid, row: id}, \(write)]}"], "HW212"),
    ("serial: id", ["{tx: [\(read), \(write)]}", mail], "HW202"),
    ("serial: id", ["{read: paid, row: id}", write], "HW202"), (wide, [write], ""),
    // A message that replaces a write, or is followed by a `stop`, is no dual write.
    (wide, ["{read: paid, row: id, found: [{send: notes}, {stop: done}]}", claim], ""),
    (wide, [read, "{write: paid, row: id, if: unchanged, else: [{send: notes}]}"], ""),
    (wide, [read, claim, "{send: notes}"], "HW201"),
  ]

  @Test(arguments: guards.indices) func `a guard protects only with a mark that cannot race`(_ row: Int) throws {
    let (keys, steps, codes) = Self.guards[row]
    #expect(try found(keys, steps) == codes, "\(keys) \(steps)")
  }

  @Test(arguments: [("id", ""), ("other", "HW212")])
  func `an ordered queue keeps the attempts of its key apart`(_ key: String, _ codes: String) throws {
    let steps = ["{tx: [{read: paid, row: id}, \(Self.write)]}"]
    #expect(try found(Self.wide, steps, queue: "fifo: true, key: \(key)") == codes)
  }

  @Test(arguments: [("id", ""), ("other", "HW212")])
  func `a claim on another row protects a plain read and write with the same key`(field: String, codes: String) throws {
    let design = """
      rows: {ticket: {by: id, states: [open, paid], initial: open}, payment: {by: \(field), states: [begun]}}
      nodes:
        clerk: {kind: client, do: [{call: till}]}
        till:
          concurrency: 4
          do:
            - {read: ticket, is: {paid: [{stop: done}]}}
            - {write: payment, from: [missing], to: begun, else: [{fail: busy}]}
            - {effect: payout}
            - {write: ticket, to: paid}
      """
    #expect(try findings(design).map(\.code).filter { $0 == "HW212" }.joined() == codes)
  }

  @Test func `a lease must end, and outlast the work`() throws {
    func codes(_ lease: String, _ steps: String...) throws -> String {
      try found("\(Self.wide), serial: {by: id, lease: \(lease)}", steps)
    }
    let slow = "{compute: x, takes: 1m}"
    #expect(try codes("2m", Self.read, slow, Self.write) == "")
    #expect(try codes("30s", Self.read, slow, Self.write) == "HW213")
    #expect(try codes("30s", Self.read, slow, Self.claim) == "")
    #expect(try codes("30s", slow) == "HW213?")
    #expect(try codes("30s", "{read: paid, row: id, missing: [\(slow), \(Self.write)]}") == "HW213")
    #expect(try codes("90s", "{read: paid, row: id, found: [\(slow), {stop: done}]}", slow, Self.write) == "")
    #expect(try codes("forever", slow) == "HW114?")
  }

  @Test func `a guard ends a loop of events`() throws {
    let again = "{tx: [\(Self.write), {send: jobs}]}"
    #expect(try found("serial: id", [again]) == "HW406?" && found("serial: id", [Self.read, again]) == "")
  }

  @Test(arguments: TextFile.names(in: Repository.path("Tests/Fixtures/rows"), ending: ".yaml"))
  func `a fixed case has no error, and a race is found`(_ name: String) throws {
    let text = try #require(TextFile.read(Repository.path("Tests/Fixtures/rows/\(name)")))
    let errors = try findings(text).filter { $0.grade == .error }.map(\.code)
    if text.contains("outcome: []") { #expect(errors == []) }
    if text.contains(/outcome: .*STALE/) { #expect(errors.contains("HW212")) }
  }
}
