import Checking
import DesignRules
import Documents
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Testing

@testable import Remedies
@testable import Results

/// Method: applies what is advised, and checks the edited text from scratch.
@Suite struct AppliedAdviceTests {
  /// A library design without the scenarios that declare its failures; nil if it passes, or is large.
  private func broken(_ path: String) throws -> (loaded: LoadedGraph, report: GraphReport)? {
    var text = try YamlText(Array(try libraryText(path).utf8))
    try text.remove(["scenarios"])
    let loaded = Lab.load(text.bytes, file: path)
    guard let graph = loaded.graph, graph.nodes.count < 15 else { return nil }
    let report = check(loaded)
    return report.verdict(failOn: .error) == .fail ? (loaded, report) : nil
  }

  /// Returns how many entries got an edit, and for how many of those it was tested because it covers every fault.
  private func checkEntries(of loaded: LoadedGraph, _ checked: GraphReport, _ text: String = "") throws -> (
    advised: Int, tested: Int
  ) {
    var report = checked
    var budget = AdviceBudget(after: report)
    let advised = Lab.addAdvice(to: &report, of: loaded, idealLogs, within: &budget)
    var audit = OfferAudit()
    audit.expectSameBehavior(of: advised, in: report, for: loaded)
    for violation in report.search?.violations ?? [] where violation.isEvidence != true {
      let run = try #require(rerun(RunSpecification(violation), on: loaded), "\(violation.faults.texts)\n\(text)")
      #expect(
        run.failures.contains(violation.failure) && run.faults.texts == violation.faults.texts,
        "\(violation.faults.texts)\n\(text)")
    }
    var tested = 0
    for (position, draft) in advised {
      let entry = try #require(report.problems.first { $0.witness?.index == position && $0.violation != nil })
      let violation = try #require(entry.violation)
      guard let advice = violation.advice, advice.coversEveryFault else { continue }
      tested += 1
      let after = check(load(String(decoding: draft.bytes, as: UTF8.self)))
      let context: Comment = "\(entry.code) \(violation.subject): \(draft.changes.title)\n\(text)"
      #expect(after.search?.violations.contains(where: violation.isSameAnomaly) == false, context)
      let failures = (after.search?.violations ?? []).map(\.failure)
      #expect(advice.remainingConsequences == entry.consequences.map(\.failure).filter(failures.contains), context)
      guard entry.diagnostic != nil, advice.remainingFindings.isEmpty else { continue }
      var finding = entry
      finding.merged = []
      #expect(finding.isMissing(in: after), context)
    }
    return (advised.count, tested)
  }

  @Test func `the advice of an entry removes that entry`() throws {
    let paths = (Sweep.sample(library, small: 1) + ["naive-checkout.yaml"]).withoutRepeats
    var designs: [String: (loaded: LoadedGraph, report: GraphReport)] = [:]
    for path in paths { designs[path] = try broken(path) }
    #expect(designs["naive-checkout.yaml"] != nil)
    Law.check(designs.keys.sorted(), minimumPercent: 50) { path in
      let (loaded, report) = try #require(designs[path])
      let counts = try checkEntries(of: loaded, report)
      if path == "naive-checkout.yaml" { #expect(counts.advised >= 3 && counts.tested > 0) }
      return counts.tested > 0 ? .checked : .skipped("no advice covers every fault")
    }
  }

  private static let knownIssues: [(seeds: [UInt64], reason: Comment, messages: [String])] = [
    (
      [57], "an awaited send delays the cancellation, which then loses its race to the worker",
      ["droppedWork `job to cancelled`"]
    ),
    (
      [93, 449], "the cancellation loses that race too, and the worker then does the job",
      ["droppedWork `job to cancelled`"]
        + ["job to running", "mail", "stock by -1", "job to done"].map { "addedWork `\($0)`: 0 before" }
    ),
    (
      [66], "the design is too large for advice to see that a durable run no longer reaches its `undo`",
      ["unreachableStep `une4`"]
    ),
  ]

  @Test func `with odd names, the printed faults of an entry show it and its advice removes it`() {
    let seeds = Sweep.seeds(120, small: [2, 8, 10, 14]) + (Sweep.isComplete ? Array(120..<500) : [])
    Law.check(seeds, minimumPercent: 10, enough: 6) { seed in
      let text = OddNames.design(seed: seed)
      let loaded = load(text)
      try #require(loaded.graph != nil, "\(text)")
      var options = CheckOptions(run: idealLogs, rules: RuleOptions())
      options.isTraced = false
      let report = Lab.check(loaded, options) { $0.tried < 2_000 ? .goOn : .stop }
      guard report.search?.violations.isEmpty == false else { return .skipped("nothing is found") }
      var tested = 0
      let known = Self.knownIssues.first { $0.seeds.contains(seed) }
      try withKnownIssue(known?.reason) {
        tested = try checkEntries(of: loaded, report, text).tested
      } when: {
        known != nil
      } matching: { issue in
        known?.messages.contains { message in issue.comments.contains { $0.rawValue.contains(message) } } == true
      }
      return tested > 0 ? .checked : .skipped("no advice covers every fault")
    }
  }

  @Test(arguments: [true, false])
  func `advice names a consequence that another fault still causes`(dropsParcels: Bool) throws {
    let loaded = load(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{tx: [{write: order, key: id}, {send: mails}, {send: parcels}]}]}
        mailer: {trigger: mails, do: [{effect: email, key: id}]}
        packer: {trigger: parcels, do: [{effect: ship, key: id}]}
      channels:
        mails: {kind: queue, max_deliveries: 2}
        parcels: {kind: queue, max_deliveries: 2, dlq: \(!dropsParcels)}
      expect: {all_or_none: [[order, email, ship]]}
      """)
    var report = check(loaded)
    Lab.advise(onCheck: &report, of: loaded, idealLogs)
    let entry = try #require(report.problems.first { $0.violation?.failure == FailureID(.lost, "mails") })
    let saga = FailureID(.saga, "order, email, ship")
    #expect(entry.consequences.map(\.failure) == [saga])
    #expect(entry.violation?.advice?.remedies.map(\.edit) == ["`dlq: true` on `mails`"])
    #expect(entry.violation?.advice?.remaining == [])
    #expect(entry.violation?.advice?.remainingConsequences == (dropsParcels ? [saga] : []))
  }

  @Test func `advice also holds under the faults of a combination of branches`() throws {
    let design = """
      nodes:
        web:
          kind: external
          do: [{choose: {open: [{publish: cases, event: opened}], close: [{publish: cases, event: closed}]}}]
        desk:
          trigger: cases
          engine: step_functions
          retry: 2
          do:
            - choose: {greet: [{effect: letter, when: opened}], file: [{write: note, key: id}]}
            - {write: status, key: id}
            - {effect: bill, key: id, undo: {effect: refund, key: id}}
      channels: {cases: {kind: topic, retention: 1d}}
      expect:
        eventually: [status, bill, note]
        all_or_none: [[bill, letter, note]]
        tolerate: [{anomaly: LOST, of: note, because: accepted}, {anomaly: PARTIAL, of: bill, because: accepted}]
      """
    let loaded = load(design)
    #expect(try checkEntries(of: loaded, check(loaded), design).tested == 2)
  }

  @Test func `advice on a design that is too large for a whole search names the step that it disables`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: none}]}
        shop: {do: [{call: pay, retry: 1, on_error: [{write: flagged}]}]}
        pay: {do: [{effect: charge, key: id}]}
      """
    let draft = try #require(Draft(load(design)))
    let survey = AdviceSurvey(of: draft, idealLogs, mostActions: 1) { .goOn }
    try #require(survey.whole == nil)
    func disabled(byRetry value: YamlValue) -> [String] {
      let retry = Change(.retry, "shop -> pay", [.set(.step(node: "shop", handler: nil, label: "pay"), "retry", value)])
      let usual = NamedLoad(draft.graph.usualLoad, in: draft.graph)
      return survey.disabledSteps(in: draft.making([retry]), under: usual).flatMap(\.lostSteps).map(\.label)
    }
    #expect(disabled(byRetry: "forever") == ["flagged"])
    #expect(disabled(byRetry: .count(2)) == [])
  }

  @Test func `the fix of an entry removes that entry, and so does accepting its risk`() {
    let named = [
      "late-webhook/last-event-wins.yaml", "naive-checkout.yaml", "oversold-stock/check-then-decrement.yaml",
      "data-platform/connector-per-team.yaml",
    ]
    let paths: [String] = Sweep.sample(library, small: 1) + Sweep.table(named)
    Law.check(paths, minimumPercent: 30) { path in
      guard let (loaded, report) = try broken(path) else {
        #expect(!named.contains(path))
        return .skipped("the design passes, or is large")
      }
      var outcome = Law.Outcome.skipped("no risk can be accepted")
      let draft = try #require(WhatIfDraft(loaded))
      for problem in report.problems where problem.isOpen && problem.severity == .error {
        let name: Comment = "\(problem.code) \(problem.subject)"
        guard case .question(let question) = draft.accepting([problem]) else { continue }
        outcome = .checked
        let accepted = question.answer("it is rare: 1 in 10^6")
        #expect(accepted.result.map { problem.isMissing(in: check($0.design)) } == true, "\(name): \(accepted.text)")
        let fix = FixSearch.fix(for: problem, in: report, of: loaded, FixRequest(run: idealLogs)) {
          $0 > 5_000 ? .stop : .goOn
        }
        // Some failures have no edit, such as an order across two paths. Each rule that names a remedy has one.
        #expect(fix != nil || problem.diagnostic == nil || RemedyKind.against(problem.code).isEmpty, name)
        guard let fix else { continue }
        #expect(problem.isMissing(in: check(load(String(decoding: fix.edit.after, as: UTF8.self)))), name)
      }
      #expect(outcome == .checked || !named.contains(path))
      return outcome
    }
  }

  @Test func `accepting a rare failure writes the entry that the report offers`() throws {
    let loaded = load(
      """
      channels: {jobs: {kind: queue, lease: 10s, max_deliveries: 4}}
      nodes:
        web: {kind: client, do: [{send: jobs, key: id}]}
        worker: {trigger: jobs, do: [{call: pay}]}
        pay: {do: [{effect: charge, key: id}]}
      expect: {once: [charge]}
      """)
    let under: [FaultCondition] = [.longOutage, .fault(.poison)]
    var report = check(loaded)
    try #require(report.search?.violations.map(\.conditions) == [under])
    // As if poison caused another variant of the failure, which only the trial tells of.
    report.search?.violations[0].conditions = [.longOutage]
    let dialog = try #require(WhatIfDraft(loaded)).accepting(report.problems.filter { $0.violation != nil })
    let accepted: WhatIfDraft? =
      if case .question(let question) = dialog { question.answer("rare").result } else { nil }
    #expect(accepted?.design.graph?.expectations.tolerate.map(\.under) == [under])
  }

  @Test func `a second durable run gets a key, and no longer timeout`() throws {
    let loaded = load(try fixture("parcels/one-key-missing.yaml"))
    var report = check(loaded)
    Lab.advise(onCheck: &report, of: loaded, idealLogs)
    let advice = report.search?.violations.first { $0.code == .saga }?.advice
    #expect(advice?.remedies.map(\.edit) == ["`key: shipment_id` on step `shipments` of `gateway`"])
    var request = FixRequest(run: idealLogs)
    request.isThorough = false
    #expect(
      FixSearch.plan(for: loaded, request).fixes.first?.changes.title == "a named run for `shipments`"
    )
  }

  @Test func `a gateway is made durable only as a last resort`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: gateway, retry: 3, timeout: 5s}]}
        gateway: {do: [{call: auth}, {call: shop}]}
        auth: {do: [{read: token}]}
        shop: {do: [{write: order}, {publish: orders}]}
        mailer: {trigger: orders, do: [{effect: email, key: order_id}]}
      channels: {orders: {kind: topic, dlq: true, redrive: ops}}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["gateway", "shop"])
    #expect(
      proposer.proposals(of: .durable).map { "\($0[0].subject) \($0.hasLastResort)" } == ["shop false", "gateway true"])
    #expect(plan(load(design)).fixes.first?.changes.hasLastResort == false)
  }

  @Test func `each part of a remedy ends what it says`() throws {
    let loaded = try #require(try broken("naive-checkout.yaml")).loaded
    var found = plan(loaded)
    found.split(loaded)
    let fix = try #require(found.fixes.first)
    #expect(fix.parts.count >= 3 && fix.parts.flatMap(\.changes) == fix.changes)
    var draft = try #require(WhatIfDraft(loaded))
    for part in fix.parts {
      let before = check(draft.design)
      draft = try #require(draft.making(part).result)
      let after = check(draft.design)
      #expect(!part.ends.isEmpty && part.ends.allSatisfy { !$0.isMissing(in: before) && $0.isMissing(in: after) })
    }
    #expect(check(draft.design).verdict(failOn: .error) == .pass)
  }
}
