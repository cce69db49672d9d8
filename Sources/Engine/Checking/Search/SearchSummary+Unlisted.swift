import DesignRules
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// HW910: what the defaults would have reported, had no list replaced them.
extension SearchSummary {
  func unlistedViolations(in tally: SearchTally) -> [FoundRun<UnlistedReport>] {
    // The steps of a template are guesses.
    guard !loaded.isImported else { return [] }
    return tally.unlisted.entries.compactMap { _, found, standing in
      let words = words(for: found.value.subject)
      guard let step = words.steps.first, !graph.declares(found.value.code),
        !isWaived(found.value.code, at: words.steps)
      else { return nil }
      let run = reference(to: found)
      let faults = run.faults.texts.joined()
      // Baselines identify a warning by its message, so only the hint names the run.
      let warning = Diagnostic(
        code: Lab.replacedDefaultCode, severity: .warning,
        message: "\(words.damage), and the list under `\(words.list)` replaces the default that forbids that",
        hint: "it happens \(faults.isEmpty ? "with no fault" : "after \(faults)"); "
          + "add \(words.entry) to `\(words.list)`, or tolerate `\(found.value.code.rawValue)` if that is acceptable",
        span: SourceSpan(loaded.decoded.sources.span(of: step), in: loaded.decoded.source))
      var missing: String?
      if case .missing(let name, _) = found.value.subject { missing = graph[name] }
      return FoundRun(
        key: warning.message, standing: standing, value: UnlistedReport(missing: missing, run: run, warning: warning))
    }
  }

  private func words(for subject: UnlistedViolation.Subject) -> (
    damage: String, list: String, entry: String, steps: [StepID]
  ) {
    func steps(of name: NameID) -> [StepID] { graph.stepIDs.filter { graph[$0].effect == name } }
    switch subject {
    case .repeated(let name):
      return ("`\(graph[name])` can happen twice", "once", "`\(graph[name])`", steps(of: name))
    case .missing(let name, let isOnce):
      return ("`\(graph[name])` can be lost", isOnce ? "once" : "eventually", "`\(graph[name])`", steps(of: name))
    case .decision(let step):
      let names = graph.exclusiveBranches(of: step).map(\.name).joined(separator: ", ")
      let node = graph[graph[graph[step].handler].node].name
      return ("`\(node)` can act on two of the branches \(names)", "exclusive", "`[\(names)]`", [step])
    }
  }

  /// True if `allow` accepts a rule that predicts this anomaly, for the effect or for work that leads to it.
  private func isWaived(_ code: AnomalyCode, at steps: [StepID]) -> Bool {
    let waivers = graph.waivers.filter { RuleBook.guide(to: $0.rule)?.anomalies.contains(code) == true }
    guard !waivers.isEmpty else { return false }
    let above = GraphIndex(graph).flow().reversed.reached(from: steps.map { graph[$0].handler.index })
    let places = above.map { vertex in
      vertex < graph.handlers.count
        ? graph[graph.handlers[vertex].node].name : graph.channels[vertex - graph.handlers.count].name
    }
    let names = places + steps.compactMap { graph[$0].effect }.map { graph[$0] }
    return waivers.contains { $0.subject.map(names.contains) ?? true }
  }
}

/// A run that breaks only a default which a list has replaced.
struct UnlistedReport: Equatable, Codable, Sendable {
  /// The effect, if it is missing.
  let missing: String?
  let run: RunSpecification
  let warning: Diagnostic
}

extension Lab {
  static let replacedDefaultCode = "HW910"
}
