import Checking
import DesignRules
import Documents
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching

/// The search of the unedited design with which advice is compared.
///
/// Each problem has a survey of its own, so that its advice does not depend on that of the others.
final class AdviceSurvey {
  struct Search: Hashable, Sendable {
    fileprivate let sites: Set<NamedFault.Site>?
    fileprivate let load: Load?
    fileprivate let mostActions: Int
  }

  /// The runs that the surveys of one design share.
  struct Cache: Sendable {
    fileprivate let reruns: Reruns
    fileprivate let behavior = BehaviorBaseline.Cache()
    fileprivate let searches = SharedCache<Search, (found: FaultSurvey?, actions: Int)>()
    fileprivate let findings = SharedCache<YamlText.Key, [Diagnostic]>()

    init(of draft: Draft, _ options: RunOptions) { reruns = Reruns(on: draft.graph, options) }
  }

  let behavior: BehaviorBaseline
  let errors: ErrorBaseline
  /// Those that it has needed, whichever survey has made them.
  private(set) var searches: [(search: Search, actions: Int)] = []
  private let draft: Draft
  private let options: RunOptions
  private let cache: Cache
  private let mostActions: Int
  private let pace: () -> Pace
  private let checked: SearchReport?
  /// Of a search of every fault, once there was one.
  private var coverage: CoverageReport?
  private var leftForReachability = AdviceBudget.reachability
  private lazy var deployment = Deployment(draft.graph, logs: options.logs.deployed)

  private static let mostActionsWithRaces = 1_000_000

  /// With the actions that it takes. Nil for a design that is too large to be searched again for each edit.
  private(set) lazy var whole: (baseline: HarmBaseline, actions: Int)? = {
    guard let checked, checked.faults == 1 else {
      let before = cost
      guard let harms = search(at: nil, within: mostActions) else { return nil }
      return (HarmBaseline(cache.reruns, pace: pace) { harms }, cost - before)
    }
    guard checked.rounds.stop == nil, checked.sections == nil, checked.actions <= mostActions else { return nil }
    // The check has shown the size, so the search can wait until an edit does some harm.
    let baseline = HarmBaseline(cache.reruns, pace: pace) { [unowned self] in search(at: nil, within: 2 * mostActions) }
    return (baseline, checked.actions)
  }()

  init(
    of draft: Draft, _ options: RunOptions, checked: GraphReport? = nil, mostActions: Int = 300_000,
    cache: Cache? = nil, pace: @escaping () -> Pace
  ) {
    let cache = cache ?? Cache(of: draft, options)
    behavior = BehaviorBaseline(of: draft.graph, options, cache: cache.behavior, pace: pace)
    errors = ErrorBaseline(cache.reruns, failures: checked?.search?.violations.map(\.failure) ?? [], pace: pace) {
      cache.findings.value(for: draft.key) { Lab.lint(draft.loaded, RuleOptions()).findings }
    }
    self.draft = draft
    self.options = options
    self.cache = cache
    self.checked = checked?.search
    // A wider search reaches steps that the search of an edited design cannot.
    let isUsual = checked?.search.map { $0.faults == 1 && $0.seeds == 0 && $0.interleavings == nil } == true
    coverage = isUsual ? checked?.coverage : nil
    self.mostActions = mostActions
    self.pace = pace
  }

  /// The actions of its searches.
  var cost: Int { searches.reduce(0) { $0 + $1.actions } }

  /// True if even a few faults cost too much on all loads and with their races.
  var isLarge: Bool { checked.map { $0.rounds.stop != nil || $0.actions > Self.mostActionsWithRaces } ?? false }

  func baseline(at sites: Set<NamedFault.Site>, under load: NamedLoad) -> HarmBaseline {
    HarmBaseline(cache.reruns, pace: pace) { [self] in
      search(at: sites, under: isLarge ? load.load(in: deployment.graph) : nil, within: AdviceBudget.trialsOfRun)
    }
  }

  /// - Parameter reached: the coverage of a search of every fault on the edited design.
  func disabledSteps(in edited: Draft, reached: CoverageReport) -> [BehaviorChange] {
    let unreached = reached.unreachedSteps(of: edited.graph)
    guard !unreached.isEmpty else { return [] }
    if coverage == nil { _ = search(at: nil, within: 2 * mostActions) }
    guard let before = coverage?.unreachedSteps(of: draft.graph) else { return [] }
    return behavior.disabledSteps(in: edited, unreached: unreached, before: before)
  }

  /// For a design that is too large for a `whole` search: what the faults around the edited nodes reach on one load,
  /// and no longer do after the edits.
  func disabledSteps(in edited: Draft, under load: NamedLoad) -> [BehaviorChange] {
    guard whole == nil, edited.changes.mayDisableSteps(of: draft.graph) else { return [] }
    let names = edited.changes.flatMap(\.places)
    guard draft.graph.hasNestedSteps(inOrBefore: names) else { return [] }
    func unreachedSteps(of design: Draft) -> [StepName]? {
      let deployment = Deployment(design.graph, logs: options.logs.deployed)
      let graph = deployment.graph
      let own = graph.nodeIDs.filter { names.contains(graph[$0].name) }
      let callees = graph.steps.filter { own.contains(graph[$0.handler].node) }.compactMap(\.verb.callee)
      guard leftForReachability > 0 else { return nil }
      let survey = FaultSurvey(
        of: deployment, seed: options.seed, around: own + callees.map { graph[$0].node }, under: load.load(in: graph),
        budget: &leftForReachability)
      return survey?.coverage?.unreachedSteps(of: design.graph)
    }
    guard let unreached = unreachedSteps(of: edited), !unreached.isEmpty, let before = unreachedSteps(of: draft) else {
      return []
    }
    return behavior.disabledSteps(in: edited, unreached: unreached, before: before)
  }

  private func search(at sites: Set<NamedFault.Site>?, under load: Load? = nil, within actions: Int) -> [RunHarms]? {
    let search = Search(sites: sites, load: load, mostActions: actions)
    let (found, cost) = cache.searches.value(for: search) {
      var left = actions
      let found = FaultSurvey(of: deployment, seed: options.seed, at: sites, under: load, budget: &left)
      return (found, actions - left)
    }
    if !searches.contains(where: { $0.search == search }) { searches.append((search, cost)) }
    coverage = coverage ?? found?.coverage
    errors.failures += found?.failures ?? []
    return found?.harms
  }
}

extension Graph {
  /// True if one of these nodes, or one that calls them, has a branch or an undo that an edit of them could cut off.
  fileprivate func hasNestedSteps(inOrBefore names: [String]) -> Bool {
    let own = nodeIDs.filter { names.contains(self[$0].name) }
    let calls = stepIDs.filter { self[$0].verb.callee.map { own.contains(self[$0].node) } == true }
    let nodes = own + calls.map(node(of:))
    return stepIDs.contains { self[$0].parent != nil && nodes.contains(node(of: $0)) }
  }
}
