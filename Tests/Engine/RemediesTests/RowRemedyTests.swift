import Checking
import DesignRules
import LabEngine
import Results
import Testing

@testable import Remedies

/// Method: a design has its remedy written into it as `«before|after»`. The edit must give the second version, and
/// the search must find it.
@Suite struct RowRemedyTests {
  private func versions(_ text: String) -> (before: String, after: String) {
    (text.replacing(/«(.*?)\|(.*?)»/) { $0.1 } + "\n", text.replacing(/«(.*?)\|(.*?)»/) { $0.2 } + "\n")
  }

  private static func shop(_ settings: String = "", _ steps: String, retry: String = "") -> String {
    "nodes:\n  web: {kind: client, do: [{call: shop\(retry)}]}\n  shop: {\(settings)do: [\(steps)]}"
  }

  private static let guarded = "{read: paid, row: order_id, found: [{stop: is paid}]}"
  private static let update = "{read: cart, row: cart_id}, {write: cart, row: cart_id}"

  private static let coarseClaim =
    "rows: {seen: {by: «school|class», states: [taken]}}\nexpect: {once: [{plan: class}]}\n"
    + shop("", "{tx: [{write: seen, from: [missing], to: taken, else: [{stop: seen}]}, {write: plan, key: class}]}")

  private static let edits: [(RemedyKind, String)] = [
    (
      .conditionalWrite, shop("", guarded + ", {write: paid, row: order_id«|, if: unchanged, else: [{stop: is paid}]»}")
    ),
    (
      .conditionalWrite,
      shop("", "{read: cart, row: id}, {tx: [{write: cart, row: id«|, if: unchanged»}]}", retry: "«|, retry: 3»")
    ),
    // A `stop` would skip the refund in the first, and lose the update of the stock in the second.
    (
      .conditionalWrite,
      shop(
        "", "{read: void, row: id, found: [{effect: refund}, {stop: late}]}, {write: void, row: id«|, if: unchanged»}")
    ),
    (.conditionalWrite, shop("", guarded + ", {read: stock, row: sku}, {write: stock, row: sku«|, if: unchanged»}")),
    (.conditionalWrite, shop("", "{read: cart, row: id, missing: [{write: cart, row: id«|, if: unchanged»}]}")),
    (
      .transition,
      "rows: {job: {by: id, states: [open, paid, void], initial: open}}\n"
        + shop("", "{write: job, to: paid«|, from: [open], else: [{stop: too late}]»}")
    ),
    (
      .isolation,
      shop("", "{tx: [\(update)]«|, isolation: serializable»}")
    ),
    (.rowField, coarseClaim),
    (
      .rowField,
      shop(
        "",
        "{read: seen, row: «school|class», found: [{stop: seen}]}, {write: plan}, {write: seen, row: «school|class»}")
        + "\nexpect: {once: [{plan: class}]}"
    ),
    (.lock, shop("«|serial: cart_id, »", update)),
    (.lock, shop("serial: «user|cart_id», ", update)),
    (.lock, shop("serial: {by: «user|cart_id», lease: 5m}, ", update)),
    (.lockLease, shop("serial: {by: user, lease: «forever|5m»}, ", "{compute: plan, takes: 3m}")),
    (.lockLease, shop("serial: {by: user, lease: «1m|5m»}, ", "{compute: plan, takes: 3m}")),
    (.transaction, shop("", guarded + ", «|{tx: [»{write: paid, row: order_id}, {send: parcels}«|]}»")),
    (.transactional, shop("«|work: transactional, »", guarded + ", {write: paid, row: order_id}")),
    (
      .key,
      shop(
        "",
        "{read: a, row: x, found: [{effect: b«|, key: id»}]}, "
          + "{write: a, key: id, row: x, if: unchanged, else: [{effect: c«|, key: id»}]}")
    ),
    (.key, shop("", "{effect: mail«|, key: mail_id»}") + "\nexpect: {once: [{mail: mail_id}]}"),
  ]

  @Test(arguments: edits)
  func `each remedy is one edit of the text`(_ kind: RemedyKind, _ text: String) throws {
    let (before, after) = versions(text)
    let draft = try #require(Draft(load(before)))
    let edited = Proposer(draft, about: ["shop"]).proposals(of: kind).map {
      String(decoding: draft.making($0).bytes, as: UTF8.self)
    }
    #expect(edited.contains(after), "\(edited)")
    #expect(after.contains("else: [{stop") || !edited.contains { $0.contains("else: [{stop") })
  }

  @Test func `a row that exists before the work keeps its field`() throws {
    let seat = versions(Self.coarseClaim).before.replacing("[taken]", with: "[free, taken], initial: free")
    let draft = try #require(Draft(load(seat.replacing("[missing]", with: "[free]"))))
    #expect(Proposer(draft, about: ["shop"]).proposals(of: .rowField).isEmpty)
  }

  @Test func `a stuck claim gets a sweep, and a transaction names its inbox`() {
    let text = """
      max_outage: 1h
      rows: {job: {by: id, states: [open, running, done], initial: open}}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops, log: {protocol: ideal}}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker:
          trigger: jobs
          do: [{write: job, from: [open], to: running, else: [{stop: taken}]}, {write: job, to: done}]
      expect: {ends: {job: [done]}}

      """
    let draft = Draft(load(text))
    let swept = draft.flatMap { draft in Proposer(draft, about: ["worker"]).sweeps.first.map(draft.making) }
    let loaded = load(String(decoding: swept?.bytes ?? [], as: UTF8.self))
    #expect(Lab.check(load(text), CheckOptions()).search?.violations.isEmpty == false)
    #expect(Lab.check(loaded, CheckOptions()).search?.violations.isEmpty == true)
    #expect(RemedyKind.transaction.needs?.contains("inbox row") == true)
  }

  private static func job(_ settings: String, _ steps: String) -> String {
    "nodes:\n  job: {trigger: cron 1s, concurrency: 2, \(settings)do: [\(steps)]}"
  }

  @Test(
    arguments: [
      job("", guarded + ", {write: paid, row: order_id«|, if: unchanged, else: [{stop: is paid}]»}"),
      coarseClaim,
      // Only triggers that share the row, and not the field of the lock, meet.
      job("serial: «user|order_id», ", guarded + ", {write: paid, row: order_id}, {read: seen, row: user}"),
      job("serial: {by: user, lease: «forever|1m»}, ", "{write: seen, row: user}"),
      """
      nodes:
        task: {work: durable, «|pinned: true, »do: [{effect: post, key: id}, {wait: 1m}, {effect: result, key: id}]}
      workflow: {start: task}
      scenarios: {release: {faults: [{deploy: task, at: 10s, changes: post}], outcome: [«PARTIAL, STUCK|»]}}
      """,
    ])
  func `the search finds it and a check passes it`(_ text: String) {
    let (before, after) = versions(text)
    let found = plan(load(before))
    #expect(found.fixes.contains { $0.text == after }, "\(found.fixes.map(\.text)) \(found.remaining)")
    for fix in found.fixes {
      let report = check(load(fix.text))
      #expect(report.verdict(failOn: .error) == .pass && report.search?.violations.isEmpty == true)
    }
  }
}
