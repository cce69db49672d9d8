import DesignRules
import GraphFile
import Testing

/// Method: each design has a mistake and its repair written into it as `«wrong|right»`. Only the first has the finding.
@Suite struct WorkflowRuleTests {
  private static let durable = "work: durable"
  private static let pay = "{call: pay, key: id}"
  private static let decision = "choose: {a: [{effect: gift, key: id}], b: [{effect: coupon, key: id}]}"
  private static let claim = "{write: seen, from: [missing], to: taken, else: [{stop: done}]}"

  private func findings(_ settings: String, _ steps: String) throws -> [Finding] {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, await: false}\(steps.contains("wait: go") ? ", {signal: go}" : "")]}
        shop: {\(settings.isEmpty ? "" : settings + ", ")do: [\(steps)]}
        pay: {latency: 500ms, do: [{effect: charge, key: id}]}
        mailer: {do: [{effect: letter}]}
        model: {kind: external, do: [{compute: think}]}
      \(steps.contains("seen") ? "rows: {seen: {by: id, states: [taken]}}" : "")
      \(steps.contains("parcel") ? "expect: {all_or_none: [[parcel, charge]]}" : "")
      workflow: {start: web, core: [shop]}
      """
    let decoded = GraphReader.decode(text, file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics.map(\.message))"))
  }

  private static let mistakes: [(String, String, String)] = [
    ("HW202", durable, "{do: [{effect: mail«|, key: id»}, \(pay)], retry: forever}"),
    ("HW202", "", "{do: [{effect: mail}, \(pay)], retry: «2|0»}"),
    ("HW202", "", "{do: [«{effect: mail}, \(pay)|\(pay), {effect: mail}»], retry: 2}"),
    ("HW202", "", "{do: [{effect: mail}, {call: pay«|, on_error: ignore»}], retry: 2}"),
    ("HW202", "", "{do: [{effect: mail}, {fail: busy«, retry: true|»}], retry: 2}"),
    ("HW202", "", "{do: [{call: mailer}]«, retry: 2|»}"),
    ("HW202", durable, "{do: [{effect: mail«|, recorded: true»}, \(pay)], retry: 2}"),
    ("HW202", "", "«\(claim), {do: [|{do: [\(claim), »{effect: mail}, \(pay)], retry: 2}"),
    ("HW202", durable, "«\(claim), {do: [|{do: [\(claim), »{effect: mail}, \(pay)], retry: 2}"),
    ("HW202", "engine: langgraph", "{do: [{effect: mail«|, key: id»}, {wait: fine, from: outside}], retry: 0}"),
    (
      "HW203", durable,
      "{do: [{compute: token}«|], retry: 2}, {do: [{compute: x}», {effect: mail, key: token}], retry: 2}"
    ),
    ("HW203", durable, "{do: [{choose: {a: [{effect: mail, key: t}]}, loop: 2, by: t«|, recorded: true»}], retry: 2}"),
    ("HW204", "", "«{read: bank}, {do: [|{do: [{read: bank}, »{call: bank}], retry: 2}"),
    ("HW209", "serial: {by: id, busy: «wait|join»}", "{effect: mail, key: id}"),
    ("HW303", "", "{do: [\(pay)], within: «100ms|1s»}"),
    ("HW303", "", "{call: pay, within: 100ms«|, on_error: ignore»}"),
    ("HW303", "engine: temporal, timeout: 5s", "{do: [{compute: think, takes: «6s|4s»}], retry: 2}"),
    ("HW304", "", "{do: [{call: pay, retry: 3}], retry: «2|1»}"),
    ("HW305", "", "{do: [\(pay)], retry: forever«|, within: 5s»}"),
    ("HW305", "", "{call: pay, retry: forever«|, within: 5s»}"),
    ("HW307", "", "{do: [\(pay)], on_error: «{timeout: []}|ignore»}"),
    ("HW403", durable, "{effect: parcel, key: id}, {do: [\(pay)], retry: «3|forever»}"),
    ("HW403", durable, "{effect: parcel, key: id}, {do: [\(pay)]«, within: 1m|»}"),
    (
      "HW403", durable,
      "{effect: parcel, key: id}, {do: [{fail: odd}], on_error: «{timeout: []}|ignore», within: 1s}, \(pay)"
    ),
    ("HW403", durable, "{effect: parcel, key: id}, «|\(pay), »{call: model, within: 5s}«, \(pay)|»"),
    ("HW407", durable, "{do: [{wait: go}]«|, within: 1h»}"),
    ("HW407", durable, "{wait: «go|fine, from: outside»}"),
    ("HW504", "kind: agent", "{choose: {a: [{do: [\(pay)], retry: 1}], b: []}«|, recorded: true»}"),
    ("HW507", durable, "{do: [{\(decision)«|, recorded: true»}], retry: 2}"),
    ("HW504", "kind: agent", "{choose: {a: [{call: «pay|model», key: id}], b: []}, loop: 2}"),
    ("HW507", durable, "{do: [{compute: now}]«|, retry: 2»}"),
  ]

  @Test(arguments: mistakes)
  func `a rule sees through blocks and answers`(code: String, settings: String, steps: String) throws {
    for isWrong in [true, false] {
      func version(_ text: String) -> String { text.replacing(/«(.*?)\|(.*?)»/) { isWrong ? $0.1 : $0.2 } }
      #expect(try findings(version(settings), version(steps)).contains { $0.code == code } == isWrong)
    }
  }

  @Test func `a durable node that waits forever is told only to set a timeout`() throws {
    let fix = try #require(try findings(Self.durable, "{wait: go}").first { $0.code == "HW407" }?.fix)
    #expect(fix.contains("`timeout`") && !fix.contains("durable"))
  }
}
