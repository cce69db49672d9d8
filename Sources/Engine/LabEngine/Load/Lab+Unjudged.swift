import GraphFile
import ProgressGraph
package import Properties
package import Results

/// Warnings for `answers` and `drains` expectations that a check never exercised.
extension Lab {
  /// The code of the warning that no run tested an expectation.
  public static let neverReachedCode = "HW902"

  package static func warnings(onUnjudged scenario: ScenarioReport, in loaded: LoadedGraph) -> [Diagnostic] {
    guard let load = scenario.load, scenario.isComplete, let first = loaded.firstLoadExpectation else { return [] }
    let place = "in scenario `\(scenario.name)`"
    guard load.afterwards != nil else {
      return unjudged(first, "\(place) a fault never ends", hint: "give the fault a duration", in: loaded)
    }
    return load.answers.enumerated().filter { $1.isExpected && $1.judgedFrom == nil }.flatMap { position, answers in
      answers.whole.outcomes.started == 0
        ? unjudged(
          .answers(position), "\(place) nobody waits for an answer of `\(answers.node)`",
          hint: "for a channel's consumer, use `drains` instead", in: loaded)
        : unjudged(
          .answers(position), "\(place) the load ends too early",
          hint: "continue the load for longer than `recovers` after the last fault and the last change of rate",
          in: loaded)
    }
  }

  package static func warnings(onMissingLoadIn loaded: LoadedGraph) -> [Diagnostic] {
    guard let first = loaded.firstLoadExpectation else { return [] }
    let hint = "add a scenario with a `load` such as `50/s for 1m`, or run `headway load`"
    return unjudged(first, "no scenario has more than two triggers", hint: hint, in: loaded)
  }

  private static func unjudged(_ expectation: Expectation, _ cause: String, hint: String, in loaded: LoadedGraph)
    -> [Diagnostic]
  {
    guard let graph = loaded.graph, let span = loaded.span(of: expectation) else { return [] }
    // Baseline files identify a known warning by its message, so this wording must not change.
    let message = "\(cause): `\(expectation.name(in: graph))` has nothing to judge"
    return [Diagnostic(code: neverReachedCode, severity: .warning, message: message, hint: hint, span: span)]
  }
}

extension LoadedGraph {
  fileprivate var firstLoadExpectation: Expectation? {
    graph?.expectations.answers.isEmpty == false
      ? .answers(0) : graph?.expectations.drains.first.map { .drains($0.channel) }
  }

  /// The source span of an `answers` or `drains` expectation; nil for any other.
  package func span(of expectation: Expectation) -> SourceSpan? {
    var path: [String]?
    if case .answers(let position) = expectation { path = ["expect", "answers", "\(position)"] }
    if case .drains(let channel) = expectation, let graph { path = ["expect", "drains", graph[channel].name] }
    return path.flatMap(decoded.sources.span).map { SourceSpan($0, in: decoded.source) }
  }
}
