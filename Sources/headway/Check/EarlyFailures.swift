import ProgressGraph
import Results
import Synchronization

/// Decides when the lab and the server tell the story of a failure before its check has ended.
///
/// That is at once for a large design, and for another when its search proves long. In a short check, the story would
/// only flash by.
final class EarlyFailures: Sendable {
  private static let stepsOfApplication = 24
  /// About a second of one core.
  private static let runsOfLongSearch = 2_000

  private let isTemplate: Bool
  private let isDue: Atomic<Bool>
  private let found = Mutex<[ViolationReport]>([])
  private let publish: @Sendable ([ViolationReport], _ isDue: Bool) -> Void

  /// - Parameter publish: gets the failures so far whenever they change, and once more when their story becomes due.
  ///   It runs under a lock, on any thread of the search.
  init(of graph: Graph?, publish: @escaping @Sendable ([ViolationReport], _ isDue: Bool) -> Void) {
    // The failures of a template are weighed only after the search.
    isTemplate = graph?.isOnPlatform == true
    isDue = Atomic(!isTemplate && graph?.steps.count ?? 0 >= Self.stepsOfApplication)
    self.publish = publish
  }

  func receive(_ failures: [ViolationReport]) {
    found.withLock { found in
      found = failures
      publish(found, isDue.load(ordering: .relaxed))
    }
  }

  func note(_ progress: Progress) {
    guard progress.tried >= Self.runsOfLongSearch, !isTemplate, !isDue.load(ordering: .relaxed) else { return }
    isDue.store(true, ordering: .relaxed)
    found.withLock { if !$0.isEmpty { publish($0, true) } }
  }
}
