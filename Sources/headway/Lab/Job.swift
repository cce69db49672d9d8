import Glibc
import Results
import Synchronization

/// Long work on a thread of its own. A `JobTable` starts it and takes its result.
///
/// Cancellation is cooperative: the job ends at its next call of `pace`.
final class Job<Result: Sendable>: Sendable {
  private struct State {
    var words: String
    var result: Result?
    var partialResult: Result?
    var partialResultsTaken = 0
    var isCancelled = false
  }
  private let state: Mutex<State>

  /// - Parameter words: what is going on, for people.
  init(_ words: String, _ body: @escaping @Sendable (Job) -> Result) {
    state = Mutex(State(words: words))
    let work = { @Sendable [self] in
      let result = body(self)
      state.withLock { $0.result = result }
    }
    if let thread = Workers.start(work) { pthread_detach(thread) } else { work() }
  }

  var words: String { state.withLock { $0.words } }

  /// The answer to a progress report; nil words leave what is said as it is.
  func pace(_ words: String? = nil) -> Pace {
    state.withLock { state in
      if let words { state.words = words }
      return state.isCancelled ? .stop : .goOn
    }
  }

  /// Offers what is known so far. It replaces a partial result that nobody has taken.
  func publish(_ partialResult: Result) { state.withLock { $0.partialResult = partialResult } }

  /// Nil if nothing was published since the last call.
  func takePartialResult() -> Result? {
    state.withLock { state in
      if state.partialResult != nil { state.partialResultsTaken += 1 }
      return state.partialResult.take()
    }
  }

  var partialResultsTaken: Int { state.withLock { $0.partialResultsTaken } }

  fileprivate func cancel() { state.withLock { $0.isCancelled = true } }

  fileprivate func result(within milliseconds: Int) -> Result? {
    for _ in 0..<milliseconds {
      if let result = state.withLock({ $0.result }) { return result }
      usleep(1_000)
    }
    return state.withLock { $0.result }
  }
}

/// What a job works on.
protocol JobTask: Equatable {
  associatedtype Slot: Equatable

  /// At most one job runs in each slot.
  var slot: Slot { get }
}

/// The background jobs of one loop: it starts them, cancels them and hands out each result once.
///
/// A cancelled job leaves the table at once, so a result that was cut short or is out of date is never taken.
struct JobTable<Task: JobTask, Result: Sendable> {
  typealias Body = @Sendable (Job<Result>) -> Result

  private var entries: [(task: Task, job: Job<Result>)] = []

  /// True if no result is to come.
  var isIdle: Bool { entries.isEmpty }

  subscript(slot: Task.Slot) -> (task: Task, job: Job<Result>)? { entries.first { $0.task.slot == slot } }

  /// Cancels the job that had the slot.
  mutating func start(_ task: Task, _ words: String, _ body: @escaping Body) {
    cancel(task.slot)
    entries.append((task, Job(words, body)))
  }

  mutating func cancel(_ slot: Task.Slot) {
    self[slot]?.job.cancel()
    entries.removeAll { $0.task.slot == slot }
  }

  mutating func cancelAll(except kept: [Task.Slot] = []) {
    for slot in entries.map(\.task.slot) where !kept.contains(slot) { cancel(slot) }
  }

  /// Frees the slot if its job has ended.
  mutating func takeResult(of slot: Task.Slot, within milliseconds: Int = 0) -> Result? {
    guard let result = self[slot]?.job.result(within: milliseconds) else { return nil }
    entries.removeAll { $0.task.slot == slot }
    return result
  }

  /// Starts the task unless it is running, and takes its result if there is one.
  ///
  /// The task must hold every input that can change while its job runs, or the caller must cancel it at that change.
  ///
  /// - Parameter milliseconds: how long to wait for a job that this call has started.
  mutating func poll(_ task: Task, _ words: String, within milliseconds: Int = 0, _ body: @escaping Body) -> Result? {
    guard self[task.slot]?.task != task else { return takeResult(of: task.slot) }
    start(task, words, body)
    return takeResult(of: task.slot, within: milliseconds)
  }
}
