import Glibc
import Synchronization

/// Jobs that several threads run, and whose results one thread reads in order.
final class JobQueue<Result: Sendable>: Sendable {
  private struct State {
    /// Both are by the number of the job. For lookup only.
    var jobs: [Int: @Sendable () -> Result] = [:]
    var results: [Int: Result] = [:]
    var added = 0
    var started = 0
    var read = 0
  }

  private let state = Mutex(State())
  private let waitingJobs = Semaphore()
  private let finishedJobs = Semaphore()
  private let permits: Semaphore

  /// - Parameter permits: those of the `Workers`. A thread has one while it runs, and none while it waits.
  init(permits: Semaphore) { self.permits = permits }

  func add(_ job: @escaping @Sendable () -> Result) {
    state.withLock { state in
      state.jobs[state.added] = job
      state.added += 1
    }
    waitingJobs.signal()
  }

  /// Runs jobs until the workers are dismissed.
  func work() {
    while true {
      waitingJobs.wait()
      guard let job = takeJob() else { return }
      permits.wait()
      run(job)
      permits.signal()
      finishedJobs.signal()
    }
  }

  /// The result of the oldest unread job. Runs other jobs while it waits.
  func nextResult() -> Result {
    while true {
      if let result = takeResult() { return result }
      if waitingJobs.tryWait(), let job = takeJob() {
        run(job)
      } else {
        permits.signal()
        finishedJobs.wait()
        permits.wait()
      }
    }
  }

  /// Wakes each worker with no job left, which ends it.
  func dismiss(workers: Int) {
    for _ in 0..<workers { waitingJobs.signal() }
  }

  private typealias Job = (number: Int, body: @Sendable () -> Result)

  private func takeJob() -> Job? {
    state.withLock { state in
      defer { state.started += 1 }
      return state.jobs.removeValue(forKey: state.started).map { (state.started, $0) }
    }
  }

  private func run(_ job: Job) {
    let result = job.body()
    state.withLock { _ = $0.results.updateValue(result, forKey: job.number) }
  }

  private func takeResult() -> Result? {
    state.withLock { state in
      guard let result = state.results.removeValue(forKey: state.read) else { return .none }
      state.read += 1
      return .some(result)
    }
  }
}

final class Semaphore: @unchecked Sendable {
  private let value = UnsafeMutablePointer<sem_t>.allocate(capacity: 1)

  init(count: Int = 0) { sem_init(value, 0, UInt32(count)) }

  deinit {
    sem_destroy(value)
    value.deallocate()
  }

  var count: Int {
    var count: Int32 = 0
    sem_getvalue(value, &count)
    return Int(count)
  }

  func signal() { sem_post(value) }

  func tryWait() -> Bool { sem_trywait(value) == 0 }

  func wait() {
    // A signal interrupts the wait.
    while sem_wait(value) != 0 {}
  }
}
