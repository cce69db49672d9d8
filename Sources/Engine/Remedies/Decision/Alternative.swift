package import Checking
package import CouplingRuns
import Documents
package import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// One column of a decision card: a draft, and what its runs show about the connection.
package struct Alternative: Sendable {
  /// A run of the draft, or of a variant that was made for one question.
  package struct Evidence: Sendable {
    package let design: LoadedGraph
    package let text: [UInt8]
    package let run: RunSpecification

    fileprivate init(_ run: RunSpecification, of draft: Draft) {
      design = draft.loaded
      text = draft.bytes
      self.run = run
    }
  }

  package struct Refusal: Sendable {
    package let senderGetsError: Bool
    package let request: RequestReport
    package let evidence: Evidence
  }

  package struct SecondReader: Sendable {
    /// True if both it and the receiver get every record, although the sender is unchanged.
    package let getsEveryRecord: Bool
    package let evidence: Evidence
  }

  /// A failure that stays in this column after a long search for edits, and that another column does not have.
  package struct Shortfall: Sendable {
    package let defect: Defect
    /// True if the search ended at its limit, and not for lack of further edits.
    package let isCutShort: Bool
  }

  package let kind: Connection.Kind
  /// The design with the new kind of connection and with `fixes`, as one edit.
  @Boxed package private(set) var draft: WhatIfDraft
  package let fixes: [Change]
  /// The check of the draft under every single fault, without its scenarios.
  @Boxed package private(set) var report: GraphReport
  /// The repeats, broken invariants, losses and half-done work that the draft adds to the design.
  package let harms: [Defect]
  /// The codes of the rules whose findings the edits should have ended, and did not.
  package let brokenRules: [String]
  /// Nil until the card is complete.
  @Boxed package internal(set) var shortfall: Shortfall?
  /// How it differs from the present design without a fault. None of these rules it out.
  package let behaviorChanges: [BehaviorChange]
  /// What the change removes from the file: expectations, and the `on_error` and `undo` of a call.
  package let removals: [String]
  /// The scenarios that it removes, or that do not pass on the draft. Those with a measured load are not run.
  package let outdatedScenarios: [String]

  package let calm: RunSpecification
  package let answer: ConnectionRuns.Answer?
  package let refusal: Refusal?
  package let limits: OutageLimits
  package let redelivery: RunSpecification?
  package let order: ConnectionRuns.Order?
  package let secondReader: SecondReader?

  /// Nil if no run of the draft comes to the connection.
  init?(
    _ kind: Connection.Kind, _ trial: CheckTrial, of old: Connection, in base: WhatIfDraft,
    from repair: ConnectionRepair,
    _ options: RunOptions, pace: @escaping @Sendable () -> Pace
  ) {
    let (before, graph) = (base.draft.graph, trial.draft.graph)
    guard let connection = old.counterpart(kind, in: graph, of: before),
      let runs = ConnectionRuns(connection, in: graph, options, pace: pace)
    else { return nil }
    let isEdited = trial.draft.key != base.draft.key
    fixes = trial.draft.changes
    let title = "\(old.name(in: before)) as \(kind.noun)" + (fixes.isEmpty ? "" : ", with \(fixes.title)")
    guard let draft = isEdited ? base.adopting(text: trial.draft.bytes, title) : base else { return nil }
    self.draft = draft
    report = trial.report
    self.kind = kind
    harms = trial.defects.filter { $0.source == .harm }
    brokenRules = trial.defects.filter { $0.source == .finding }.map(\.code).withoutRepeats
    behaviorChanges = repair.behaviorChanges(in: trial.draft) + repair.disabledSteps(in: trial)
    let handling = ["on_error", "undo"].filter { kind != .call && base.draft.writes($0, of: before.part(old.step)) }
    let kept = trial.report.expectations.map(\.name)
    removals =
      handling + repair.original.report.expectations.filter { $0.origin == nil && !kept.contains($0.name) }.map(\.name)
    outdatedScenarios = isEdited ? Self.scenarios(of: before, outdatedBy: trial.draft, options, pace: pace) : []

    calm = runs.calm
    answer = runs.answer
    limits = runs.limits(crew: repair.crew)
    redelivery = runs.redelivery
    order = runs.order
    let variants = Variants(
      editor: DesignEditor(draft, at: connection), connection: connection, calm: calm, options: options, pace: pace)
    refusal = variants.refusal
    secondReader = variants.secondReader
  }

  package func evidence(_ run: RunSpecification) -> Evidence { Evidence(run, of: draft.draft) }

  package func count(of part: OperatedPart) -> Int { part.count(in: draft.draft.graph) }

  /// Each effect that some single fault repeats, with the mildest such run.
  package var repeats: [(effect: String, run: RunSpecification)] {
    let all = (report.search?.harms ?? []).flatMap { run in
      run.harms.filter { $0.failure.code == .dup }.map { (effect: $0.failure.subject, run: run.run) }
    }
    return all.grouped(by: \.effect).compactMap { $0.min { $0.run.faults.cause < $1.run.faults.cause } }
  }

  private static func scenarios(
    of before: Graph, outdatedBy draft: Draft, _ options: RunOptions, pace: @escaping @Sendable () -> Pace
  ) -> [String] {
    var checking = CheckOptions(run: options, faults: 0)
    checking.isTraced = false
    checking.omittedScenarios = Set(draft.graph.scenarios.filter(\.load.isMeasured).map(\.name))
    let passing = Lab.check(draft.loaded, checking) { _ in pace() }.scenarios.filter(\.passed).map(\.name)
    return before.scenarios.map(\.name).filter { !passing.contains($0) && !checking.omittedScenarios.contains($0) }
  }
}

/// The questions that no fault can ask, each answered by a run of an edited draft.
private struct Variants {
  let editor: DesignEditor
  let connection: Connection
  let calm: RunSpecification
  let options: RunOptions
  let pace: () -> Pace

  var refusal: Alternative.Refusal? {
    guard let variant = editor.refusing(at: connection), let run = run(of: variant), let request = run.request else {
      return nil
    }
    return .init(senderGetsError: run.senderGetsError, request: request, evidence: .init(calm, of: variant))
  }

  var secondReader: Alternative.SecondReader? {
    let name = editor.freeName(like: "second-reader")
    guard let variant = editor.addingReader(name, to: connection), let run = run(of: variant) else { return nil }
    let records = [editor.graph[connection.to].name, name].compactMap(variant.graph.node(named:))
      .map(run.records(deliveredTo:))
    return .init(getsEveryRecord: !records[0].isEmpty && records[0] == records[1], evidence: .init(calm, of: variant))
  }

  private func run(of variant: Draft) -> VariantRun? {
    connection.counterpart(connection.kind, in: variant.graph, of: editor.graph).flatMap {
      VariantRun(calm, through: $0, in: variant.graph, options, pace: pace)
    }
  }
}
