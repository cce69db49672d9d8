import MachineContract
import Primitives

/// What a node remembers of earlier work, so that it can recognise a repeated trigger. Look-up only.
struct RunHistory: Equatable, Sendable {
  static let empty = Boxed(wrappedValue: RunHistory())

  /// By the identity of a durable run.
  var runResults = EndedRuns()
  /// By the id of an invocation that this instance has completed since it came up.
  var invocationResults = EndedRuns()
  /// The run that each invocation started or joined, where the node forgets the ids of starts.
  var invokedRuns = RowVersions()
}

/// Runs that ended, with their result. Look-up only.
struct EndedRuns: Equatable, Sendable, Fingerprintable {
  private var failures = LookupTable<UInt64, FailureReason?>()
  private var sum: UInt64 = 0

  subscript(_ run: UInt64) -> FailureReason?? { failures[run] }

  mutating func insert(_ run: UInt64, _ failure: FailureReason?) {
    if let former = failures.updateValue(failure, forKey: run) { sum &-= Self.word(run, former) }
    sum &+= Self.word(run, failure)
  }

  private static func word(_ run: UInt64, _ failure: FailureReason?) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(run)
    fingerprinter.feed(failure.map { UInt64($0.rawValue) })
    return fingerprinter.value
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(failures.count)
    fingerprinter.feed(sum)
  }
}
