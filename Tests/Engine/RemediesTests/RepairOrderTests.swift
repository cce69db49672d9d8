import DesignRules
import Documents
import Results
import Testing

@testable import Remedies

/// Method: the search runs against a goal that answers from a table, so that each preference is tested alone.
struct RepairOrderTests {
  private struct Edit {
    var ends = ["first"]
    var adds: [String] = []
    var pattern: RemedyPattern?
    var kind = RemedyKind.instances
    var behavior: [BehaviorChange] = []
  }

  private final class TableGoal: SerialGoal {
    struct Result: Trial {
      let draft: Draft
      let problems: [String]
    }

    let isStopped = false
    private let edits: [Edit]
    private(set) var compared: Set<[Int]> = []

    init(_ edits: [Edit]) { self.edits = edits }

    func positions(in draft: Draft) -> [Int] { draft.changes.compactMap { Int($0.subject) } }

    func result(_ draft: Draft) -> Result {
      let made = positions(in: draft).map { edits[$0] }
      let all = ["first", "second"] + made.flatMap(\.adds)
      return Result(draft: draft, problems: all.filter { !made.flatMap(\.ends).contains($0) })
    }

    func proposals(against problem: String, in trial: Result) -> [Proposal] {
      edits.enumerated().filter { $1.ends.contains(problem) }.map { position, edit in
        var change = Change(edit.kind, "\(position)", [.set(.node("n\(position)"), "instances", .count(2))])
        change.pattern = edit.pattern
        return [change]
      }
    }

    func trials(of drafts: some Sequence<Draft>, against problem: String, in trial: Result) -> [Result] {
      drafts.map(result)
    }

    func trial(of draft: Draft, noWorseThan trial: Result) -> Result? {
      result(draft).isNoWorse(than: trial) ? result(draft) : nil
    }

    func behaviorChanges(in trial: Result) -> [BehaviorChange] {
      compared.insert(positions(in: trial.draft))
      return positions(in: trial.draft).flatMap { edits[$0].behavior }
    }
  }

  private static let design = """
    nodes:
      web: {kind: client, do: [{call: n0}, {call: n1}, {call: n2}]}
      n0: {do: [{read: a}]}
      n1: {do: [{read: b}]}
      n2: {do: [{read: c}]}
    """
  private static let drop = BehaviorChange.dropsWork(effect: "debit", shared: ["account_id"])
  private static let answer = BehaviorChange.changesAnswer(caller: "web", before: "an error", after: "ok")

  private func search(_ edits: Edit...) throws -> (taken: [Int], obstacle: BehaviorChange?, compared: Set<[Int]>) {
    let original = try #require(Draft(load(Self.design)))
    let goal = TableGoal(edits)
    var search = RepairSearch(goal)
    let chain = search.repair(goal.result(original))
    let least = search.pruned(try #require(chain.last), of: original)
    return (goal.positions(in: least.draft), search.ruledOut["first"], goal.compared)
  }

  @Test func `two patterns come before one setting that ends both problems`() throws {
    let found = try search(
      Edit(ends: ["first", "second"]), Edit(pattern: .outbox), Edit(ends: ["second"], pattern: .inbox))
    #expect(found.taken == [1, 2])
    #expect(found.compared == [[1], [1, 2]])
  }

  @Test func `a pattern that needs a second edit comes before a setting`() throws {
    #expect(try search(Edit(), Edit(adds: ["third"], pattern: .outbox), Edit(ends: ["third"])).taken == [1, 2])
  }

  @Test func `a dropped guarantee is restored before a pattern, and a compensation is the last pattern`() throws {
    #expect(try search(Edit(kind: .confirmation), Edit(pattern: .outbox)).taken == [0])
    #expect(try search(Edit(pattern: .saga, kind: .undo), Edit(pattern: .namedRun)).taken == [1])
  }

  @Test func `an edit that drops work is never taken, and is named as the obstacle`() throws {
    let harmful = Edit(pattern: .idempotencyKey, behavior: [Self.drop])
    let alone = try search(harmful)
    #expect(alone.taken.isEmpty && alone.obstacle == Self.drop)
    #expect(try search(harmful, Edit()).taken == [1])
    #expect(try search(Edit(adds: ["third"]), Edit(ends: ["third"], behavior: [Self.drop])).taken.isEmpty)
  }

  @Test func `an edit that changes the answer is taken only if no other helps`() throws {
    let changing = Edit(pattern: .storeThenReply, behavior: [Self.answer])
    #expect(try search(changing, Edit(kind: .durable)).taken == [1])
    #expect(try search(changing).taken == [0])
  }
}
