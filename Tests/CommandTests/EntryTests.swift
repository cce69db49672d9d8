import Documents
import Foundation
import LabTesting
import Testing

/// Method: the real program checks designs with known mistakes, and the commands that it prints are run.
@Suite struct EntryTests {
  struct Mistake: CustomTestStringConvertible {
    let blame: String
    let headline: String
    let line: Int
    let design: String

    var testDescription: String { headline }
  }

  private static let mistakes = [
    Mistake(
      blame: "gap", headline: "`order` happens without `mail` if `shop` crashes after `order`", line: 7,
      design: """
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            do:
              - {read: order}
              - {write: order}
              - {effect: mail, key: id}
        expect: {all_or_none: [[order, mail]]}
        """),
    Mistake(
      blame: "path", headline: "`charge` happens without `order` if `shop` takes `sold_out`", line: 6,
      design: """
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            do:
              - {effect: charge, key: id}
              - choose: {in_stock: [], sold_out: [{fail: no stock}]}
              - {write: order, key: id}
        expect: {all_or_none: [[charge, order]]}
        """),
    Mistake(
      blame: "path", headline: "`refund` happens, but never may if `shop` takes `generous`", line: 5,
      design: """
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            do:
              - choose: {strict: [], generous: [{effect: refund}]}
              - choose: {quiet: [], loud: [{write: note, key: id}]}
        expect: {never: [refund]}
        """),
    Mistake(
      blame: "repeat", headline: "`report` happens twice if the timer fires in each instance of `nightly`", line: 2,
      design: """
        nodes:
          nightly: {trigger: cron 1d, instances: 2, do: [{effect: report}]}
        expect: {at_most_once: [report]}
        """),
    Mistake(
      blame: "race", headline: "`stock` leaves its range (-1) if other work overtakes `shop` after `orders`", line: 10,
      design: """
        rows: {stock: {by: sku, range: [0, 1], initial: 1}}
        channels: {orders: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            concurrency: 2
            do:
              - tx:
                  - {read: stock, is: {0: [{stop: sold out}]}}
                  - {write: stock, add: -1}
                  - {send: orders}
          packer: {trigger: orders, do: [{effect: parcel, key: id}]}
        """),
    Mistake(
      blame: "repeat", headline: "`mail` happens twice if `mailer` gets `mails` again", line: 4,
      design: """
        channels: {mails: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{send: mails}]}
          mailer: {trigger: mails, do: [{effect: mail}]}
        expect: {at_most_once: [mail]}
        """),
    Mistake(
      blame: "repeat", headline: "`charge` happens twice if `shop` calls `bank` again", line: 3,
      design: """
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop: {do: [{call: bank, retry: 2}]}
          bank: {kind: external, do: [{effect: charge}]}
        expect: {at_most_once: [charge]}
        """),
    Mistake(
      blame: "earlyAck", headline: "no `row` if `worker` crashes: it acknowledges before its work", line: 4,
      design: """
        channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{send: jobs}]}
          worker: {trigger: jobs, ack: before, do: [{write: row, key: id}]}
        expect: {once: [row]}
        """),
    Mistake(
      blame: "repeat", headline: "`mail` happens twice if `web` calls `api` again", line: 3,
      design: """
        nodes:
          web: {kind: client, do: [{call: api, retry: 1}]}
          api: {do: [{do: [{effect: mail}], await: false}]}
        expect: {at_most_once: [mail], tolerate: [{under: [duplicate], because: no proxy}]}
        """),
    Mistake(
      blame: "unconfirmed", headline: "no `row` if an unconfirmed send to `jobs` is lost", line: 3,
      design: """
        channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{send: jobs, await: false}]}
          worker: {trigger: jobs, do: [{write: row, key: id}]}
        expect: {once: [row]}
        """),
    Mistake(
      blame: "noDeadLetters", headline: "`jobs` is blocked if `jobs` retries a failing message forever", line: 1,
      design: """
        channels: {jobs: {kind: queue}}
        nodes:
          web: {kind: client, do: [{send: jobs}]}
          worker: {trigger: jobs, do: [{write: row, key: id}]}
        expect: {once: [row]}
        """),
    Mistake(
      blame: "noDeadLetters", headline: "no `row` if `jobs` drops a message after its last delivery", line: 1,
      design: """
        channels: {jobs: {kind: queue, max_deliveries: 1}}
        nodes:
          web: {kind: client, do: [{send: jobs}]}
          worker: {trigger: jobs, do: [{write: row, key: id}]}
        expect: {once: [row]}
        """),
    Mistake(
      blame: "weakLog", headline: "no `row` if the only replica of `jobs` crashes", line: 1,
      design: """
        channels: {jobs: {product: celery_redis}}
        nodes:
          web: {kind: client, do: [{send: jobs}]}
          worker: {trigger: jobs, do: [{write: row, key: id}]}
        expect: {once: [row]}
        """),
    Mistake(
      blame: "gap", headline: "`order` happens without `mail` if `shop` crashes after `order`", line: 7,
      design: """
        channels: {mails: {kind: queue, dlq: true, redrive: ops}}
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            do:
              - {write: order, key: id}
              - {send: mails}
          mailer: {trigger: mails, do: [{effect: mail, key: id}]}
        expect: {all_or_none: [[order, mail]]}
        """),
    Mistake(
      blame: "race", headline: "`gift` happens twice for one `coupon_id` if `shop` overwrites `coupon`", line: 8,
      design: """
        rows: {coupon: {by: coupon_id, states: [free, used], initial: free}}
        nodes:
          web: {kind: client, do: [{call: shop}]}
          shop:
            concurrency: 2
            do:
              - {read: coupon, is: {used: [{stop: used}]}}
              - {write: coupon, to: used}
              - {effect: gift}
        expect: {at_most_once: [{gift: coupon_id}]}
        """),
  ]

  /// Two readers with one wrong setting, a third mistake, and a path that needs no fault.
  private static let several = """
    channels:
      mails: &queue {kind: queue, dlq: true, redrive: ops}
      notes: *queue
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {work: transactional, do: [{write: order}, {send: mails}, {send: notes}]}
      mailer: {trigger: mails, ack: before, do: [{effect: mail, key: id}]}
      notifier: {trigger: notes, ack: before, do: [{effect: note, key: id}]}
    expect: {once: [order, mail, note]}
    """

  private let folder: Folder

  init() throws { folder = try Folder() }

  private func check(_ design: String, _ options: String...) throws -> Program {
    try folder.write("a.yaml", design)
    return try Program.run(["check", "a.yaml", "--quiet"] + options, in: folder.url)
  }

  private func graph(of design: String) throws -> Item {
    let root = try JSONReader.read(Array(try check(design, "--format", "json").output.utf8))
    return try #require(root["graphs"]?.elements?.first)
  }

  @Test(arguments: Sweep.table(mistakes, small: 3))
  func `a mistake is named by its damage and condition, at its deciding step`(mistake: Mistake) throws {
    let graph = try graph(of: mistake.design)
    let entries = try #require(graph["entries"]?.elements)
    let headlines = entries.compactMap { $0["headline"]?.text }
    let entry = try #require(entries.first { $0["headline"]?.text == mistake.headline }, "\(headlines)")
    #expect(entry["blame"]?.text == mistake.blame)
    #expect(entry["places"]?.elements?.first?.text?.hasPrefix("a.yaml:\(mistake.line):") == true)
    #expect(entry["remedy"]?.text?.isEmpty == false)
    let listed = Set(entries.flatMap { $0["problems"]?.elements ?? [] }.compactMap { $0.text.flatMap(Int.init) })
    #expect(listed == Set((graph["problems"]?.elements ?? []).indices))
  }

  @Test(arguments: Sweep.table(mistakes, small: 3))
  func `each printed command shows a failure`(mistake: Mistake) throws {
    let commands = try check(mistake.design).output.matches(of: /= look: +headway lab a\.yaml([^\n]*)/)
    #expect(!commands.isEmpty)
    for command in commands {
      let options = command.1.matches(of: /'([^']*)'|(\S+)/).map { String($0.1 ?? $0.2 ?? "") }
      #expect(try Program.run(["run", "a.yaml", "-q"] + options, in: folder.url).status == 1, "\(options)")
    }
  }

  @Test func `a missing undo is one entry, for its rule and its run`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, timeout: 1m}]}
        shop: {work: durable, do: [{call: insurer}, {choose: {in_stock: [], out: [{fail: no stock}]}}, {effect: copay, key: id}]}
        insurer: {do: [{effect: claim, key: id}]}
      expect: {all_or_none: [[claim, copay]]}
      """
    let entries = try #require(try graph(of: design)["entries"]?.elements).filter { $0["severity"]?.text == "error" }
    #expect(entries.map { [$0["code"]?.text, $0["blame"]?.text] } == [["HW403", "path"]])
  }

  @Test func `a send that nobody awaits has its entry beside the crash before it`() throws {
    let design = """
      rows: {fill: {by: id, states: [ready]}}
      channels: {fills: {kind: queue, dlq: true, redrive: ops}, reports: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: fills}]}
        robot:
          trigger: fills
          do: [{write: fill, from: [missing], to: ready, else: [{stop: taken}]}, {send: reports, await: false}]
        reporter: {trigger: reports, do: [{effect: report, key: id}]}
      expect: {once: [report]}
      """
    let blames = try #require(try graph(of: design)["entries"]?.elements).compactMap { $0["blame"]?.text }
    #expect(blames.contains("gap") && blames.contains("unconfirmed"), "\(blames)")
  }

  @Test func `a request that comes again is blamed, with what let it through`() throws {
    let page = try check(
      """
      rows: {cart: {by: cart_id, states: [open, paid, ordered], initial: open}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop:
          do:
            - {effect: charge, key: cart_id}
            - {write: cart, from: [open], to: paid, else: [{stop: paid}]}
            - choose: {in_stock: [{tx: [{write: order}, {write: cart, to: ordered}]}], sold_out: []}
        sweep:
          trigger: cron 10m
          do: [{scan: cart, in: [paid], older: 1h, do: [{effect: refund, key: cart_id}, {write: cart, to: open}]}]
      expect: {exclusive: [[order, refund]]}
      """, "--depth", "faults"
    ).output.replacing(/\s+/, with: " ")
    let expected = [
      "happen if the same `cart_id` comes again after", "a.yaml:6:", "once `shop` has taken `sold_out`",
      "sweep sets cart to open",
    ]
    for words in expected { #expect(page.contains(words), "\(words)\n\(page)") }
  }

  @Test(arguments: [
    (
      """
      rows: {voucher: {by: id, states: [free, used], initial: free}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: voucher, to: used}, {tx: [{write: voucher, to: free}, {fail: sold out}]}]}
      expect: {ends: {voucher: [free]}}
      """, "undo `voucher` outside the `tx`"
    ),
    (
      """
      channels: {clicks: {product: kafka}}
      nodes:
        web: {kind: client, do: [{publish: clicks, await: true}]}
        job: {engine: spark, trigger: clicks, do: [{write: total, key: click_id}]}
      expect: {once: [total]}
      """, "have it remembered (`work: idempotent`)"
    ),
    (
      """
      channels: {jobs: {product: solid_queue, log: {protocol: ideal}, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}]}
      expect: {never: [PARKED]}
      """, "a sweep that sends it again"
    ),
  ])
  func `advice goes beyond a remedy that the design already has`(design: String, advice: String) throws {
    let page = try check(design).output.replacing(/\s+/, with: " ")
    #expect(page.contains(advice), "\(page)")
  }

  @Test(arguments: [
    """
    rows: {order: {by: id, states: [new, pending, paid], initial: new}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{write: order, to: pending}, {tx: [{write: order, to: paid}, {fail: declined}]}]}
    expect: {ends: {order: [new, paid]}}
    """,
    """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{effect: charge, key: request_id}]}
    expect: {at_most_once: [{charge: order_id}]}
    """,
  ])
  func `a forward write is no undo, and a second request is no retry`(design: String) throws {
    let check = try check(design, "--format", "json")
    #expect(check.status == 1 && !check.output.contains("outside the `tx`") && !check.output.contains("remembered"))
  }

  @Test func `a command names the branches of its run`() throws {
    let design = try #require(Self.mistakes.first { $0.headline.hasSuffix("takes `sold_out`") }).design
    let orders = [design, design.replacing(/(in_stock: \[\]), (sold_out: .*\])/) { "\($0.2), \($0.1)" }]
    let choices = try orders.flatMap { try check($0).output.matches(of: /--choose (\S+)/).map(\.1) }
    #expect(Set(choices).subtracting(["in_stock"]) == ["sold_out"], "\(choices)")
  }

  @Test func `lint prints no numbers, since fix counts the entries of a check`() throws {
    let logger = "  logger: {trigger: logs, do: [{effect: line, key: id}]}\n"
    let design = Self.several.replacing("nodes:\n", with: "  logs: {product: kafka}\nnodes:\n" + logger)
    try folder.write("a.yaml", design.replacing("{send: notes}", with: "{send: notes}, {publish: logs}"))
    let page = try Program.run(["lint", "a.yaml"], in: folder.url).output
    #expect(page.contains("[HW103]") && !page.contains("#"), "\(page)")
  }

  @Test func `one setting at two places is one entry, with both damages and places`() throws {
    let page = try check(Self.several).output
    #expect(page.ranges(of: "error[HW102]").count == 1 && page.contains("; also line 8\n"), "\(page)")
    #expect(page.contains("no `mail`") && page.contains("no `note`"), "\(page)")
    let lines = try check(Self.several, "--format", "concise").output.split(separator: "\n")
    #expect(lines.filter { $0.hasSuffix("[HW102]") }.map { $0.split(separator: " ")[1] } == ["error:", "note:"])
    let sarif = try JSONReader.read(Array(try check(Self.several, "--format", "sarif").output.utf8))
    let results = (sarif["runs"]?.elements?.first?["results"]?.elements ?? []).filter { $0["ruleId"]?.text == "HW102" }
    #expect(results.map { $0["relatedLocations"]?.elements?.count } == [1])
    // JUnit keeps a case for each problem.
    let failures = try check(Self.several, "--format", "junit").output.matches(of: /"HW102" message="([^"]*)">(\S+)/)
    #expect(failures.count == 2 && failures.allSatisfy { $0.1.hasPrefix("no `mail` if `mailer` crashes") })
    #expect(failures.map(\.2).map { $0.prefix(9) } == ["a.yaml:7:", "a.yaml:8:"])
  }

  @Test func `an accepted problem is in no entry, and hides none`() throws {
    let design = Self.several + "\nallow: [{rule: HW102, on: mailer, because: known}]"
    let graph = try graph(of: design)
    let problems = try #require(graph["problems"]?.elements)
    let open = problems.indices.filter { problems[$0]["suppressed"]?.text == "false" }
    let listed = (graph["entries"]?.elements ?? []).flatMap { $0["problems"]?.elements ?? [] }
    #expect(open.count < problems.count && Set(listed.compactMap { $0.text.flatMap(Int.init) }) == Set(open))
  }

  @Test func `a rule does not head a run that lacks its cause`() throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker:
          trigger: jobs
          ack: before
          do: [{choose: {good: [], bad: [{fail: no stock}]}}, {write: row, key: id}]
      expect: {once: [row]}
      """
    let entries = try #require(try graph(of: design)["entries"]?.elements)
    let path = try #require(entries.first { $0["blame"]?.text == "path" })
    #expect(path["code"]?.text == "LOST" && entries.contains { $0["code"]?.text == "HW102" })
  }

  @Test func `two rules in one line keep their codes and columns`() throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail}, {call: bank, retry: 2}]}
        bank: {kind: external, do: [{effect: charge}]}
      expect: {at_most_once: [mail, charge]}
      """
    let lines = try check(design, "--format", "concise").output.split(separator: "\n")
    #expect(lines.contains { $0.hasPrefix("a.yaml:4:33:") && $0.hasSuffix("[HW202]") }, "\(lines)")
    #expect(lines.contains { $0.hasPrefix("a.yaml:4:49:") && $0.hasSuffix("[HW204]") }, "\(lines)")
  }

  @Test func `the caller in a headline accepts its own repeats, and those of no other caller`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{call: psp, retry: 2}]}
        psp: {kind: external, do: [{effect: charge}]}
      expect: {at_most_once: [charge], tolerate: [{anomaly: DUP, of: api, because: we refund}]}
      """
    #expect(try check(design).status == 0)
    let shared = design.replacing(
      "[{call: api}]}", with: "[{call: api}, {call: billing}]}\n  billing: {do: [{call: psp}]}")
    try folder.write("b.yaml", shared)
    let faults = ["--fault", "{duplicate: api -> psp}", "--fault", "{duplicate: billing -> psp}"]
    #expect(try Program.run(["run", "b.yaml", "--load", "1", "-q"] + faults, in: folder.url).status == 1)
  }

  @Test(arguments: [("", 2), ("ack: before, ", 1)])
  func `a blamed setting that the file lacks names its product`(setting: String, defaults: Int) throws {
    let page = try check(
      """
      channels: {jobs: {product: celery_redis}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, \(setting)do: [{effect: mail, key: id}]}
      """
    ).output
    #expect(page.ranges(of: ", a default of `celery_redis`, with").count == defaults, "\(page)")
  }

  @Test func `the shop of the library has an entry for each defect, and stories that begin near the fault`() throws {
    let shop = try #require(TextFile.read(Repository.path("Graphs/online-shop/as-found.yaml")))
    let page = try check(shop.replacing(/(?s)\nscenarios:.*/, with: "")).output
    let lines = page.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    #expect(lines.count <= 60 && lines.count { $0.hasPrefix("error[") || $0.hasPrefix("warning[") } == 8, "\(page)")
    #expect(page.contains("sets order to paid") && !page.contains("sets order to submitted"), "\(page)")
    #expect(page.contains("seen: payment performs charge → crashes"), "\(page)")
    #expect(page.contains("#1: `fix --entry 1`") && !page.contains("as above") && !page.contains("web-"), "\(page)")
  }

  @Test func `GitLab gets an issue for each entry, and one for a check that was cut short`() throws {
    let issues = try #require(
      try JSONReader.read(Array(check(Self.several, "--format", "gitlab").output.utf8)).elements)
    #expect(issues.count == (try graph(of: Self.several)["entries"]?.elements?.count))
    #expect(Set(issues.map { $0["fingerprint"]?.text }).count == issues.count)
    let first = try #require(issues.first { $0["check_name"]?.text == "HW102" })
    #expect(first["severity"]?.text == "major" && first["location"]?["path"]?.text == "a.yaml")
    #expect(first["location"]?["lines"]?["begin"]?.text == "7")
    let cut = try check(Self.several.replacing("ack: before, ", with: ""), "--format", "gitlab", "--budget", "10")
    #expect(cut.status == 3 && cut.output.contains("\"check_name\": \"INCOMPLETE\""))
  }
}
