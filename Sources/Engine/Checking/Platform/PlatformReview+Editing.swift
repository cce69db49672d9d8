import DesignRules
import Documents
import GraphFile
import Primitives
import ProgressGraph

extension PlatformReview {
  /// The place that a user should edit to change a node or channel.
  ///
  /// In this order: a property that the overlay overrides, a property that causes a finding, the entry in the overlay,
  /// the source of a guessed step, and the place of any other finding.
  func spanToEdit(_ place: Edge.End) -> SourceSpan? {
    let (section, name) =
      switch place {
      case .node(let node): ("nodes", graph[node].name)
      case .channel(let channel): ("channels", graph[channel].name)
      }
    if let overridden = reading.remarks.first(where: { $0.topic == .undeployed && $0.subject == name }) {
      return overridden.span
    }
    // With `hasGoals: false` only the rules for infrastructure files run, and they point at the property to change.
    let imported = ImportedDesign(graph, sources, hasGoals: false, remarks: reading.remarks)
    let open = RuleBook.judge(imported, RuleOptions()).filter {
      $0.because == nil && $0.code != RuleBook.unusedWaiverCode
    }
    let atProperty = open.filter { finding in
      guard let path = finding.place.settingPath(in: graph) else { return false }
      // A path into a `trigger` ends at the channel's name if it means the whole mapping.
      let isProperty = path[2] != "trigger" || path.dropFirst(3).drop { $0 == "0" }.count > 1
      return isProperty && (finding.subject == name || path.starts(with: [section, name]))
    }
    return worst(of: atProperty) ?? sources.span(inOverlay: section, name) ?? guess(at: place)
      ?? worst(of: open.filter { $0.subject == name })
  }

  private func worst(of findings: [Finding]) -> SourceSpan? {
    (findings.first { $0.grade == .error } ?? findings.last).map { sources.span(of: $0.place) }
  }

  private func guess(at place: Edge.End) -> SourceSpan? {
    guard case .node(let node) = place else { return nil }
    let guesses = graph.stepIDs.filter { graph[graph[$0].handler].node == node && sources.origin(of: $0) == .guess }
    return guesses.map { sources.span(of: $0) }.first { $0.line != sources.span(of: node).line }
  }
}
