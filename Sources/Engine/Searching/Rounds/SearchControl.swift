import Primitives
import ProgressGraph
import Results

/// The tally that all loads of a `FaultSearch` share. It decides whether more runs may begin, and reports progress.
///
/// Owner: the thread that runs the search. Its decisions depend only on the results that it has received, in their
/// order, so they are the same for every crew.
final class SearchControl {
  let crew: any Crew
  var tally: SearchTally
  var round = SearchRound.noFault
  /// As `Progress.deepRuns`.
  var deepRuns: Int?
  /// During rounds that the verdict does not need, the number of runs at which they end.
  var lastOptionalRun: Int?
  /// As those of `FaultSearch`.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?
  var isFailing: ((SearchTally) -> Bool)?
  private(set) var rounds: SearchRounds
  private let options: SearchOptions
  private let progress: ProgressHandler
  private var reportedFindings = 0
  /// The number of runs at which `isFailing` is asked next.
  private var nextQuestion: Int
  private var stop: SearchRounds.Stop?

  /// How many jobs may be queued or running. It is fixed, so the crew does not affect the result.
  static let window = 32

  init(
    _ tally: SearchTally, rounds: [SearchRound], _ options: SearchOptions, crew: any Crew,
    progress: @escaping ProgressHandler
  ) {
    self.tally = tally
    self.rounds = SearchRounds(rounds)
    self.options = options
    self.crew = crew
    self.progress = progress
    nextQuestion = options.optionalRuns
  }

  // MARK: Bounds

  var isWithinBounds: Bool { reasonToStop == nil }

  /// What is left of `SearchOptions.stateLimit`.
  var budget: Int { (options.stateLimit ?? .max) - tally.cost }

  private var reasonToStop: SearchRounds.Stop? {
    if !tally.isComplete || tally.steps >= options.mostSteps { return .limit }
    return stop ?? (tally.runs >= lastOptionalRun ?? .max ? .depth : nil)
  }

  /// Begins no further run.
  func stop(because reason: SearchRounds.Stop) { stop = stop ?? reason }

  /// For a run with too many races. In optional rounds that ends only those of the present load.
  func stopForSize() {
    if lastOptionalRun == nil { stop(because: .size) } else { lastOptionalRun = 0 }
  }

  /// Counts work of the present round that is not done.
  func leave(_ omission: Omission, count: Int = 1) {
    guard count > 0 else { return }
    let reason = reasonToStop ?? .limit
    rounds.leave(round, because: reason)
    if reason != .depth { tally.omissions.add(omission, count: count) }
  }

  // MARK: Results

  /// As `SearchTally.accept`.
  func accept(_ runs: SearchTally, of setup: RunSetup, pace: Pace) -> Bool {
    guard tally.accept(runs, sharing: setup.same, pace: pace, limit: options.stateLimit) else { return false }
    review()
    return true
  }

  /// Adds runs whatever the bounds say.
  func add(_ runs: SearchTally, of setup: RunSetup) {
    tally.merge(runs, sharing: setup.same)
    review()
  }

  private func review() {
    if !tally.isComplete { rounds.leave(round, because: .limit) }
    if tally.found.count > reportedFindings {
      reportedFindings = tally.found.count
      nextQuestion = max(nextQuestion, 2 * tally.runs)
      onFindings?(tally.findings)
    }
    guard tally.runs >= nextQuestion, stop == nil, let isFailing else { return }
    // A known failure can still turn out to be worse than the baseline says.
    if isFailing(tally) { stop = .failure } else { nextQuestion = tally.runs + options.optionalRuns / 4 }
  }

  // MARK: Progress

  func status(after done: Int = 0, of total: Int = 0) -> Results.Progress {
    var status = tally.status(of: .search, after: done, of: total)
    status.round = round
    status.deepRuns = deepRuns
    return status
  }

  func sharedProgress(of total: Int = 0) -> SharedProgress { SharedProgress(status(of: total), progress) }

  /// Runs one job for each of `count` items while the bounds allow, and counts the rest as left.
  ///
  /// - Parameters:
  ///   - job: gets the item's position and the number of unread jobs. Nil waits for the next result.
  ///   - receive: gets the results whose runs the tally has accepted, in order.
  func run<Result: Sendable>(
    _ count: Int, of setup: RunSetup, job: (Int, Int, SharedProgress) -> (@Sendable () -> (SearchTally, Result))?,
    receive: (Int, Result) -> Void = { _, _ in }
  ) {
    let shared = sharedProgress(of: count)
    var read = 0
    var done = 0
    crew.pipeline { unread in
      unread < Self.window && read + unread < count && isWithinBounds ? job(read + unread, unread, shared) : nil
    } receive: { runs, result in
      defer { read += 1 }
      guard accept(runs, of: setup, pace: shared.report(status(after: done, of: count))) else { return }
      receive(read, result)
      if runs.isComplete { done += 1 }
    }
    leave(.bound, count: count - done)
  }
}
