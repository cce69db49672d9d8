import CouplingAnalysis
import CouplingRuns
import GraphDrawing
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: the effects that the runs of a whole check repeat are compared with what `coupling` and the map say.
@Suite struct RepeatLawTests {
  /// By input: one difference, and its reason.
  private static let exceptions: [String: (String, Comment)] = [
    "video-transcode/one-function.yaml": (
      "only the map repeats published", "the step has no key, but a second attempt exceeds `max_runtime` before it"
    ),
    "late-cache-fill/fill-if-untouched.yaml": (
      """
      coupling misses entry under ["{duplicate: user -> api}", \
      "{hold: api, before: get/entry, until: update/entry, nth: 2}", \
      "{hold: api, after: update/entry, until: get/entry}"]
      """, "its estimate trusts the conditional write, so it tries no race with a duplicate"
    ),
  ]

  @Test func `coupling, the map and check agree about the library`() {
    Law.check(Library.measuredSample, minimumPercent: 90) { try compare(Library.text($0), named: $0) }
  }

  @Test func `a repeated message that only ends a wait is no harm`() throws {
    let answers = try RepeatAnswers(Library.text("checkout/choreographed-saga.yaml"))
    #expect(Set(answers.repeats.map(\.effect)) == ["email"])
  }

  @Test func `coupling, the map and check agree about random designs`() {
    Law.check(Sweep.seeds(300, small: [1, 2, 6]), minimumPercent: 60, enough: 9) { seed in
      var plain = RandomGraph(seed: seed)
      let text =
        switch seed % 6 {
        case 0: seed.isMultiple(of: 12) ? RandomStates.text(seed: seed, isTiny: true) : plain.text()
        case 1: RandomSystem.text(seed: seed)
        case 2: RandomWorkflow.text(seed: seed)
        case 3: RandomWorkflow.branchingText(seed: seed)
        case 4: RandomConsumers.text(seed: seed)
        default: RandomRows.text(seed: seed, isTiny: true)
        }
      return try compare(text, named: "seed \(seed)\n\(text)", stateLimit: 1_500)
    }
  }

  private func compare(_ text: String, named name: String, stateLimit: Int? = nil) throws -> Law.Outcome {
    let answers = try RepeatAnswers(text, stateLimit: stateLimit)
    guard answers.servers.contains(where: answers.study.report.repeats.isMeasured) else {
      return .skipped("no node was retried")
    }
    var differences = contradictions(in: answers) + misses(in: answers) + missesOfMap(in: answers)
    if answers.study.report.repeats.isComplete { differences += mildVerdicts(in: answers) }
    if answers.search.isComplete { differences += falseAlarms(in: answers) }
    if let (known, reason) = Self.exceptions[String(name.prefix { $0 != "\n" })] {
      withKnownIssue(reason) { #expect(!differences.contains(known)) }
      differences.removeAll { $0 == known }
    }
    #expect(differences.isEmpty, "\(name)")
    guard answers.study.report.repeats.isComplete else { return .skipped("coupling was cut short") }
    return answers.search.isComplete ? .checked : .skipped("the search was cut short")
  }

  /// Between M13, M24 and the claims about retries.
  private func contradictions(in answers: RepeatAnswers) -> [String] {
    let (study, report) = (answers.study, answers.study.report)
    let repeating = answers.servers.filter { study.retry(of: $0).verdict == .repeats }
    let claimed = answers.servers.flatMap { study.retry(of: $0).allEffects }
    return ((report.gap.nodes + report.gap.retried).sorted() == repeating ? [] : ["M13 has other nodes"])
      + claimed.filter { report.exposure.exposure(of: $0) == .safe }.map { "M24 calls \($0) safe" }
  }

  /// Every repeat of the search is in M24, as an estimate if runs were left out, and some node has a warning.
  private func misses(in answers: RepeatAnswers) -> [String] {
    let repeats = answers.study.report.repeats
    let claims = answers.servers.map(answers.study.retry)
    return answers.repeats.grouped(by: \.effect).compactMap { runs in
      let steps = answers.steps(named: runs[0].effect)
      let isShown = steps.contains(where: repeats.isShown)
      // No step of the design writes the rows of a table, so only a claim can name them.
      let isClaimedTable = answers.isTable(runs[0].effect) && claims.contains { $0.allEffects.contains(runs[0].effect) }
      let isTold = isShown || isClaimedTable || !repeats.isComplete && steps.contains(where: repeats.isSuspected)
      let hasWarning = claims.contains { $0.verdict != .safe || $0.isDoubtful }
      return isTold && hasWarning ? nil : "coupling misses \(runs[0].effect) under \(runs[0].run.faults.map(\.text))"
    }
  }

  /// A node whose crash repeats its own effect is not safe, and more than a duplicate makes the verdict `repeats`.
  private func mildVerdicts(in answers: RepeatAnswers) -> [String] {
    let graph = answers.graph
    let faultless = answers.repeats.filter(\.run.faults.isEmpty).map(\.effect)
    let retried = answers.servers.map(answers.study.retry).filter { $0.verdict == .repeats }.flatMap(\.allEffects)
    return answers.repeats.compactMap { effect, run -> String? in
      guard answers.isOneRequest(run), !faultless.contains(effect), let fault = run.faults.first?.text else {
        return nil
      }
      if !fault.hasPrefix("{duplicate"), !retried.contains(effect) { return "no retry is said to repeat \(effect)" }
      let owners = eachOnce(answers.steps(named: effect).map { graph[graph[$0].handler].node })
      guard owners.count == 1, fault.hasPrefix("{crash: \(graph[owners[0]].name),") else { return nil }
      return answers.study.retry(of: owners[0]).verdict == .repeats ? nil : "the owner of \(effect) is called safe"
    }.withoutRepeats
  }

  /// The map judges a step alone. So a step that it does not mark may repeat under a new request id, under the key of
  /// another step or request, or after its key is forgotten, but in no other way.
  private func missesOfMap(in answers: RepeatAnswers) -> [String] {
    let graph = answers.graph
    let protections = Protections(GraphIndex(graph))
    return answers.map.compactMap { line in
      guard line.isGuarded, !line.lacksKey, let step = line.id, let effect = line.effect else { return nil }
      let reliesOnID = !protections[step].isEmpty && !protections[step].survivesNewID
      let field = graph[step].effect.flatMap(graph.expectations.countingField)
      let hasOtherKeys = answers.steps(named: effect).count > 1 || field != nil && field != graph[step].verb.identity
      let forgets = graph[graph[graph[step].handler].node].dedupWindow != nil
      let isRepeated = answers.repeats.contains { $0.effect == effect }
      return isRepeated && !reliesOnID && !hasOtherKeys && !forgets ? "the map misses \(effect)" : nil
    }
  }

  private func falseAlarms(in answers: RepeatAnswers) -> [String] {
    let graph = answers.graph
    let index = GraphIndex(graph)
    let repeated = Set(answers.repeats.map(\.effect))
    let shown = graph.stepIDs.filter(answers.study.report.repeats.isShown).compactMap(answers.name)
    // A missing key shows only if the step runs, and its handler runs again.
    let marked = answers.map.filter { line in
      guard line.lacksKey, let step = line.id else { return false }
      let node = graph[graph[step].handler].node
      let alwaysRuns = index[step].isCertain && !index[step].isSkippable && !index.isUnreachable(step)
      let isRerun = graph[node].handlers.count == 1 && answers.study.report.repeats.isMeasured(node)
      return alwaysRuns && index[step].event == nil && isRerun
    }
    return shown.filter { !repeated.contains($0) }.map { "only coupling repeats \($0)" }
      + marked.compactMap(\.effect).filter { !repeated.contains($0) }.map { "only the map repeats \($0)" }
  }
}
