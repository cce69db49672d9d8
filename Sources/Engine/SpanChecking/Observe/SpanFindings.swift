import Checking
import DesignRules
import GraphFile
import LabEngine
import Observing
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// Grades what the spans show, and places it in the design.
struct SpanFindings {
  private struct Entry {
    /// Without a grade it is a note.
    var finding: Finding
    var occurrences = Occurrences()
    /// True if only the doubt keeps it from being an error.
    var isGuess = false
  }

  private let design: ObservedDesign
  private let tally: Tally
  private let words: DeviationWords
  private let isComplete: Bool
  private let isFocused: Bool

  init(_ analysis: SpanAnalysis, isComplete: Bool) {
    (design, tally, words) = (analysis.design, analysis.tally, DeviationWords(analysis))
    (self.isComplete, isFocused) = (isComplete, analysis.options.focus != nil)
  }

  private var graph: Graph { design.graph }

  /// The most severe first, and anomalies before the differences that may explain them.
  func located(in loaded: LoadedGraph, _ rules: RuleOptions) -> [(Diagnostic, Occurrences)] {
    var entries = tally.deviations.compactMap(entry)
    if tally.triggerCount > 0, !isFocused { entries += absences + selectors }
    entries = entries.compactMap { entry in
      rules.regraded(entry.finding).map { Entry(finding: $0, occurrences: entry.occurrences, isGuess: entry.isGuess) }
    }
    // Another recording may need a waiver that this one does not.
    let findings = Waivers(graph, rules).apply(to: entries.map(\.finding)) { _ in false }
    var lines = QuotedLines(source: loaded.decoded.source)
    let all = findings.enumerated().map { position, finding in
      var diagnostic = Diagnostic(finding, loaded.decoded.sources, quoting: &lines)
      let entry = position < entries.count ? entries[position] : Entry(finding: finding)
      if finding.grade == nil { diagnostic.severity = .note }
      diagnostic.isGuess = entry.isGuess
      return (diagnostic, entry.occurrences)
    }
    return all.sorted { left, right in
      if left.0.severity != right.0.severity { return left.0.severity > right.0.severity }
      let areRules = (left.0.code.hasPrefix("HW"), right.0.code.hasPrefix("HW"))
      return areRules.0 == areRules.1 ? left.0.stands(before: right.0) : areRules.1
    }
  }

  private func entry(for deviation: Deviation) -> Entry? {
    guard let (found, isProven) = tally.occurrences(of: deviation, isComplete: isComplete),
      var finding = words.finding(on: deviation, extent: found.extent)
    else { return nil }
    let bound = isComplete ? "" : "at least "
    if case .anomaly(let code, let subject, let handler, let step) = deviation {
      finding.message += " for \(bound)\(counted(found.count, code == .ooo ? "message" : "trigger"))"
      let anomaly = Anomaly(code, about: subject, in: handler, at: step)
      let violated = design.catalogue.expectations.filter { design.catalogue.concerns(anomaly, $0) }
      let names = enumerated(violated.map { "`\($0.name(in: graph))`" }, limit: 3)
      let verb = !isProven ? "may" : violated.count == 1 ? "does" : "do"
      finding.message += violated.isEmpty ? "; no expectation forbids that" : "; \(names) \(verb) not hold"
      finding.grade = violated.isEmpty ? .warning : .error
      finding.because = tolerance(of: anomaly)?.because
    } else if case .unknownService(let name) = deviation {
      return isOnEdge(name) ? nil : Entry(finding: finding, occurrences: found)
    } else {
      finding.message += " (\(bound)\(found.count == 1 ? "once" : "\(found.count) times"))"
    }
    if case .forbidden(let name, let step) = deviation {
      finding.because = tolerance(of: Anomaly(.state, about: .effect(name), in: graph[step].handler, at: step))?.because
    }
    let isGuess = !isProven && finding.grade == .error
    if isGuess {
      finding.message += isComplete ? "; this depends on a guess" : "; this depends on a guess or a missing span"
      finding.grade = .warning
    }
    return Entry(finding: finding, occurrences: found, isGuess: isGuess)
  }

  private func isOnEdge(_ service: UInt32) -> Bool { words.connectedServices.contains(service) }

  /// Spans do not always tell which record led to the work, so every channel that can lead to it counts.
  private func tolerance(of anomaly: Anomaly) -> Expectations.Tolerance? {
    let named = graph.expectations.tolerate.compactMap { $0.subject.flatMap { graph.channel(named: graph[$0]) } }
    let place = anomaly.handler.map { graph[graph[$0].node].name } ?? anomaly.subject.name(in: graph)
    let channels = named.filter { graph.names(downstreamOf: $0).contains(place) }
    return design.catalogue.tolerance(of: anomaly, after: channels) {
      design.catalogue.concerns(anomaly, .eventually($0))
    }
  }

  // MARK: What never occurs

  private var absences: [Entry] {
    let mandatory = graph.stepIDs.filter { design[$0].isMandatory }
    var entries = mandatory.compactMap(absence)
    for handler in graph.handlerIDs {
      let node = graph[handler].node
      // Only the first gap of a path is named.
      func isFed(_ step: StepID) -> Bool { design[step].isMandatory && tally.steps[step.index].isSeen }
      for channel in graph[handler].channels
      where !tally.channelsRead[handler.index].contains(channel)
        && design.index.publishers(to: channel).contains(where: isFed)
      {
        let message = "no span shows that `\(graph[node].name)` reads `\(graph[channel].name)`"
        entries.append(note(on: node, message, key: "trigger", names: [graph[channel].name]))
      }
      if graph[node].kind != .external, !tally.nodes[node.index].hasSpans,
        design.index.callers(of: handler).contains(where: isFed), entries.last?.finding.subject != graph[node].name
      {
        entries.append(note(on: node, "`\(graph[node].name)` is called, but has no spans"))
      }
    }
    return entries
  }

  private func note(on node: NodeID, _ message: String, key: String? = nil, names: [String] = []) -> Entry {
    let fix = "add its spans to the input, or name them under `spans`"
    return Entry(
      finding: Finding(graph[node].name, message, at: .node(node, key: key), names: names, code: "HW602", fix: fix))
  }

  private func absence(of step: StepID) -> Entry? {
    let (node, verb) = (design[step].node, graph[step].verb)
    var isMapped = design[step].hasSelector || verb.ownEffect == nil
    if case .write = verb, tally.nodes[node.index].hasQueries { isMapped = true }
    guard isMapped, !tally.steps[step.index].isSeen, tally.nodes[node.index].hasSpans else { return nil }
    let finished = tally.finished[graph[step].handler.index]
    // A relay sends the messages of a transaction, and a repeated request skips protected work.
    let mayBeElsewhere = verb.output != nil && (design.isTransactional(step) || graph[node].kind == .stream)
    let mayBeRenamed =
      verb.ownEffect != nil && !design[step].hasSelector
      && tally.deviations.contains {
        if case .unknownStatement(node, _) = $0 { return true }
        return if case .unknownAccess(node, _, true) = $0 { true } else { false }
      }
    let isProven = isComplete && finished != nil && !mayBeElsewhere && !mayBeRenamed && graph[node].busy != .join
    let finding = Finding(
      graph[node].name,
      "no span shows `\(graph.fullName(of: step))`" + (finished == nil ? "" : ", although its handler ran to its end"),
      at: .step(step), names: [graph[step].label], code: "HW602", grade: isProven ? .error : nil,
      fix: "remove the step from the design, or name its span under `spans`")
    return Entry(finding: finding, occurrences: finished.map(Occurrences.init) ?? Occurrences())
  }

  // MARK: Selectors

  private var selectors: [Entry] {
    func warning(_ subject: String, _ message: String, at span: SourceSpan, fix: String) -> Entry {
      Entry(finding: Finding(subject, message, at: .text(span), code: "HW606", grade: .warning, fix: fix))
    }
    let forbidden = graph.expectations.forbidden.flatMap(design.steps)
    let compare = "compare it with the attributes of a span; `*` stands for any text"
    var entries: [Entry] = []
    for (position, selector) in design.mapping.selectors.enumerated() {
      let own = name(of: selector.part)
      if !tally.isSelectorUsed[position] {
        // The span of an effect under `never` is meant to be absent.
        if case .step(let step)? = selector.part, forbidden.contains(step) { continue }
        entries.append(warning(own, "this selector of `\(own)` matches no span", at: selector.span, fix: compare))
      } else if let rival = tally.rivals[position] {
        let message = "a span fits both `\(name(of: design.mapping.selectors[rival].part))` and `\(own)`"
        entries.append(warning(own, message, at: selector.span, fix: "add an attribute that tells them apart"))
      }
    }
    for (field, isSeen) in zip(design.mapping.fields, tally.isFieldSeen) where !isSeen {
      entries.append(warning(field.name, "no span has the field `\(field.name)`", at: field.span, fix: compare))
    }
    return entries
  }

  private func name(of part: SpanMapping.Part?) -> String {
    switch part {
    case nil: "ignore"
    case .node(let node): graph[node].name
    case .channel(let channel): graph[channel].name
    case .handler(let handler): "\(graph[graph[handler].node].name).\(graph[handler].name ?? "do")"
    case .step(let step): graph.fullName(of: step)
    }
  }
}
