import GraphNodes
import LabEngine
import ProgressGraph
import Results
import Searching

/// The search of the unedited design with which all its advice is compared.
final class AdviceSurvey {
  private let draft: Draft
  private let options: RunOptions
  private let mostActions: Int
  private let checked: SearchReport?
  private var cost = 0
  private lazy var deployment = Deployment(draft.graph, logs: options.logs.deployed)

  private static let mostActionsWithRaces = 1_000_000

  /// With the actions that it takes. Nil for a design that is too large to be searched again for each edit.
  private(set) lazy var whole: (baseline: HarmBaseline, actions: Int)? = {
    guard let checked, checked.faults == 1 else {
      let before = cost
      guard let harms = search(at: nil, within: mostActions) else { return nil }
      return (HarmBaseline(of: draft.graph, options) { harms }, cost - before)
    }
    guard checked.rounds.stop == nil, checked.sections == nil, checked.actions <= mostActions else { return nil }
    // The check has shown the size, so the search can wait until an edit does some harm.
    let baseline = HarmBaseline(of: draft.graph, options) { [unowned self] in search(at: nil, within: 2 * mostActions) }
    return (baseline, checked.actions)
  }()

  init(of draft: Draft, _ options: RunOptions, checked: SearchReport? = nil, mostActions: Int = 300_000) {
    self.draft = draft
    self.options = options
    self.checked = checked
    self.mostActions = mostActions
  }

  /// True if even a few faults cost too much on all loads and with their races.
  var isLarge: Bool { checked.map { $0.rounds.stop != nil || $0.actions > Self.mostActionsWithRaces } ?? false }

  func baseline(at sites: Set<NamedFault.Site>, under load: NamedLoad) -> HarmBaseline {
    HarmBaseline(of: draft.graph, options) { [self] in
      search(at: sites, under: isLarge ? load.load(in: deployment.graph) : nil, within: AdviceBudget.trialsOfRun)
    }
  }

  /// The actions of its searches since the last call.
  func takeCost() -> Int { exchange(&cost, with: 0) }

  private func search(at sites: Set<NamedFault.Site>?, under load: Load? = nil, within actions: Int) -> [RunHarms]? {
    var left = actions
    defer { cost += actions - left }
    return FaultSurvey(of: deployment, seed: options.seed, at: sites, under: load, budget: &left)?.harms
  }
}
