import Results
import Synchronization

/// The latest status of a search, so that runs which were queued earlier do not report an older one.
final class SharedProgress: Sendable {
  private let handler: ProgressHandler
  private let latest: Mutex<Results.Progress>

  init(_ status: Results.Progress, _ handler: @escaping ProgressHandler) {
    self.handler = handler
    latest = Mutex(status)
  }

  func report(_ status: Results.Progress) -> Pace {
    latest.withLock { $0 = status }
    return handler(status)
  }

  func pace() -> Pace { handler(latest.withLock { $0 }) }
}
