import LogBench
import MultiPaxosLog
import Primitives
import Testing

/// Method: the three ablations that lie too deep for a search from the beginning, each searched exhaustively from where
/// its first half has led; the control is the same search with the sound rule, as far as several times the states in
/// which the weakened one found its violation.
@Suite struct MultiPaxosPreparedSearchTests {
  /// N-A1: A has two records of term 1 that nobody else has, B and C one of P2's, which is committed.
  private struct RecordsOnA: Prologue {
    static func play(on stage: inout MultiPaxosStage) {
      for number in 1...2 as ClosedRange<UInt8> {
        stage.append(number)
        stage.settle("P1", "A")
      }
      stage.lose("P1")
      stage.crash("P1")
      stage.start("P2")
      stage.settle("P2", "B", "C", "pageserver")
      stage.append(3, at: "P2")
      stage.settle("P2", "B", "C")
      stage.crash("P2")
    }
  }

  /// N-A2: A has two records of term 1; B follows P2, which is gone; P3 has repaired C up to the end of the first.
  private struct HalfRepair: Prologue {
    static func play(on stage: inout MultiPaxosStage) {
      stage.append(1)
      stage.append(2)
      stage.settle("P1", "A")
      stage.lose("P1")
      stage.crash("P1")
      stage.start("P2")
      stage.settle(["P2", "B", "C"], until: { $0.compute("P2").phase == .elected })
      stage.settle("P2", "B")
      stage.lose("P2")
      stage.crash("P2")
      stage.start("P3")
      stage.settle(["P3", "A", "C"], until: { $0.log("C") == "1a" })
      stage.sync("C")
      stage.deliver("C", "P3")
      stage.lose("P3")
      stage.crash("P3")
    }
  }

  /// N-A3: A has three records of term 1 that nobody else has, B and C two of P2's.
  private struct Divergence: Prologue {
    static func play(on stage: inout MultiPaxosStage) {
      for number in 1...3 as ClosedRange<UInt8> {
        stage.append(number)
        stage.settle("P1", "A")
      }
      stage.lose("P1")
      stage.crash("P1")
      stage.start("P2")
      stage.settle("P2", "B", "C", "pageserver")
      stage.append(4, at: "P2")
      stage.append(5, at: "P2")
      stage.settle("P2", "B", "C")
      stage.fire("P2", .heartbeat)
      stage.settle("P2", "B", "C", "pageserver")
      stage.crash("P2")
    }
  }

  private static func search<Script: Prologue>(
    _ script: Script.Type, _ weakened: [BenchOrder.Choice], bound: Int = 1 << 31
  ) throws -> BenchFinding {
    var order = BenchOrder(.multipaxos)
    order.mode = .exhaustive
    order.weakened = weakened
    order.limits[.appends] = 0
    order.limits[.reads] = 0
    order.limits[.elections] = 1
    order.clients = 2
    order.stateBound = bound
    return try Bench(order, of: PreparedBench<Script>.self).carryOut(crew: OneByOne()) { _ in true }.finding
  }

  private func check<Script: Prologue>(
    _ script: Script.Type, _ weakened: BenchOrder.Choice, breaks laws: [String], after steps: Int
  ) throws {
    let weak = try Self.search(script, [weakened])
    #expect(weak.verdict == .fail && weak.brokenLaws == laws && weak.violation?.steps.count == steps, "\(weak)")
    let sound = try Self.search(script, [], bound: 2_000)
    #expect(sound.brokenLaws.isEmpty && sound.distinctStates == 2_000 && sound.depth > steps)
  }

  @Test func `N-A1: donor_rule lsn_only`() throws {
    try check(RecordsOnA.self, .init("donor_rule", "lsn_only"), breaks: ["C4", "N-I5"], after: 12)
  }

  @Test func `N-A2: commit_requires_term_start off`() throws {
    try check(HalfRepair.self, .init("commit_requires_term_start", "off"), breaks: ["N-I5"], after: 12)
  }

  @Test func `N-A3: truncate_at_divergence off`() throws {
    try check(Divergence.self, .init("truncate_at_divergence", "off"), breaks: ["N-I3"], after: 16)
  }
}
