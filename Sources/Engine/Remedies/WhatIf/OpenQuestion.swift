import DesignRules
import Documents
import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Tracing

/// Something that a run of the check has done, and that the file neither forbids nor accepts.
public struct OpenQuestion: Equatable, Sendable {
  public let failure: FailureID
  public let run: RunSpecification
  /// True for a repeated call of an external without steps, which has no effect that an expectation could name.
  public let isRepeatedCall: Bool

  /// Repeated calls come first: they may cost money.
  public static func all(in report: GraphReport) -> [OpenQuestion] {
    let all = (report.search?.incidents ?? []).compactMap(Self.init).grouped(by: \.failure).map { $0[0] }
    return all.filter(\.isRepeatedCall) + all.filter { !$0.isRepeatedCall }
  }

  private init?(_ incident: Incident) {
    guard incident.because == nil else { return nil }
    run = incident.run
    switch incident.subject {
    case .anomaly(let anomaly):
      failure = anomaly.failure
      isRepeatedCall = anomaly.account?.reason == .calledTwice
    case .request(let request):
      guard request.result == .done, let caller = request.caller else { return nil }
      failure = FailureID(.orphan, caller)
      isRepeatedCall = false
    }
  }
}

extension WhatIfDraft {
  public func allowing(_ question: OpenQuestion) -> EditDialog {
    let failure = question.failure
    let entries = failure.members.map {
      ToleranceOffer(anomaly: failure.code, subject: $0, under: []).entry(because: "reviewed and accepted")
    }
    let title = "allow \(failure.code.rawValue) of \(failure.subject)"
    return making([Change(.setting, title, entries.map { .append(.path(["expect"]), "tolerate", $0) })], title)
  }

  /// Adds the narrowest expectation against it.
  public func forbidding(_ question: OpenQuestion, _ options: RunOptions) -> EditDialog {
    let (code, subject) = (question.failure.code, question.failure.subject)
    let editor = DesignEditor(self, at: .node(subject))
    let narrow = question.isRepeatedCall ? editor.namingEffect() : editor.forbiddingRepeats(of: subject)
    let specific = editor.edit("forbid a repeat of \(subject)", narrow, as: .setting)
    if code == .dup, specific.result?.draft.graph.effectsAtMostOnce.count ?? 0 > draft.graph.effectsAtMostOnce.count {
      return specific
    }
    let never = Change.Operation.append(.path(["expect"]), "never", .word(code.rawValue))
    let general = editor.edit("forbid \(code.rawValue) in the whole design", [never], as: .setting)
    return general.result?.fails(in: question.run, options) == true
      ? general : .refused("no expectation was found that forbids this")
  }

  private func fails(in run: RunSpecification, _ options: RunOptions) -> Bool {
    let deployment = Deployment(draft.graph, logs: options.logs.deployed)
    guard let plan = FailingRun(run, in: draft.graph, options).plan(on: deployment) else { return false }
    return Lab.execute(deployment, plan, options, recording: false).judgement?.violations.isEmpty == false
  }
}

extension DesignEditor {
  /// Gives the selected external an effect, which must then happen once.
  fileprivate func namingEffect() -> [Operation] {
    guard let node else { return [] }
    return graph[node].handlers.flatMap { handler in
      let effect = freeName(like: "\(graph[handler].name ?? graph[node].name)-done")
      return appending("effect", effect, to: handler) + expectingOnce(effect)
    }
  }

  /// `at_most_once` would also make the effect optional, so it is only for effects that are.
  fileprivate func forbiddingRepeats(of effect: String) -> [Operation] {
    let steps = graph.stepIDs.filter { graph[$0].effect.map { graph[$0] } == effect }
    guard !steps.isEmpty else { return [] }
    guard steps.contains(where: { index[$0].role == .forward }) else {
      return [.append(.path(["expect"]), "at_most_once", .string(effect))]
    }
    // A written list replaces the default, so it begins with what the default had.
    let implied = draft.text[["expect", "once"]] == nil ? graph.expectations.once.map { graph[$0] } : []
    return (implied + [effect]).map { .append(.path(["expect"]), "once", .string($0)) }
  }
}
