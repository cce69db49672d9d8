import Glibc
import Primitives

/// Does pieces of work that do not know each other on several threads, and gives the results in the order of the
/// pieces: how many threads there are changes nothing but the time.
struct Workers: Crew {
  let jobs: Int
  /// For the threads beside the caller. A job may use its crew too, and still at most `jobs` threads run at a time.
  private let permits: Semaphore

  init(jobs: Int) {
    self.jobs = jobs
    permits = Semaphore(count: max(0, jobs - 1))
  }

  var idleJobs: Int { permits.count }

  /// How many processors the system has on line, as far as it says.
  static var processors: Int { max(1, min(64, sysconf(Int32(_SC_NPROCESSORS_ONLN)))) }

  /// One for each processor. The lab's screen needs none of its own, since a thread that has slept runs first.
  static var all: Workers { Workers(jobs: processors) }

  /// - Parameter body: called once for each position, on any thread.
  func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    guard jobs > 1, count > 1 else {
      return (0..<count).map { position in
        Self.notice()
        return body(position)
      }
    }
    var positions = (0..<count).makeIterator()
    var results: [Result] = []
    pipeline { _ in
      positions.next().map { position in { @Sendable in body(position) } }
    } receive: {
      results.append($0)
    }
    return results
  }

  func pipeline<Result: Sendable>(next: (Int) -> (@Sendable () -> Result)?, receive: (Result) -> Void) {
    guard jobs > 1 else {
      return OneByOne().pipeline { unread in
        Self.notice()
        return next(unread)
      } receive: {
        receive($0)
      }
    }
    let queue = JobQueue<Result>(permits: permits)
    var threads: [pthread_t] = []
    var unread = 0
    while true {
      while let job = next(unread) {
        queue.add(job)
        unread += 1
        // This thread runs jobs too, and all of them if the system gives it no other.
        if threads.count + 1 < min(jobs, unread), let thread = Self.start({ queue.work() }) { threads.append(thread) }
      }
      guard unread > 0 else { break }
      Self.notice()
      receive(queue.nextResult())
      unread -= 1
    }
    queue.dismiss(workers: threads.count)
    for thread in threads { pthread_join(thread, nil) }
  }

  /// Looks for a signal: it is heeded at the next progress report, which may be many pieces away.
  private static func notice() { _ = Interruption.signal }

  private final class Job {
    let body: @Sendable () -> Void
    init(_ body: @escaping @Sendable () -> Void) { self.body = body }
  }

  /// A thread with the stack of a main thread: reading a deeply nested file takes more than the half megabyte that
  /// others get.
  static func start(_ body: @escaping @Sendable () -> Void) -> pthread_t? {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, 8 << 20)
    var thread = pthread_t()
    let job = Unmanaged.passRetained(Job(body))
    let status = pthread_create(
      &thread, &attributes,
      { pointer in
        if let pointer { CrashReport.protectingThread(Unmanaged<Job>.fromOpaque(pointer).takeRetainedValue().body) }
        return nil
      }, job.toOpaque())
    guard status == 0 else {
      job.release()
      return nil
    }
    return thread
  }
}
