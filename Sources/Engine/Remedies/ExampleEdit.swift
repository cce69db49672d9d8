import Checking
import DesignRules
import LabEngine
import Primitives
import ProgressGraph
public import Results
import Tracing

extension FilePatch {
  /// The first edit, in `headway fix`'s order, that removes the problem `code` from an example design; nil if none.
  ///
  /// - Parameter options: the options of the `run` command that shows the anomaly.
  public static func against(_ code: String, in example: String, runWith options: [String]) -> FilePatch? {
    let loaded = Lab.load(Array((example + "\n").utf8), file: "")
    guard let draft = Draft(loaded) else { return nil }
    guard AnomalyCode(rawValue: code) != nil else {
      let rules = RuleOptions()
      guard let finding = Lab.lint(loaded, rules).findings.first(where: { $0.code == code }) else { return nil }
      let proposer = Proposer(draft, about: [finding.subject] + finding.names)
      func isCured(_ draft: Draft) -> Bool { !Lab.lint(draft.loaded, rules).findings.contains { $0.code == code } }
      return RemedyKind.against(code).lazy.flatMap(proposer.proposals).map(draft.making).first(where: isCured)?.patch
    }
    func values(of option: String) -> [String] { zip(options, options.dropFirst()).filter { $0.0 == option }.map(\.1) }
    let (load, faults) = (values(of: "--load").first, values(of: "--fault"))
    let choices = values(of: "--choose").first.flatMap { ForcedChoices($0) } ?? .none
    func run(_ draft: Draft) -> ScenarioReport? {
      let request = Lab.plan(draft.loaded, scenario: nil, load: load, faults: faults, choices: choices, as: "")
      guard case .plan(let plan) = request else { return nil }
      return Lab.run(draft.loaded, plan, RunOptions(), isTold: false).scenarios.first { $0.unstruck.isEmpty }
    }
    guard let before = run(draft) else { return nil }
    // An edit must not cause a new kind of anomaly, except PARKED: dead-lettering poison work is a valid fix.
    let allowed = Set(before.outcome + [.parked]).filter { $0.rawValue != code }
    let subjects = before.anomalies.filter { $0.code.rawValue == code }.map(\.subject)
    let proposer = Proposer(draft, about: subjects, suspects: draft.graph.nodeIDs)
    let drafts = RemedyKind.against(code).lazy.flatMap(proposer.proposals).map(draft.making)
    return drafts.first { run($0).map { allowed.isSuperset(of: $0.outcome) } == true }?.patch
  }
}
