import GraphFile
public import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results

/// HW909: a file that does not say by which field an effect or an implication counts
/// (Tests/Engine/OutcomeTests/README.md#several-readings).
extension GraphReport {
  /// Judges the runs without faults by each other reading, and names the lines that settle those that differ.
  ///
  /// It is not part of `Lab.check`, which also judges every candidate of a fix.
  public mutating func compareReadings(
    of loaded: LoadedGraph, _ checked: CheckOptions, pace: @escaping @Sendable () -> Pace = { .goOn }
  ) {
    guard let graph = loaded.graph, !loaded.isImported, checked.faults > 0 else { return }
    let ambiguities = Ambiguity.all(in: graph)
    guard let most = ambiguities.map(\.fields.count).max() else { return }
    var options = CheckOptions(run: checked.run)
    (options.onlySites, options.skipsRaces, options.studiesOutages, options.isTraced) = ([], true, false, false)
    options.omittedScenarios = Set(graph.scenarios.map(\.name))
    // One trial has the same reading of all of them, since each expectation is judged by itself.
    var broken: [[Bool]] = []
    for reading in 0..<most {
      var edited = loaded.decoded
      let variant = reading == 0 ? graph : ambiguities.reduce(graph) { $1.stating(reading, in: $0) }
      edited.graph = variant
      let report = Lab.check(LoadedGraph(file: loaded.file, graph: variant, diagnostics: [], decoded: edited), options)
      {
        _ in pace()
      }
      guard pace() == .goOn else { return }
      let names = report.expectations.filter(\.isBroken).map(\.name)
      broken.append(ambiguities.map { names.contains($0.expectation.name(in: variant)) })
    }
    for (position, ambiguity) in ambiguities.enumerated() {
      let differing = ambiguity.fields.indices.filter { broken[$0][position] != broken[0][position] }
      if !differing.isEmpty {
        note(ambiguity, readings: [0] + differing, isBroken: broken[0][position], in: loaded, graph)
      }
    }
  }

  private mutating func note(
    _ ambiguity: Ambiguity, readings: [Int], isBroken: Bool, in loaded: LoadedGraph, _ graph: Graph
  ) {
    let scopes = readings.map { ambiguity.fields[$0].map { "each `\(graph[$0])`" } ?? "each request" }
    let others = scopes.dropFirst().joined(separator: " or ")
    let lines = readings.map { "`\(ambiguity.line(stating: $0, in: graph))`" }.joined(separator: " or ")
    guard !isBroken else {
      let position = position(ofExpectation: ambiguity.expectation.name(in: graph))
      expectations[position].origin = "judged for \(scopes[0]); for \(others) it holds without faults. State \(lines)"
      return
    }
    let sources = loaded.decoded.sources
    let span = ambiguity.step.map { sources.span(of: $0) } ?? sources.span(at: ambiguity.path) ?? .fileStart
    diagnostics.append(
      Diagnostic(
        code: Lab.severalReadingsCode, severity: .warning,
        message: "`\(ambiguity.subject)` is judged for \(scopes[0]); for \(others) it would fail with no fault",
        hint: "say which one is meant: \(lines)", span: SourceSpan(span, in: loaded.decoded.source)))
  }
}

extension Lab {
  static let severalReadingsCode = "HW909"
}

/// An expectation that has several readings.
private struct Ambiguity {
  let expectation: Expectation
  /// The effect, or the text of the implication.
  let subject: String
  /// The deciding one first; nil stands for the request.
  let fields: [NameID?]
  /// The first step with the effect.
  var step: StepID?
  var path: [String] = []

  static func all(in graph: Graph) -> [Ambiguity] {
    let expected = graph.expectations
    let effects = expected.values.filter { !$0.otherReadings.isEmpty }.compactMap { value -> Ambiguity? in
      let isOnce = expected.once.contains(value.effect)
      guard isOnce || expected.atMostOnce.contains(value.effect), value.isOncePerValue || value.source == .key,
        let step = graph.stepIDs.first(where: { graph[$0].effect == value.effect })
      else { return nil }
      return Ambiguity(
        expectation: isOnce ? .once(value.effect) : .atMostOnce(value.effect), subject: graph[value.effect],
        fields: [value.field] + value.otherReadings, step: step)
    }
    let implications = expected.implies.enumerated().map { position, implication in
      Ambiguity(
        expectation: .implies(position), subject: graph.text(of: implication), fields: graph.readings(of: implication),
        path: ["expect", "implies", "\(position)"])
    }
    // The items of one request are compared with each other in any case.
    return (effects + implications).filter {
      $0.fields.count > 1 && $0.fields.allSatisfy { graph.itemField($0) == nil }
    }
  }

  /// The design with this reading written into it; unchanged if there are fewer.
  func stating(_ reading: Int, in design: Graph) -> Graph {
    guard reading < fields.count else { return design }
    var graph = design
    if case .implies(let position) = expectation {
      graph.expectations.implies[position].scope = .init(field: fields[reading])
    } else if let effect = step.flatMap({ graph[$0].effect }) {
      if !graph.names.contains("none") { graph.names.append("none") }
      let field = fields[reading] ?? NameID(graph.names.firstIndex(of: "none") ?? 0)
      graph.expectations.values.removeAll { $0.effect == effect }
      graph.expectations.values.append(
        EffectValue(effect, by: field, from: fields[reading] == nil ? .statedRequest : .stated))
    }
    return graph
  }

  func line(stating reading: Int, in graph: Graph) -> String {
    let field = fields[reading].map { graph[$0] } ?? "none"
    if case .implies = expectation { return "by: \(field)" }
    return "\(expectation.name(in: graph).prefix { $0 != " " }): [{\(subject): \(field)}]"
  }
}
