import EngineTesting
import GraphNodes
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Results
import Testing

/// What an expiry withheld (Tests/Engine/OutcomeTests/README.md#a-row-that-forgets).
///
/// Method: each run is repeated with the same faults in the same design without `expires`. The judge must report a
/// loss exactly if only that second run has the effect.
@Suite struct ExpiryLawTests {
  private static let outages = ["api", "shop", "packer"].flatMap { node in
    ["4m", "6m"].map { "{crash: \(node), before: work, restart: \($0)}" }
  }

  @Test func `an expiry loses what only the run without it has`() {
    var outcomes: Set<Bool> = []
    Law.check(Sweep.designs(400, small: 40), minimumPercent: 100) { seed in
      let design = RandomWindow(seed: seed)
      for outage in Self.outages {
        let (run, second) = try runs(of: design.text, seed: seed, under: outage)
        let isWithheld = try !hasParcel(run) && hasParcel(second)
        #expect(try isLost(run) == (isWithheld && !design.apologises), "\(run.reproduction)")
        outcomes.insert(isWithheld)
      }
      return .checked
    }
    #expect(outcomes == [false, true])
  }

  /// This is why the judge follows the path itself. A second run takes one branch, which depends on their order.
  @Test(arguments: [
    ("wanted: [{send: parcels}], unwanted: []", true), ("unwanted: [], wanted: [{send: parcels}]", false),
  ])
  func `a loss before a decision does not depend on the order of its branches`(branches: String, isSeen: Bool) throws {
    var design = RandomWindow(seed: 0)
    (design.test, design.work, design.apologises) = (.read, "{choose: {\(branches)}}", false)
    let (run, second) = try runs(of: design.text, seed: 0, under: "{crash: shop, before: work, restart: 6m}")
    #expect(try isLost(run))
    #expect(try hasParcel(second) == isSeen)
  }

  private func runs(of design: String, seed: UInt64, under fault: String) throws -> (RandomRun, RandomRun) {
    let lasting = design.replacing(", expires: 5m", with: "")
    return (
      try RandomRun(seed: seed, design: design, faults: [fault]),
      try RandomRun(seed: seed, design: lasting, faults: [fault])
    )
  }

  private func isLost(_ run: RandomRun) throws -> Bool {
    try #require(run.report()).expectations.contains { $0.isBroken && $0.name.hasPrefix("once parcel") }
  }

  private func hasParcel(_ run: RandomRun) throws -> Bool {
    try #require(RunTrace(run)).entries.contains { entry in
      guard case .observed(.work(.effect(let effect)), _, _) = entry else { return false }
      return run.deployment.graph[effect.name] == "parcel"
    }
  }
}

/// A design drawn by seed in which `shop` goes on towards `parcel` only while the row `hold` has not expired.
private struct RandomWindow {
  enum Test: CaseIterable {
    case read, branch, write, answer, error, fallback
  }

  var test: Test
  /// The step of `shop` that leads to the effect.
  var work: String
  /// Whether late work has an effect of its own, so that the loss is handled.
  var apologises: Bool
  private let packer: String

  init(seed: UInt64) {
    var generator = SeededGenerator(seed: seed).fork(label: "window")
    func pick<Option>(_ options: [Option]) -> Option { options[Int(generator.next(below: UInt64(options.count)))] }
    let (parcel, sent) = ("{effect: parcel, key: order_id}", "{send: parcels}")
    test = pick(Test.allCases)
    (work, packer) = pick([
      (parcel, "{compute: 1ms}"), (sent, parcel), ("{call: store.pack}", "{compute: 1ms}"),
      (sent, "{read: hold, missing: [{stop: late}]}, \(parcel)"),
      ("{write: note, to: found}", "{read: note, found: [\(parcel)]}"),
    ])
    apologises = work == parcel && test != .fallback && pick([false, true])
  }

  var text: String {
    let late = "[\(apologises ? "{effect: apology, key: order_id}, " : ""){stop: late}]"
    let steps =
      switch test {
      case .read: "{read: hold, missing: \(late)}, \(work)"
      case .branch: "{read: hold, found: [\(work)], missing: \(late)}"
      case .write: "{write: hold, from: [found], to: found, else: \(late)}, \(work)"
      case .answer: "{call: store.check, is: {unknown: \(late)}}, \(work)"
      case .error: "{call: store.check, on_error: {Gone: \(late)}}, \(work)"
      case .fallback: "{call: store.check, on_error: {Held: [\(work)]}}"
      }
    let check =
      test == .fallback ? "found: [{fail: Held}]" : "missing: [\(test == .error ? "{fail: Gone}" : "{reply: unknown}")]"
    let pack = work.contains("store.pack") ? ", pack: [{effect: parcel, key: order_id}]" : ""
    return """
      rows:
        hold: {by: order_id, expires: 5m}
        note: {by: order_id}
      channels:
        orders: {kind: queue, dlq: true, redrive: operations}
        parcels: {kind: queue, dlq: true, redrive: operations}
      nodes:
        web: {kind: client, do: [{call: api, retry: forever}]}
        api: {do: [{tx: [{write: hold, to: found}, {send: orders}]}]}
        shop: {trigger: orders, do: [\(steps)\(work.contains("parcels") ? "" : ", {send: parcels}")]}
        store: {handlers: {check: [{read: hold, \(check)}]\(pack)}}
        packer: {trigger: parcels, do: [\(work.contains("choose") ? "{effect: parcel, key: order_id}" : packer)]}
      workflow: {unique: [order_id]}
      expect: {once: [parcel], all_or_none: []}
      scenarios: {random: {load: 1}}

      """
  }
}
