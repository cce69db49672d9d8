import Checking
import DesignRules
package import Documents
import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Searching
import Synchronization
import Text

/// States what must hold, and offers the remedies that reports recommend.
extension DesignEditor {
  // MARK: Expectations

  var expectations: EditDialog {
    let own = steps.compactMap { graph[$0].effect }
    let effects = (own.isEmpty ? graph.steps.compactMap(\.effect) : own).withoutRepeats.map { graph[$0] }
    let choices = effects.flatMap { effect in
      [
        expectation("once", of: effect, "exactly once for each request", implied: graph.expectations.once),
        expectation("eventually", of: effect, "on every path, perhaps twice", implied: graph.expectations.eventually),
      ]
    }
    let fields = (graph.workflow.unique + graph.usualLoad.same).withoutRepeats
    let owners = fields.flatMap { field in fields.compactMap { ownership(of: field, by: $0) } }
    let scopes =
      effects.flatMap(countingFields(of:)) + graph.expectations.implies.indices.flatMap(scopes(ofImplication:))
    return .menu("Expect", choices + fields.map { uniqueness(of: graph[$0]) } + owners + scopes)
  }

  /// The readings of an effect that `once` lists without a field.
  private func countingFields(of effect: String) -> [Choice] {
    guard let value = index.name(spelled: effect).flatMap(graph.expectations.value), !value.otherReadings.isEmpty,
      let position = draft.text[["expect", "once"]]?.elements?.firstIndex(where: { $0.text == effect })
    else { return [] }
    return ([value.field] + value.otherReadings).map { field in
      let (word, scope) = (field.map { graph[$0] } ?? "none", field.map { graph[$0] } ?? "request")
      return Choice("count \(effect) for each \(scope)", detail: "the file has several readings") {
        let entry = YamlValue.map([.init(key: effect, value: .string(word))])
        return edit(
          "count \(effect) for each \(scope)", [.set(.path(["expect", "once"]), "\(position)", entry)], as: .setting)
      }
    }
  }

  private func scopes(ofImplication position: Int) -> [Choice] {
    let implication = graph.expectations.implies[position]
    let readings = graph.readings(of: implication)
    // An entry that repeats another one is not among the implications.
    guard readings.count > 1, draft.text[["expect", "implies"]]?.elements?.count == graph.expectations.implies.count
    else { return [] }
    return readings.map { field in
      let title = "judge \(graph.text(of: implication)) for each \(field.map { graph[$0] } ?? "request")"
      return Choice(title, detail: "the file has several readings") {
        let word = YamlValue.string(field.map { graph[$0] } ?? "none")
        return edit(title, [.set(.path(["expect", "implies", "\(position)"]), "by", word)], as: .setting)
      }
    }
  }

  /// Nil if the field has another owner already, or the entry would close a cycle.
  private func ownership(of field: NameID, by owner: NameID) -> Choice? {
    let path = ["workflow", "belongs_to", graph[field]]
    let link = "\(graph[field]) belongs to \(graph[owner])"
    if draft.text[path]?.text == graph[owner] {
      return Choice("no longer \(link)") {
        edit("no longer assume that \(link)", [.remove(draft.text.entry(path))], as: .setting)
      }
    }
    guard draft.text[path] == nil, !graph.fields(sharedWith: [owner]).contains(field) else { return nil }
    return Choice(link, detail: "assume that requests which share the first share the second") {
      let entry = Operation.set(.path(["workflow", "belongs_to"]), graph[field], .string(graph[owner]))
      return edit("assume that \(link)", [entry], as: .setting)
    }
  }

  private func uniqueness(of field: String) -> Choice {
    let path = ["workflow", "unique"]
    if let position = draft.text[path]?.elements?.firstIndex(where: { $0.text == field }) {
      return Choice("no longer unique \(field)") {
        let entry = draft.text.entry(path + [String(position)])
        return edit("no longer assume that \(field) is unique", [.remove(entry)], as: .setting)
      }
    }
    return Choice("unique \(field)", detail: "assume that two requests of one entry point never share it") {
      edit("assume that \(field) is unique", [.append(.path(["workflow"]), "unique", .string(field))], as: .setting)
    }
  }

  private func expectation(_ key: String, of effect: String, _ meaning: String, implied: [NameID]) -> Choice {
    let path = ["expect", key]
    // An element is a name, or a map from names to the fields that they are counted by.
    let written = draft.text.spots.first {
      $0.path.starts(with: path) && $0.text == effect && $0.path.count == ($0.isKey ? 4 : 3)
    }
    if let written {
      return Choice("no longer \(key) \(effect)") {
        edit("no longer expect \(key) \(effect)", [.remove(draft.text.entry(written.path, within: 2))], as: .setting)
      }
    }
    return Choice("\(key) \(effect)", detail: "it must happen \(meaning)") {
      // A written list replaces the default, so it begins with what the default had.
      let names = draft.text[path] == nil ? (implied.map { graph[$0] } + [effect]).withoutRepeats : [effect]
      let operations = names.map { Operation.append(.path(["expect"]), key, .string($0)) }
      let checked = draft.loading(operations)?.graph?.effectsAtMostOnce ?? []
      let dropped = graph.effectsAtMostOnce.filter { !checked.contains($0) }
      let loss = dropped.isEmpty ? "" : "; \(enumerated(dropped, limit: 3)) may now repeat"
      let title = "expect \(key) \(enumerated(names, limit: 4))\(loss)"
      return edit(title, operations, as: .setting)
    }
  }

  // MARK: Remedies

  /// Every remedy that a rule or an anomaly names, the common ones first. `connections` has queues and events.
  private static let remedyKinds =
    ([.providerKeys, .transaction, .durable, .transition, .lock]
    + (RuleBook.guides.map(\.code) + AnomalyCode.allCases.map(\.rawValue)).flatMap(RemedyKind.against))
    .withoutRepeats.filter { $0 != .queue && $0 != .event }

  var protections: EditDialog {
    let names: [String] =
      switch subject {
      case .node(let name), .channel(let name): [name]
      case .calls(let from, let to): [from, to]
      }
    let outputs = steps.compactMap { graph[$0].verb.output }
    let proposer = Proposer(draft, index, about: names)
    // The proposer also suspects the other readers of a channel, which are not the selection's business.
    let inputs = node.map { graph[$0].handlers.flatMap { graph[$0].channels } } ?? []
    let siblings = inputs.flatMap(index.consumingNodes).filter { $0 != node }.map { graph[$0].name }
    let patterns = RemedyPattern.allCases.flatMap(proposer.instances(of:))
    let proposals = (patterns + Self.remedyKinds.flatMap(proposer.proposals(of:))).filter {
      !$0.flatMap(\.places).contains(where: siblings.contains)
    }
    .grouped(by: \.title).map { $0[0] }
    let choices = proposals.map { changes in
      let isOutbox = !outputs.isEmpty && changes[0].kind == .transactional
      let detail = "\(changes[0].kind.purpose): \(changes.flatMap(\.summary).withoutRepeats.joined(separator: ", "))"
      return Choice(changes.title + (isOutbox ? " (outbox)" : ""), detail: detail) {
        // A proposal may only restate a default.
        draft.making(changes).key == draft.key ? .refused("this changes nothing") : base.making(changes, changes.title)
      }
    }
    return .menu("Protect \(names.joined(separator: " -> "))", choices)
  }
}

extension WhatIfDraft {
  /// Asks why these problems are acceptable, and writes that under `tolerate`. A finding that no tolerance covers gets
  /// a waiver under `allow`.
  public func accepting(_ problems: [Problem]) -> EditDialog {
    guard !problems.contains(where: { $0.violation?.breaksRidesOut == true }) else {
      return .refused("no tolerance applies to `rides_out`: lower it instead")
    }
    // A trial is too slow for a menu that only asks whether there is an edit, and a rare failure always has one.
    let hasTrial = problems.contains { $0.violation?.needsRareFault == true }
    let question = EditDialog.Question("why is this acceptable?", sample: hasTrial ? nil : "it is rare") { reason in
      guard !reason.isEmpty else { return .refused("a risk needs a reason") }
      let work = Atomic(0)
      let pace: @Sendable () -> Pace = { work.add(1, ordering: .relaxed).newValue > Self.mostTrialWork ? .stop : .goOn }
      func narrowTolerance(of problem: Problem) -> ToleranceOffer? {
        problem.violation.flatMap { confirmedTolerance(of: $0, pace: pace) }
      }
      var offers: [ToleranceOffer] = []
      var parts: [Problem] = []
      for problem in problems {
        guard let offer = narrowTolerance(of: problem) else {
          parts += [problem] + problem.merged
          continue
        }
        offers.append(offer)
        for other in problem.otherFailures {
          if let offer = narrowTolerance(of: other) { offers.append(offer) } else { parts.append(other) }
        }
      }
      let everyday = parts.flatMap(risks).map { ToleranceOffer(anomaly: $0.code, subject: $0.subject, under: []) }
      let risks = (offers + everyday).withoutRepeats
      var operations = risks.map { Change.Operation.append(.path(["expect"]), "tolerate", $0.entry(because: reason)) }
      let open = draft.loading(operations).map { Lab.lint($0, RuleOptions()) }
      let findings = parts.filter { part in
        !part.isAboutFile && part.diagnostic != nil && open.map(part.isMissing) != true
      }
      operations +=
        findings.map { finding -> Change.Operation in
          .append(
            .path([]), "allow",
            ["rule": .word(finding.code), "on": .string(finding.subject), "because": .string(reason)])
        }.withoutRepeats
      let names = risks.map(\.words) + findings.map { "\($0.code) at \($0.subject)" }
      let title = "accept \(enumerated(names.withoutRepeats, limit: 3))"
      return making([Change(.setting, title, operations)], title)
    }
    return .question(question)
  }

  /// The user waits for the searches of one answer. They are counted in runs, and a long run counts as several.
  private static let mostTrialWork = 5_000

  /// A report tells its reader to check again after adding an offer. This edit does that for them, since `under` makes
  /// the search try more faults. Nil if everyday faults then show the failure. A search that is cut short leaves the
  /// entry narrow, which hides less.
  private func confirmedTolerance(of violation: ViolationReport, pace: @escaping @Sendable () -> Pace)
    -> ToleranceOffer?
  {
    var trial = ToleranceTrial(draft.graph, RunOptions()) { .goOn }
    guard let offer = violation.offer ?? trial.narrowest(accepting: [violation]),
      let edited = draft.loading([.append(.path(["expect"]), "tolerate", offer.entry(because: "trial"))])
    else { return nil }
    var options = CheckOptions()
    options.isTraced = false
    options.omittedScenarios = Set(draft.graph.scenarios.map(\.name))
    let found = Lab.check(edited, options) { _ in pace() }.search?.violations ?? []
    let remains = found.filter { $0.isSameAnomaly(as: violation) && !$0.breaksRidesOut }
    guard !remains.isEmpty else { return offer }
    var wider = violation
    wider.offer = nil
    wider.conditions = remains.map(\.conditions).reduce(violation.conditions, FaultCondition.union)
    return wider.conditions == violation.conditions ? nil : confirmedTolerance(of: wider, pace: pace)
  }

  /// The anomalies of a problem, each with one name that `tolerate` takes.
  private func risks(of problem: Problem) -> [FailureID] {
    let graph = draft.graph
    var symptoms: [FailureID] = []
    if case .violation(let violation) = problem.source { symptoms = [violation.failure] }
    if let run = problem.scenario, !run.violated.isEmpty {
      symptoms = run.anomalies.filter { $0.code != .orphan }.map(\.failure)
    }
    // A rule that predicts several anomalies is narrower to waive than to tolerate.
    if problem.merged.isEmpty, let codes = RuleBook.guide(to: problem.code)?.anomalies, codes.count == 1 {
      let effects = problem.marks.filter { name in graph.steps.contains { $0.effect.map { graph[$0] } == name } }
      symptoms = effects.map { .init(codes[0], $0) }
    }
    let rows = Set(graph.rows.map { graph[$0.name] })
    return symptoms.flatMap { symptom in
      // A row's name accepts this code in all its states, so an effect's name is the narrower one.
      let effects = symptom.members.filter { !rows.contains($0) }
      return (effects.isEmpty ? Array(symptom.members.prefix(1)) : effects).map { FailureID(symptom.code, $0) }
    }
  }
}

extension Graph {
  var effectsAtMostOnce: [String] { (expectations.once + expectations.atMostOnce).map { self[$0] } }
}

extension ToleranceOffer {
  package func entry(because reason: String) -> YamlValue {
    let values: [(String, YamlValue?)] = [
      ("anomaly", anomaly.map { .word($0.rawValue) }), ("of", subject.map { .string($0) }),
      ("under", under.isEmpty ? nil : .list(under.map { .word($0.rawValue) })), ("because", .string(reason)),
    ]
    return .map(values.compactMap { key, value in value.map { .init(key: key, value: $0) } })
  }

  fileprivate var words: String {
    (anomaly?.rawValue ?? "any anomaly") + (subject.map { " of \($0)" } ?? "")
      + (under.isEmpty ? "" : " under \(enumerated(under.map(\.rawValue)))")
  }
}
