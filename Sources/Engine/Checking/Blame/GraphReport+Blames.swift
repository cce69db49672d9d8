import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Searching
import Tracing

extension GraphReport {
  /// Gives each open violation its blame, and each finding the one that its rule predicts, until `pace` says stop.
  ///
  /// An imported design gets none: its steps are guesses, and its rules name the property to change.
  ///
  /// - Parameters:
  ///   - shortensCommands: whether each run drops the choices that it does not need, for a printed command.
  ///   - includesDeclared: whether the failures that the file declares get one too. They still join no entry.
  public mutating func addBlames(
    of loaded: LoadedGraph, _ options: RunOptions, shortensCommands: Bool = false, includesDeclared: Bool = false,
    pace: @escaping () -> Pace
  ) {
    guard let graph = loaded.graph, !loaded.isImported, let violations = search?.violations else { return }
    let sites = BlameSites(graph, in: loaded)
    let repeated = RepeatedRuns(on: Deployment(graph, logs: options.logs.deployed))
    let unknown = violations.indices.filter { !violations[$0].isKnown }
      .sorted { violations[$0].faults.count < violations[$1].faults.count }
    // A blame can depend on those before it, so the declared ones come last.
    let open = unknown.filter { !violations[$0].isDeclared }
    let declared = unknown.filter { includesDeclared && violations[$0].isDeclared }
    var paths: [BlameRule.Path] = []
    var windows = CrashWindows()
    for position in open + declared {
      let violation = violations[position]
      guard let run = ShrunkFailure(violation, of: graph, repeated, options, pace: pace) else {
        guard pace() == .goOn else { return }
        search?.violations[position].blame = Blame(unrepeatable: violation)
        continue
      }
      let rule = BlameRule(run: run, sites: sites, paths: paths)
      var blame = rule.blame
      paths += rule.path(blamed: blame).map { [$0] } ?? []
      blame.describe(run, in: repeated.deployment.graph)
      blame.numberedLabels = sites.numberedLabels
      if shortensCommands { blame.run.choices = run.fewestChoices() }
      // A replay that was stopped looks like one that has failed.
      guard pace() == .goOn else { return }
      if !violation.isDeclared { windows.add(blame, of: run, sites) }
      search?.violations[position].blame = blame
    }
    for position in open {
      guard let id = search?.violations[position].blame?.id else { continue }
      search?.violations[position].blame?.id = windows.first(joinedWith: id)
    }
    let runs = open.compactMap { search?.violations[$0] }
    predictedBlames = findings.map { finding in
      guard let predicted = sites.predicted(by: finding).map(windows.first(joinedWith:)) else { return nil }
      let isShown = runs.contains { $0.blame?.id == predicted }
      return isShown ? predicted : runs.first { $0.splitsGroup(of: finding) }?.blame?.id ?? predicted
    }
  }
}

/// Joins the gaps of one handler at which a crash leaves the same row or group of effects unfinished.
private struct CrashWindows {
  /// By handler and failure. Both are for lookup only.
  private var firstGaps: [[String]: Blame.ID] = [:]
  private var joined: [Blame.ID: Blame.ID] = [:]

  mutating func add(_ blame: Blame, of run: ShrunkFailure, _ sites: BlameSites) {
    guard case .interrupted = blame.condition, let members = blame.account?.members, let crash = run.faults.first,
      !crash.kind.isPoison, let step = crash.step
    else { return }
    let key = [sites.site(around: step), run.violation.code.rawValue] + members
    let (own, host) = (first(joinedWith: blame.id), first(joinedWith: firstGaps[key] ?? blame.id))
    firstGaps[key] = host
    if own != host { joined[own] = host }
  }

  func first(joinedWith id: Blame.ID) -> Blame.ID { joined[id].map(first(joinedWith:)) ?? id }
}

extension Blame {
  /// For a run that no faults and seed lead to.
  fileprivate init(unrepeatable violation: ViolationReport) {
    let id = ID(.other, at: "\(violation.code.rawValue) \(violation.subject)")
    self.init(id, if: violation.path == nil ? .faults : .rareOrder, at: violation.span)
    (run, account) = (RunSpecification(violation), violation.account)
  }

  fileprivate mutating func describe(_ failure: ShrunkFailure, in graph: Graph) {
    var shown = failure.violation
    shown.describe(failure.finding, in: graph)
    (run, account) = (failure.specification, shown.account)
    if shown.code == .parked, graph.channel(named: shown.subject).flatMap({ graph[$0].redrive }) != nil {
      failedRemedy = .owner
    }
    let broken = failure.finding.expectations
    isStated = broken.contains { !$0.isImplied }
    field = broken.lazy.compactMap { $0.field(in: graph) }.first.map { graph[$0] }
    undone = failure.requests.flatMap(\.outcome.undone).map { graph[$0] }.withoutRepeats
    let unfinished = failure.requests.filter { !$0.outcome.missing.isEmpty }
    guard let outcome = (unfinished.first { $0.root == failure.root } ?? unfinished.first)?.outcome else { return }
    let words = broken.flatMap { $0.name(in: graph).split { $0 == " " || $0 == "," }.map(String.init) }
    func names(_ effects: [NameID]) -> [String] {
      let all = effects.map { graph[$0] }.withoutRepeats
      return all.contains(where: words.contains) ? all.filter(words.contains) : all
    }
    (missing, remaining) = (names(outcome.missing), names(outcome.remaining))
  }
}

extension ViolationReport {
  /// The same with the run of its blame, which has yet to be traced.
  package var shrunk: ViolationReport {
    var shrunk = self
    if let run = blame?.run { (shrunk.faults, shrunk.choices) = (run.faults, run.choices) }
    return shrunk
  }
}

extension Expectation {
  /// True for those that no file can state.
  fileprivate var isImplied: Bool {
    if case .wholeHandler = self { return true }
    if case .freshWrite = self { return true }
    return if case .unlocks = self { true } else { self == .settles }
  }
}
