import DesignRules
import GraphNodes
public import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Searching

/// The tolerances with `under`, which only runs can apply (docs/pass.md#accepting-a-risk).
extension Lab {
  /// Accepts each finding of a rule whose anomalies the search has seen, and only in runs that tolerate them.
  static func acceptFindings(shownBy risks: [FoundRisk], about graph: Graph, in report: inout GraphReport) {
    guard !risks.isEmpty, let search = report.search, search.faults > 0, search.isComplete else { return }
    let violations = search.violations.filter { !$0.breaksRidesOut }.map {
      FoundRisk(code: $0.code, names: $0.names, tolerance: nil)
    }
    let entries = graph.expectations.tolerate
    for (position, finding) in report.findings.enumerated() where !finding.isSuppressed {
      guard let guide = RuleBook.guide(to: finding.code), guide.cause != nil else { continue }
      let shown = (risks + violations).filter {
        guide.anomalies.contains($0.code) && $0.names.contains(where: ([finding.subject] + finding.names).contains)
      }
      guard shown.allSatisfy({ $0.tolerance != nil }) else { continue }
      report.findings[position].because =
        shown.compactMap(\.tolerance).sorted().map { entries[$0] }.first { !$0.under.isEmpty }?.because
    }
  }
}

extension AnomalyAccount {
  /// What a tolerance or a finding may call the anomaly besides its subject, the narrowest first.
  var names: [String] { effects + [row, worker].compactMap(\.self) }
}

extension ViolationReport {
  fileprivate var names: [String] { ([subject] + (account?.names ?? [])).withoutRepeats }

  /// True if all its runs need a fault that a team may well decide to live with.
  public var needsRareFault: Bool {
    let rare: [FaultCondition] = [.longOutage, .fault(.poison), .fault(.duplicate), .fault(.skew)]
    return !breaksRidesOut && conditions?.allSatisfy(rare.contains) == true
  }

  /// The narrowest tolerance that ends this violation in its run; nil if everyday faults show it, or none does.
  public func narrowestTolerance(in loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace) -> ToleranceOffer? {
    guard needsRareFault, let conditions, let graph = loaded.graph, let plan = Lab.plan(of: self, in: loaded) else {
      return nil
    }
    func failures(with offer: ToleranceOffer?) -> [FailureID]? {
      let deployment = Deployment(offer.map(graph.tolerating) ?? graph, logs: options.logs.deployed)
      var run = Execution(
        deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed ?? options.seed)
      run.finishSkippingLoops(pace: pace)
      guard run.isComplete else { return nil }
      return SearchTally.findings(in: run.judgement).filter { !$0.breaksRidesOut }.map {
        FailureID($0.code, $0.subject(in: deployment.graph))
      }
    }
    let own = failure
    guard let before = failures(with: nil), before.contains(own) else { return nil }
    let subjects: [String?] = names.filter(graph.canTolerate)
    let offers =
      subjects.map { ToleranceOffer(anomaly: code, subject: $0, under: conditions) }
      + subjects.map { ToleranceOffer(anomaly: nil, subject: $0, under: conditions) }
      + [code, nil].map { ToleranceOffer(anomaly: $0, subject: nil, under: conditions) }
    // An entry that is too narrow can leave the same missing effect to be reported under another name.
    return offers.first { failures(with: $0)?.allSatisfy { $0 != own && before.contains($0) } == true }
  }
}

extension GraphReport {
  /// Each takes a few runs, and no report lists more.
  private static let mostOffers = 30

  public mutating func offerTolerances(of loaded: LoadedGraph, _ options: RunOptions, pace: () -> Pace) {
    let open = (search?.violations ?? []).enumerated().filter { !$1.isDeclared && $1.needsRareFault }
    for (position, violation) in open.prefix(Self.mostOffers) {
      search?.violations[position].offer = violation.narrowestTolerance(in: loaded, options, pace: pace)
    }
  }
}

extension Graph {
  /// True for a name that `of` takes.
  fileprivate func canTolerate(_ name: String) -> Bool {
    node(named: name) != nil || channel(named: name) != nil
      || (rows.map(\.name) + steps.compactMap(\.effect)).contains { self[$0] == name }
  }

  fileprivate func tolerating(_ offer: ToleranceOffer) -> Graph {
    var graph = self
    if let name = offer.subject, !names.contains(name) { graph.names.append(name) }
    let subject = offer.subject.flatMap(graph.names.firstIndex(of:)).map { NameID($0) }
    graph.expectations.tolerate.append(.init(anomaly: offer.anomaly, subject: subject, under: offer.under, because: ""))
    return graph
  }
}
