import DesignDiff
import GraphFile
import Testing

/// Method: one key of a design with a declared row is written in another way, and the change is named and weighed.
@Suite struct DeclaredRowDiffTests {
  private static let scan = "{scan: job, in: [running], older: 10m, do: [{write: job, from: [running], to: open}]}"
  private static let base = """
    rows: {job: {by: id, states: [open, running, done, void], initial: open}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{write: job, from: [open], to: running, else: []}, {effect: mail}, {write: job, to: done}]}
      janitor: {trigger: every 5m, do: [{compute: plan}, \(scan)]}
    expect: {ends: {job: [done]}, implies: [{if: {job: done}, then: mail}]}
    """

  @Test(
    arguments: [
      (", void", "", .breaking, "no longer has the state `void`"),
      (", void", ", void, held", .risky, "has the new state `held`"),
      ("initial: open", "initial: void", .risky, "has `initial: void` instead of `open`"),
      ("from: [open]", "from: [open, void]", .risky, "has `from: [open, void]` at `job` instead of `open`"),
      ("older: 10m", "older: 1m", .risky, "`older: 1m`"),
      (", \(scan)", "", .risky, "no longer handles `scan job`"),
      (", {write: job, to: done}", "", .risky, "no longer has the step `write: job`"),
      ("job: [done]", "job: [done, void]", .risky, "no longer has to end in `done`"),
      ("then: mail", "not: mail", .risky, "no longer have to satisfy `if job=done then mail`"),
    ] as [(String, String, DesignChange.Weight, String)])
  func `the change is named and weighed`(_ old: String, _ new: String, _ weight: DesignChange.Weight, _ words: String)
    throws
  {
    let before = try #require(GraphReader.decode(Self.base, file: "old.yaml").graph)
    let after = try #require(GraphReader.decode(Self.base.replacing(old, with: new), file: "new.yaml").graph)
    let changes = DesignDiff(from: before, to: after).changes
    #expect(changes.contains { $0.weight == weight && $0.change.contains(words) }, "\(changes.map(\.change))")
  }
}
