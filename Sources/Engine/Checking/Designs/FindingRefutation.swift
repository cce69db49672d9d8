import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Lowers a rule's error to a warning if the search tried its cause, and no run shows what it predicts
/// (docs/rules.md#rules-and-runs). In any doubt the error stays.
struct FindingRefutation {
  private let index: GraphIndex
  private let report: GraphReport
  private let search: SearchReport
  private var graph: Graph { index.graph }

  static func apply(to report: inout GraphReport, about graph: Graph, _ options: RuleOptions?) {
    // The search of a template skips faults, and its steps may be guesses.
    guard let options, let search = report.search, !graph.isOnPlatform else { return }
    let errors = report.findings.enumerated().filter { _, finding in
      finding.severity == .error && !finding.isSuppressed && !options.setsGrade(of: finding.code)
    }
    guard !errors.isEmpty else { return }
    let refutation = FindingRefutation(index: GraphIndex(graph), report: report, search: search)
    guard refutation.isSearchWhole else { return }
    for (position, finding) in errors where refutation.refutes(finding) {
      report.findings[position].severity = .warning
      report.findings[position].message += " (only a warning: the search tried this, and it broke no expectation)"
    }
  }

  private func refutes(_ finding: Diagnostic) -> Bool {
    guard let guide = RuleBook.guide(to: finding.code), guide.isRefutable, let cause = guide.cause else { return false }
    let handlers = handlers(of: finding)
    return wasTried(cause) && wereReached(handlers) && !guide.anomalies.contains { wasSeen($0, in: handlers) }
      && areFaulted(handlers)
  }

  /// All handlers of the nodes that the finding names, and those that have an effect that it names.
  private func handlers(of finding: Diagnostic) -> [HandlerID] {
    let names = [finding.subject] + finding.names
    return names.compactMap(index.node(named:)).flatMap { graph[$0].handlers }
      + graph.steps.filter { $0.verb.ownEffect.map { names.contains(graph[$0]) } ?? false }.map(\.handler)
  }

  // MARK: Coverage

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
    case .slowWork, .logLoss, .batchFailure, .sharedKey, .reordering, .lag: false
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

  // MARK: Runs

  /// Any run with the code counts, whatever its subject: a mistake often does its damage in another node.
  private func wasSeen(_ code: AnomalyCode, in handlers: [HandlerID]) -> Bool {
    search.violations.contains { $0.code == code } || report.scenarios.contains { $0.outcome.contains(code) }
      || report.regressions.contains { $0.codes.contains(code) }
      || search.observed.contains { $0.code == code } && !isOnlyDelayed(code, in: handlers)
  }

  /// Poison leaves work half done in every design. If `all_or_none` judges that work and holds, it is parked or
  /// waiting, and can still be finished. That is not so after a `fail`, which a redrive would only repeat.
  private func isOnlyDelayed(_ code: AnomalyCode, in handlers: [HandlerID]) -> Bool {
    guard !graph.steps.contains(where: { $0.verb.endsHandler && !$0.verb.isStop }),
      !graph.expectations.tolerate.contains(where: { $0.covers(code) })
    else { return false }
    let held = report.expectations.filter(\.holds).map(\.name)
    func holds(_ expectation: Expectation) -> Bool { held.contains(expectation.name(in: graph)) }
    if code == .partial { return handlers.contains { holds(.wholeHandler($0)) } }
    let groups = graph.expectations.allOrNone
    return code == .saga && !groups.isEmpty && groups.allSatisfy { holds(.allOrNone($0)) }
  }
}
