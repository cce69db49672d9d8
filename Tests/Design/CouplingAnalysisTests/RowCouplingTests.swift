import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// Method: a worker behind a queue whose steps stand in or behind the branches of a row.
@Suite struct RowCouplingTests {
  private static let read = "{read: paid, row: id, found: [{stop: done}]}"

  private func worker(_ steps: String) throws -> CouplingReport {
    try coupling("nodes:\n  web: {kind: client, do: [{publish: jobs}]}\n  worker: {trigger: jobs, do: [\(steps)]}")
  }

  @Test func `a crash repeats an effect before its mark, and skips one behind it`() throws {
    let report = try worker("\(Self.read), {effect: early}, {write: paid, row: id}, {effect: late}")
    #expect(["early", "paid", "late"].map(report.exposure.exposure) == [.dup, .safe, .partial])
    #expect(report.names(report.gap.nodes) == ["worker"])
  }

  @Test func `a guarded copy is a copy, and safe to repeat`() throws {
    let report = try worker("{read: paid, row: id, missing: [{write: paid, row: id}]}")
    #expect(report.copies.topics.map(\.copies) == [1] && report.gap.nodes.isEmpty)
  }

  @Test(arguments: [("", 8_010), (", {stop: done}", 5_010)])
  func `a branch that stops takes the place of the later steps`(_ stop: String, _ time: Int64) throws {
    let report = try worker("{read: a, row: id, found: [{compute: x, takes: 5s}\(stop)]}, {compute: y, takes: 3s}")
    #expect(report.slowest.work[1] == .milliseconds(time))
  }
}
