import Checking
import DesignRules
import Foundation
import GraphDrawing
import LabEngine
import LabGraph
import LabTesting
import ProgressGraph
import Results
import Screen
import Stepping
import Synchronization
import Testing

@testable import LabUI

/// Method: real checks and sessions of the examples, shown through the lab's own update and view.
@Suite struct ProblemsTests {
  private static let large = [
    "ticket-sales/retries-without-keys", "online-pharmacy/ack-early", "marketplace/saga-in-memory",
  ]

  private func load(_ name: String) throws -> LoadedGraph {
    let text = try String(contentsOfFile: Repository.path("Graphs/\(name).yaml"), encoding: .utf8)
    return Lab.load(Array(text.utf8), file: "design.yaml")
  }

  private func open(_ loaded: LoadedGraph, width: Int = 160, height: Int = 48) throws -> (LabSession, AppState) {
    let graph = try #require(loaded.graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions())
    let state = AppState(
      graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: width, height: height)
    return (session, state)
  }

  @Test func `a running check reports what it has found so far`() throws {
    let reported = Mutex<[[ViolationReport]]>([])
    let observer = FindingsObserver { found in reported.withLock { $0.append(found) } }
    let report = Lab.check(try load("naive-checkout"), CheckOptions(), onFindings: observer)
    let lists = reported.withLock { $0 }
    let final = try #require(report.search).violations.map(\.subject)
    #expect(lists.count > 1 && lists.map(\.count) == lists.map(\.count).sorted())
    #expect(lists.last?.map(\.subject).sorted() == final.sorted())
  }

  @Test func `after an edit, the failures that still show come before the search, and change no report`() throws {
    let before = try load("naive-checkout")
    let text = before.text.replacing("{effect: charge}", with: "{effect: charge, key: order_id}")
    let edited = Lab.load(Array(text.utf8), file: "design.yaml")
    let plain = Lab.check(edited, CheckOptions())
    let earlier = try #require(Lab.check(before, CheckOptions()).search).violations
    let reported = Mutex<(isSearching: Bool, early: [FailureID])>((false, []))
    var observer = FindingsObserver { found in
      reported.withLock { if !$0.isSearching { $0.early = found.map(\.failure) } }
    }
    observer.earlierFailures = earlier
    let report = Lab.check(edited, CheckOptions(), onFindings: observer) { progress in
      if progress.part != .replay { reported.withLock { $0.isSearching = true } }
      return .goOn
    }
    let (early, final) = (reported.withLock { $0.early }, try #require(plain.search).violations)
    let charge = FailureID(.dup, "charge")
    #expect(earlier.map(\.failure).contains(charge) && !early.contains(charge))
    #expect(!early.isEmpty && early.allSatisfy(final.map(\.failure).contains))
    #expect(report.search?.violations == final)
  }

  @Test func `after an edit, failures that share a run share its replay`() throws {
    let loaded = try load("naive-checkout")
    let failure = try #require(Lab.check(loaded, CheckOptions()).search?.violations.first)
    func progressReports(replaying failures: [ViolationReport]) -> Int {
      var observer = FindingsObserver { _ in }
      observer.earlierFailures = failures
      let count = Atomic(0)
      _ = Lab.check(loaded, CheckOptions(), onFindings: observer) { progress in
        if progress.part == .replay { count.add(1, ordering: .relaxed) }
        return .goOn
      }
      return count.load(ordering: .relaxed)
    }
    let once = progressReports(replaying: [failure])
    #expect(once > 0 && progressReports(replaying: [failure, failure]) == once)
  }

  @Test func `an application opens on its first failure while the check goes on`() throws {
    let loaded = try load("online-shop/as-found")
    var (_, state) = try open(loaded)
    state.opening = .awaitingCheck
    let report = Lab.check(loaded, CheckOptions()) { $0.tried > 300 ? .stop : .goOn }
    var first = try #require(report.search?.violations.last)
    first.isDeclared = false
    #expect(update(&state, .checking(.running("checking"), found: [first])).isEmpty)
    #expect(!update(&state, .failedEarly).isEmpty && update(&state, .failedEarly).isEmpty)
    // Unless the user has taken over, the worst problem follows.
    var touched = state
    touched.opening = .over
    #expect(!update(&state, .listed(report)).isEmpty && state.problems.cursor == state.problems.worst)
    #expect(update(&touched, .listed(report)).isEmpty)
  }

  @Test func `a search that runs out of time says so, and Enter does not accept the risk`() throws {
    let loaded = try load("naive-checkout")
    var (_, state) = try open(loaded)
    state.whatIf.design = loaded
    let problem = try #require(Lab.check(loaded, CheckOptions()).provenProblems.first)
    _ = update(&state, .unfixed(problem, .outOfTime(seconds: 60, reason: nil, entry: 1)))
    #expect(state.text.contains("No automatic fix in 60 s") && state.text.contains("Usual remedy: "), "\(state.text)")
    _ = Checkout.press([.enter], on: &state)
    #expect(state.showsEditPanel && state.layers.isEmpty && !state.whatIf.hasEdits)
  }

  @Test func `the list never looks clean before the check has finished`() throws {
    var (_, state) = try open(load("naive-checkout"))
    for status in [ProblemList.Status.notStarted, .running("checking"), .stopped] {
      _ = update(&state, .checking(status, found: []))
      #expect(!state.text.contains("no checked run fails"))
    }
    _ = update(&state, .listed(Lab.check(try load("naive-checkout"), CheckOptions()) { _ in .stop }))
    #expect(state.text.contains("? search incomplete") && !state.text.contains("no checked run fails"))
  }

  @Test func `an error that no run shows is a problem`() throws {
    let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: order}, {send: jobs}]}}"
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    var (_, state) = try open(loaded)
    _ = update(&state, .listed(Lab.lint(loaded, RuleOptions())))
    #expect(state.text.contains("✗ shop: dual write") && !state.text.contains("no checked run fails"))
    state.focus = .problems
    _ = state.open(run: .problem(0))
    #expect(state.text.contains("design.yaml:1:") && state.text.contains("headway explain HW201"))
    #expect(state.name(of: state.selection) == "shop")
  }

  @Test func `a rule and the run that proves it are one problem`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{call: pay}, {write: order}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge, order]}
      """
    let report = Lab.check(Lab.load(Array(design.utf8), file: "shop.yaml"), CheckOptions(rules: RuleOptions()))
    var list = ProblemList()
    list.show(report)
    #expect(list.rows.filter { $0.position != nil }.map(\.label) == ["order happens twice", "charge happens twice"])
    #expect(ProblemTally(report, faults: 1).count == "2")
  }

  /// Two readers acknowledge before their work, which is one mistake.
  private static let readers = """
    channels:
      mails: &queue {kind: queue, dlq: true, redrive: ops}
      notes: *queue
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {work: transactional, do: [{write: order, key: id}, {send: mails}, {send: notes}]}
      mailer: {trigger: mails, ack: before, do: [{effect: mail, key: id}]}
      notifier: {trigger: notes, ack: before, do: [{effect: note, key: id}]}
    expect: {once: [order, mail, note]}
    """

  private func blamed(_ design: String) -> (LoadedGraph, GraphReport) {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let options = RunOptions(seed: 1, logs: .ideal)
    var report = Lab.check(loaded, CheckOptions(run: options, rules: RuleOptions()))
    report.addBlames(of: loaded, options) { .goOn }
    return (loaded, report)
  }

  @Test func `one mistake is one row, whose headline wraps and heads its story`() throws {
    let (loaded, report) = blamed(Self.readers)
    var (session, state) = try open(loaded, width: 80, height: 24)
    _ = update(&state, .listed(report))
    let errors = state.problems.rows.filter { $0.mark == .violated }
    #expect(report.provenProblems.count > 1 && state.problems.tally?.errorCount == 1)
    #expect(errors.map(\.label) == ["no mail if mailer crashes: it acknowledges before its work"])
    state.focus = .problems
    _ = state.open(run: .problem(0))
    let violation = try #require(errors.first?.problem?.violation)
    let riddle = Riddle.anomaly(violation.code, subject: violation.subject)
    session.start(try #require(Lab.plan(of: violation.shrunk, in: loaded)))
    session.go(to: try #require(session.step(of: riddle)))
    _ = update(&state, .session(session.history, session.moment))
    _ = update(&state, .found(riddle))
    _ = update(&state, .docked(session.explainRun(riddle) { .goOn }))
    #expect(state.text.contains(/┌ no mail ─+┐\n.*│ if mailer crashes: it acknowledges before its/), "\(state.text)")
    #expect(state.text.contains("│ ✗ no mail if mailer ") && state.text.contains("│   crashes: it "), "\(state.text)")
  }

  @Test func `a repair of one place is neither a new problem nor the end of the other`() {
    let before = ProblemTally(blamed(Self.readers).1, faults: 1)
    let after = ProblemTally(blamed(Self.readers.replacing("mails, ack: before", with: "mails")).1, faults: 1)
    let fixed = before.names(missingIn: after).map(\.headline)
    #expect(fixed == ["no mail if mailer crashes: it acknowledges before its work"])
    #expect(after.errorCount == 1 && after.names(missingIn: before).isEmpty)
  }

  @Test func `moving in the list shows each failure`() throws {
    let loaded = try load("naive-checkout")
    var (_, state) = try open(loaded)
    _ = update(&state, .listed(Lab.check(loaded, CheckOptions())))
    #expect(state.text.contains("✗ charge happens twice"))
    #expect(Checkout.press("9jjk", on: &state) == [0, 1, 2, 1].map(Command.showFinding))
  }

  @Test func `a loss is not shown before its crash`() throws {
    let loaded = try load("online-pharmacy/ack-early")
    var (session, state) = try open(loaded)
    let violations = Lab.check(loaded, CheckOptions()).search?.violations ?? []
    let loss = try #require(violations.first { $0.code == .lost && $0.subject == "labels" })
    session.start(try #require(Lab.plan(of: loss, in: loaded)))
    session.go(to: try #require(session.step(of: .anomaly(.lost, subject: "labels"))))
    _ = update(&state, .session(session.history, session.moment))
    #expect(state.text.contains("Fault: dispense crashes") && state.text.contains("broken"), "\(state.text)")
    session.go(to: try #require(session.history.events.first { $0.verb == .crashed }).step - 1)
    #expect(session.moment.anomalies.isEmpty && !session.moment.properties.contains { $0.verdict == .violated })
  }

  /// Moving on in the list stops the explanation of the problem before.
  @Test func `an explanation that is stopped has no lines`() throws {
    var (session, _) = try open(load("naive-checkout"))
    let isInjected = session.intervene(.fault(try session.fault(written: "{crash: pay, after: work}")))
    #expect(isInjected && session.explain(.property("once charge")).evidence != nil)
    #expect(session.explain(.property("once charge")) { .stop }.evidence == nil)
  }

  @Test(arguments: Sweep.table(large, small: 1), [(160, 48), (120, 35)])
  func `only zoom and fold move the map`(name: String, size: (width: Int, height: Int)) throws {
    var (session, state) = try open(load(name), width: size.width, height: size.height)
    let (drawing, viewport) = (state.drawing, state.canvas?.viewport)
    let canvas = try #require(state.canvas)
    let isWhole = canvas.viewport.width == drawing?.width && canvas.viewport.height == drawing?.height
    #expect(isWhole)
    func expectStill(_ cause: String) {
      #expect(state.drawing == drawing && state.canvas?.viewport == viewport, "\(cause)")
      #expect(state.canvas?.scroll == canvas.scroll, "\(cause)")
    }
    for key in "lllljjkhsss;;oOOO2345678919e?W".map(String.init) {
      _ = Checkout.press(key, on: &state)
      expectStill(key)
      state.layers = []
    }
    let node = session.graph[session.graph.nodeIDs[1]].name
    let isInjected = session.intervene(.fault(try session.fault(written: "{crash: \(node), after: work}")))
    #expect(isInjected)
    session.go(to: session.history.tip)
    _ = update(&state, .session(session.history, session.moment))
    expectStill("a new branch")
  }
}
