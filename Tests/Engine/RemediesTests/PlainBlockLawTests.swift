import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Testing

@testable import Remedies

/// Method: every step of a design gets a plain block of its own, which must change no finding and no metric.
@Suite struct PlainBlockLawTests {
  @Test func `a plain block changes nothing in the examples of the rules`() {
    Law.check(RuleBook.guides.flatMap { [$0.failing, $0.passing] }, minimumPercent: 90) { try compare($0) }
  }

  @Test func `a plain block changes nothing in the library`() {
    Law.check(Sweep.sample(library), minimumPercent: 70) { try compare(libraryText($0)) }
  }

  @Test func `a plain block changes nothing in random designs`() {
    Law.check(Sweep.seeds(500, small: 50), minimumPercent: 70) {
      try compare(RandomNesting(seed: $0, isRetried: true).text)
    }
  }

  private func compare(_ text: String) throws -> Law.Outcome {
    let draft = try #require(Draft(load(text)))
    let graph = draft.graph
    var wrapped = draft.text
    // The innermost first, because a block changes the paths below it. An `undo` is a single step.
    let paths = graph.stepIDs.map(graph.path).filter { $0.last != "undo" }.sorted { $0.count > $1.count }
    for path in paths { try? wrapped.group(path, through: path, under: "do") }
    guard let other = draft.replacingText(by: wrapped.bytes)?.graph, other.steps.count > graph.steps.count else {
      return .skipped("the design allows no block at some step")
    }
    let (before, after) = (results(of: graph), results(of: other))
    #expect(Set(before).symmetricDifference(after).sorted() == [], "\(text)")
    return .checked
  }

  private func results(of graph: Graph) -> [String] {
    // The labels of blocks are numbered, so more blocks change them.
    RuleBook.judge(graph).map {
      "\($0.code) \($0.grade?.rawValue ?? "") \($0.message)".replacing(/`do-\d+`/, with: "`do`")
    }
      + CouplingReport(graph).metrics.map { "\(type(of: $0).card.id) \($0.value(in: graph))" }
  }
}
