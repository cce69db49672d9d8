import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Decides whether a search has made the runs that would show a rule's finding (docs/rules.md#rules-and-runs). Only
/// then can it refute the finding, or show that all of its risk is tolerated.
final class FindingCoverage {
  let index: GraphIndex
  private let report: GraphReport
  private let search: SearchReport
  private var graph: Graph { index.graph }

  /// Nil if the search has left out runs that could show any finding.
  init?(of report: GraphReport, about graph: Graph) {
    // The search of a template skips faults, and its steps may be guesses.
    guard let search = report.search, !graph.isOnPlatform else { return nil }
    (index, self.report, self.search) = (GraphIndex(graph), report, search)
    guard isSearchWhole else { return nil }
  }

  func hasTested(_ finding: Diagnostic) -> Bool {
    guard let guide = RuleBook.guide(to: finding.code), guide.isRefutable, let cause = guide.cause else { return false }
    let handlers = handlers(of: finding)
    return wasTried(cause) && wereReached(handlers) && areFaulted(handlers)
  }

  /// All handlers of the nodes that the finding names, and those that have an effect that it names.
  func handlers(of finding: Diagnostic) -> [HandlerID] {
    let names = [finding.subject] + finding.names
    return names.compactMap(index.node(named:)).flatMap { graph[$0].handlers }
      + graph.steps.filter { $0.verb.ownEffect.map { names.contains(graph[$0]) } ?? false }.map(\.handler)
  }

  private var isSearchWhole: Bool {
    // These only bound repetitions and combinations of faults. Any other heuristic skips single faults, paths or later
    // requests, or drops what a run has shown.
    let harmless: [Omission] = [
      .laterAppend, .repeatedKill, .unpaired, .laterRepetition, .beforeRace, .sameRaces, .notReordered, .raceOrder,
    ]
    return search.faults > 0 && !report.isOpen && !search.isBounded
      && search.omissions.entries.allSatisfy { $0.reason.soundness == .exact || harmless.contains($0.reason) }
  }

  /// A branch that no run takes does no harm, but an input, handler or effect that none reaches was not tested.
  private func wereReached(_ handlers: [HandlerID]) -> Bool {
    guard let edges = missing("edges"), let missing = missing("steps") else { return false }
    let inputs = handlers.map { " -> \(graph[graph[$0].node].name)" }
    guard !edges.contains(where: { inputs.contains(where: $0.hasSuffix) }) else { return false }
    let texts = FaultText(graph: graph)
    return handlers.flatMap(index.steps(of:)).allSatisfy {
      !index[$0].isCertain && graph[$0].effect == nil || !missing.contains(texts.path(of: $0))
    }
  }

  private func missing(_ part: String) -> [String]? { report.coverage?.parts.first { $0.name == part }?.missing }

  private func wasTried(_ cause: RuleCause) -> Bool {
    func struck(_ keywords: FaultKeyword...) -> Bool {
      keywords.allSatisfy { report.coverage?.injected.contains($0) == true }
    }
    return switch cause {
    // An outage beyond `max_outage` may be what uses up the retries.
    case .failure: struck(.crash, .poison) && graph.maxOutage == nil
    case .splitWork: struck(.crash, .poison)
    case .repetition: struck(.crash, .drop, .duplicate)
    case .race: search.races?.orders ?? 0 > 1
    case .forgottenKey, .slowWork, .logLoss, .batchFailure, .sharedKey, .reordering, .lag: false
    }
  }

  /// False if the search spares one of the handlers, or may need its one fault to start some of their work.
  private func areFaulted(_ handlers: [HandlerID]) -> Bool {
    let recovery = graph.stepIDs.filter { index[$0].role != .forward && !graph[$0].verb.endsHandler }
    let deadLetters = graph.channelIDs.flatMap(index.deadLetters(of:))
    let afterFault = index.flow().reached(
      from: recovery.compactMap(index.vertex(after:)) + deadLetters.map(index.vertex(of:)))
    return !handlers.isEmpty
      && handlers.allSatisfy { handler in
        let node = graph[graph[handler].node]
        return !node.isManaged && node.kind != .client && !afterFault.contains(handler.index)
          && !recovery.contains { graph[$0].handler == handler }
      }
  }
}
