import Checking
import EngineTesting
import LabTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import SessionText
import Testing

@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// What a person did is done again in an engine that has changed.
///
/// Method: the earlier engine is this one over ideal logs, the later one over replicated logs. Behind the first
/// queue every step, instant, message and timer has another number, and every state another hash.
@Suite struct ChangedEngineTests {
  private let loaded: LoadedGraph
  private let design: Graph

  init() throws {
    (loaded, design) = try graph(
      """
      name: shop
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, do: [{call: pay, retry: 1}, {write: order, key: order_id}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge]}
      """)
  }

  /// Just behind the charge: a crash, a lost reply, a time-out ahead of the reply, a fault planned and taken back.
  private func practised() throws -> LabSession {
    var session = LabSession(design, .calm(of: design), RunOptions(logs: .ideal))
    let charge = try step(ofChargeIn: session)
    session.go(to: charge)
    session.toggleBookmark()
    session.act(try fault("{crash: pay}", in: session))
    session.show(LabPoint(branch: 0, step: charge + 1))
    session.act(.message(.drop, try #require(session.moment.inFlight.first).code, text: "drop reply"))
    session.show(LabPoint(branch: 0, step: charge + 1))
    session.act(try #require(session.offers(.next).dropFirst().first?.intervention))
    session.show(LabPoint(branch: 0, step: charge))
    session.act(try fault("{crash: shop, after: order}", in: session))
    session.act(.withdraw(0, text: "no crash"))
    session.go(to: session.history.tip)
    session.act(try #require(session.offers(.inputs).first?.intervention))
    session.show(LabPoint(branch: 2, step: charge))
    return session
  }

  private func step(ofChargeIn session: LabSession) throws -> Int {
    try #require(session.history.events.first { $0.kind == .effect && $0.actor == "pay" }).step
  }

  private func savedEarlier(_ session: LabSession) -> SavedSession {
    var saved = session.saved(of: loaded)
    (saved.engine, saved.logs) = ("0.0.1", .replicated)
    return saved
  }

  @Test func everyBranchAndPlaceIsFoundAgain() throws {
    let old = try practised()
    let saved = savedEarlier(old)
    let new = try LabSession(resuming: saved, of: design)
    #expect(old.history.branches.map(\.codes.isEmpty) == [true, false, false, false, false, true, true])
    #expect(new.branches.map { $0.marks.map(\.kind) } == old.branches.map { $0.marks.map(\.kind) })
    #expect(new.history.branches.map(\.codes) == old.history.branches.map(\.codes))
    #expect(new.history.branches.map(\.name) == old.history.branches.map(\.name))
    let charge = try step(ofChargeIn: new)
    #expect(charge != old.point.step && new.point == LabPoint(branch: 2, step: charge))
    #expect(new.history.bookmarks == [LabPoint(branch: 0, step: charge)] && new.done[0].point.step == charge)
    let (was, now) = (old.branches[1].tip, new.branches[1].tip)
    #expect(new.changes(since: saved)[1].words == "still DUP charge")
    #expect(new.changes(since: saved)[1].detail == "\(was) steps with 0.0.1, \(now) now")

    let again = new.saved(of: loaded)
    let third = try LabSession(resuming: again, of: design)
    #expect(third.history == new.history && third.changes(since: again).isEmpty)
    #expect(third.history.branches[1].earlier == [RunOutcome(engine: "0.0.1", outcome: "DUP charge", steps: was)])
  }

  /// Method: in between, a version in which the call is not waited for: no time-out can come first.
  @Test func whatCannotBeDoneIsKeptForAVersionThatCan() throws {
    let old = try practised()
    let saved = old.saved(of: loaded)
    let other = try graph(loaded.text.replacing("retry: 1", with: "await: false")).graph
    let between = try LabSession(resuming: saved, of: other)
    #expect(between.history.branches[3].summary.hasPrefix("not possible any more"))
    #expect(between.changes(since: saved)[3].words.contains("now not possible"))
    #expect(between.changes(since: saved)[3].detail == "skipped: \(old.history.branches[3].summary)")
    let later = try LabSession(resuming: between.saved(of: loaded), of: design)
    #expect(later.branches.map(\.stateHash) == old.branches.map(\.stateHash))
  }

  @Test func aSessionWithoutAnchorsKeepsItsBranches() throws {
    let old = try practised()
    var saved = savedEarlier(old)
    saved.moments = []
    for (position, branch) in saved.branches.enumerated() {
      saved.branches[position].outcome = nil
      guard case .fork(let point, let done) = branch.beginning else { continue }
      saved.branches[position].beginning = .fork(point, SavedIntervention(code: done.code))
    }
    let new = try LabSession(resuming: saved, of: design)
    for (now, was) in zip(new.history.branches, old.history.branches) {
      #expect(now.name == was.name && now.summary.hasSuffix(was.summary))
    }
    #expect(new.changes(since: saved).count == 7 && new.history.bookmarks.count == 1)
  }

  @Test(arguments: Sweep.table(0..<7, small: 2)) func aSavedRunComesToItsOutcome(branch: Int) throws {
    var old = try practised()
    old.switchBranch(to: branch)
    var file = try #require(old.recorded(of: loaded))
    #expect(Lab.rerun(file, on: loaded) { .goOn }?.scenario.stateHash == file.hashes.final, "the same engine")
    file.logs = .replicated
    #expect(Lab.replay(file).verdict(failOn: .error) == .fail, "no version may differ from itself")
    file.engine = "0.0.1"
    let report = Lab.replay(file)
    #expect(report.replay?.isExact == false && report.verdict(failOn: .error) == .pass)
    let check = Lab.check(loaded, CheckOptions(faults: 0), regressions: [SavedRun(path: "a", content: .run(file))])
    #expect(check.regressions.map(\.state) == [file.expected.verdict == .fail ? .failing : .fixed])
    #expect(check.findings.isEmpty)
    file.expected.outcome = [.saga]
    #expect(Lab.replay(file).replay?.rerun?.before.outcome == "SAGA" && Lab.replay(file).replay?.holds == false)
  }

  @Test func aMessageIsFoundBesideItsAnchor() throws {
    var session = LabSession(design, .calm(of: design), RunOptions())
    let calm = session.branches[0]
    let step = try #require((0...calm.tip).first { calm.track(at: $0, from: nil).nextActions.first?.kind == .sync })
    let action = try #require(calm.track(at: step, from: nil).nextActions.first)
    session.go(to: step)
    session.act(.next(action.code, text: "sync"))
    var saved = try #require(session.branches[1].interventions.last?.saved)
    saved.anchor?.delay = .zero
    #expect(saved.anchor.map(calm.chronology.step) != step)
    #expect(try calm.intervention(like: saved, at: calm.step(for: saved)) == .next(action.code, text: "sync"))
  }

  /// Method: the anchor is put into the latency of `pay`, as if a heartbeat had made a step there.
  @Test func aFaultKeepsItsTimeWhenItsStepIsGone() throws {
    let calm = LabSession(design, .calm(of: design), RunOptions(logs: .ideal)).branches[0]
    var anchor = try #require((0...calm.tip).map(calm.chronology.anchor).first { $0.landmark == "pay begins for 1" })
    anchor.delay = .milliseconds(4)
    anchor.instant = anchor.instant + anchor.delay
    let prefix = "fault \(anchor.instant.microseconds) "
    let saved = SavedIntervention(code: prefix + "{crash: pay, at: 0ms}", anchor: anchor)
    #expect(try calm.intervention(like: saved, at: calm.step(for: saved)).code.hasPrefix(prefix))
  }

  @Test func aSavedRunOpensAtTheEventOfItsView() throws {
    var old = LabSession(design, .calm(of: design), RunOptions(logs: .ideal))
    old.go(to: try step(ofChargeIn: old))
    var file = try #require(old.recorded(of: loaded))
    file.engine = "0.0.1"
    file.view = RunFile.View(step: old.point.step, anchor: old.anchor, branches: [], screen: [])
    let new = LabSession(design, .calm(of: design), RunOptions())
    #expect(try new.step(viewedIn: RunFileJSON.read(RunFileJSON.bytes(of: file))) == step(ofChargeIn: new))

    // Without an anchor, the saved actions lead to the event. A pause adds steps before it.
    file.view?.anchor = nil
    old.go(to: 0)
    old.act(try fault("{pause: pay, for: 1ms}", in: old))
    #expect(try old.step(viewedIn: file) == step(ofChargeIn: old) && old.step(viewedIn: file) != file.view?.step)
  }

  /// These words are in people's files.
  @Test func theWordsAreThoseOfTheDesign() throws {
    let done = try practised().branches.compactMap(\.interventions.last?.saved)
    #expect(done[0].anchor?.landmark == "pay during pay/charge for 1")
    #expect(
      done.compactMap(\.action) == [
        "deliver reply pay -> shop #1", "fire timeout shop #1", "{crash: shop, after: order, restart: 1s} #1",
        "trigger web #1",
      ])
  }

  @Test func everyStepIsFoundByItsAnchor() {
    Law.check(Sweep.sample(Files.library), minimumPercent: 100) { name in
      let graph = try #require(try Files.load(name).graph)
      let branch = LabSession(graph, .calm(of: graph), RunOptions()).branches[0]
      let steps = Array(0...min(branch.tip, 300))
      #expect(steps.map(branch.chronology.anchor).map(branch.chronology.step) == steps)
      return .checked
    }
  }
}
