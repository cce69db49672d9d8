import GraphNodes
import LabEngine
import Results
import Searching

/// The search of the unedited design with which all its advice is compared.
final class AdviceSurvey {
  private let draft: Draft
  private let options: RunOptions
  private let mostActions: Int
  private lazy var deployment = Deployment(draft.graph, logs: options.logs.deployed)

  /// With the actions that it took. Nil for a design that is too large to be searched again for each edit.
  private(set) lazy var whole: (baseline: HarmBaseline, actions: Int)? = {
    var left = mostActions
    guard left > 0, let survey = FaultSurvey(of: deployment, seed: options.seed, budget: &left) else { return nil }
    return (HarmBaseline(of: draft.graph, options) { survey.harms }, mostActions - left)
  }()

  init(of draft: Draft, _ options: RunOptions, mostActions: Int = 300_000) {
    self.draft = draft
    self.options = options
    self.mostActions = mostActions
  }

  func baseline(at sites: Set<NamedFault.Site>) -> HarmBaseline {
    HarmBaseline(of: draft.graph, options) { [self] in
      var left = Lab.adviceBudget.finding
      return FaultSurvey(of: deployment, seed: options.seed, at: sites, budget: &left)?.harms
    }
  }
}
