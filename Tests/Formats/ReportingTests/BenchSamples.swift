import LogPictures
import Primitives

@testable import LogBench

/// Reports of the bench made by hand: every shape of step, every state of a cell.
enum BenchSample {
  static func order(_ mode: BenchOrder.Mode = .exhaustive) -> BenchOrder {
    var order = BenchOrder(.raft)
    order.settings = [.init("replicas", "2")]
    order.weakened = [.init("persist_vote", "off")]
    order.limits[.reads] = 0
    order.limits[.unsyncedCrashes] = 1
    order.clients = 2
    order.mode = mode
    return order
  }

  static let law = LawViolation("R-I4", "LeaderCompleteness", "S2 leads term 2 without a")

  static func picture(_ first: [LogPicture.Cell], _ second: [LogPicture.Cell], isUp: Bool = true) -> LogPicture {
    LogPicture(
      rows: [
        LogPicture.Row("S1", role: "leader t1", isUp: isUp, isPaused: false, cells: first, facts: ["commit 1"]),
        LogPicture.Row("box 2", role: "follower", isUp: true, isPaused: !isUp, cells: second, facts: []),
      ], facts: ["committed \(first.count)"])
  }

  static let own = LogPicture.Cell("·", epoch: 1, isDurable: true, state: .committed)

  static var steps: [BenchStep] {
    let a = LogPicture.Cell("a", epoch: 1, isDurable: false, state: .stored)
    let lost = LogPicture.Cell("a", epoch: 12, isDurable: true, state: .garbage)
    let hole = LogPicture.Cell("", epoch: 0, isDurable: false, state: .hole)
    return [
      BenchStep(
        choice: 3, shape: .note(at: "S1", label: "append #1; [a]"), observations: ["S1 leads epoch 1", "b"],
        picture: picture([own, a], [own]), broken: []),
      BenchStep(
        choice: 0, shape: .message(from: "S1", to: "box 2", label: "Append [a ·] <1>"), observations: [],
        picture: picture([own, a], [own]), broken: []),
      BenchStep(
        choice: 12, shape: .lost(from: "box 2", to: "S1", label: "ok"), observations: [],
        picture: picture([own, a], [own, hole, lost], isUp: false), broken: [law]),
    ]
  }

  static func report(_ order: BenchOrder = order(), broken: Bool = true) -> BenchReport {
    BenchReport(
      order: order,
      configuration: [
        .init("replicas", "2"), .init("fsync", "true"), .init("persist_vote", "false"),
        .init("read_mode", "read_index"),
      ],
      warnings: ["C9 QuorumSanity: two elections need not meet"], machines: ["S1", "box 2"],
      start: picture([own], [own]),
      finding: BenchFinding(
        verdict: broken ? .fail : .pass, transitions: 1_234, distinctStates: 321, depth: 7, isComplete: !broken,
        violation: broken ? BenchViolation(law: law, isWithinTolerance: true, seed: nil, steps: steps) : nil,
        brokenLaws: broken ? ["C1", "R-I4"] : [], acknowledging: broken ? 5 : 0),
      steps: [])
  }
}
