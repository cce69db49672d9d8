import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results

/// The advice on the failures of one check. They share a budget, and nothing else, so a crew can work on several.
struct CheckAdvice: Sendable {
  enum Subject: Sendable {
    /// By its position.
    case scenario(Int)
    indirect case entry(Problem)
  }

  struct Result: Sendable {
    /// Nil if it was stopped.
    var advice: Advice?
    @Boxed var advised: Draft? = nil
    fileprivate var load: NamedLoad?
    /// Without the searches of the unedited design, which only the first subject that needs one pays for.
    fileprivate var spent = 0
    fileprivate var searches: [(search: AdviceSurvey.Search, actions: Int)] = []
  }

  private struct Attempt: Hashable {
    let position: Int
    let allowance: Int
  }

  /// One for each subject.
  private(set) var results: [Result] = []
  private(set) var budget: AdviceBudget
  /// For lookup only.
  private var paidSearches: Set<AdviceSurvey.Search> = []
  private let subjects: [Subject]
  @Boxed private var report: GraphReport
  @Boxed private var draft: Draft
  private let options: RunOptions
  private let mostActionsOfSurvey: Int
  private let pace: @Sendable () -> Pace
  @Boxed private var cache: AdviceSurvey.Cache
  private let attempts = SharedCache<Attempt, Result>()

  init(
    on subjects: [Subject], in report: GraphReport, of draft: Draft, _ options: RunOptions, within budget: AdviceBudget,
    crew: any Crew, pace: @escaping @Sendable () -> Pace
  ) {
    (self.subjects, self.options, self.budget, self.pace) = (subjects, options, budget, pace)
    _report = Boxed(wrappedValue: report)
    _draft = Boxed(wrappedValue: draft)
    _cache = Boxed(wrappedValue: AdviceSurvey.Cache(of: draft, options))
    mostActionsOfSurvey = budget.left / 3
    crew.rehearsing(subjects.count, on: &self) { $0.advise(onSubjectAt: $1) }
    // These searches have one budget of their own.
    let survey = newSurvey()
    for position in results.indices where pace() == .goOn {
      guard let advised = results[position].advised, let load = results[position].load else { continue }
      results[position].advice?.behaviorChanges += survey.disabledSteps(in: advised, under: load)
    }
  }

  private mutating func advise(onSubjectAt position: Int) {
    let subject = subjects[position]
    let isOverload = if case .scenario(let run) = subject { report.scenarios[run].isOverloaded } else { false }
    let allowance = isOverload ? budget.left : budget.share(among: subjects.count - position)
    let result = attempts.value(for: Attempt(position: position, allowance: allowance)) {
      attempt(on: subject, within: allowance)
    }
    budget.left -= result.spent
    for (search, actions) in result.searches where paidSearches.insert(search).inserted { budget.left -= actions }
    results.append(result)
  }

  private func attempt(on subject: Subject, within allowance: Int) -> Result {
    switch subject {
    case .scenario(let position):
      let run = report.scenarios[position]
      let failure = FailingRun(RunSpecification(run), in: draft.graph, options)
      guard run.isOverloaded else {
        return attempt(against: run.undeclaredSymptoms, in: failure, steps: run.steps, of: nil, within: allowance)
      }
      var left = allowance
      let advice = Lab.advice(onOverloadOf: run, failure, draft, within: &left, pace: pace)
      return Result(advice: advice, spent: allowance - left)
    case .entry(let entry):
      guard let (_, found) = entry.witness else { return Result() }
      var failure = FailingRun(RunSpecification(found), in: draft.graph, options)
      failure.scope = .everyFault
      return attempt(against: [found.failure], in: failure, steps: found.steps, of: entry, within: allowance)
    }
  }

  private func attempt(
    against symptoms: [FailureID], in failure: FailingRun, steps: Int, of entry: Problem?, within allowance: Int
  ) -> Result {
    let goal = RunGoal(failure, allowance: allowance, pace: pace)
    goal.findings = entry?.diagnostic.map { [$0] } ?? []
    goal.usual = entry?.violation.map { UsualRemedy(for: $0.blame, against: $0.code) }
    goal.consequences = entry?.consequences.map(\.failure) ?? []
    let survey = newSurvey()
    let advice = goal.search(
      on: draft, against: symptoms, steps: steps, slack: min(40_000, 4_000 + 10 * steps), survey: survey)
    return Result(
      advice: pace() == .goOn ? advice : nil, advised: goal.advised, load: failure.load, spent: goal.spent,
      searches: survey.searches)
  }

  private func newSurvey() -> AdviceSurvey {
    AdviceSurvey(of: draft, options, checked: report, mostActions: mostActionsOfSurvey, cache: cache, pace: pace)
  }
}
