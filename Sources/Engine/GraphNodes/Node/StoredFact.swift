import MachineContract
import Primitives

/// What a node keeps in its database about a piece of work, beside its journal. Each is a small number.
enum StoredFact: UInt64 {
  /// The `within` of a step is over.
  case overdue = 1
  /// Where a task went on.
  case taskDone
  /// How a wait in an activity ended.
  case waitOutcome
  /// A wait in an activity has taken this signal.
  case signalTaken
  /// What the person at an open wait is going to do.
  case response
  /// A wait ended with the person's answer, and took no stored signal.
  case answeredDirectly
  /// The text of a reply.
  case answer
  /// A decision that led to a reply.
  case decision
  /// Newer work has ended it.
  case replaced
  /// An attempt has done all its steps.
  case finished
  /// The two parts of a stream job's `JobClock`.
  case latestRecord, firstRecordOnTime

  fileprivate func row(of subject: UInt64) -> UInt64 { (subject &+ rawValue.fingerprint).fingerprint }
}

extension NodeMachine {
  func stored(_ fact: StoredFact, of subject: UInt64) -> Int? {
    database.versions[fact.row(of: subject)].flatMap { $0 == 0 ? nil : Int($0 - 1) }
  }

  func store(_ value: Int?, as fact: StoredFact, of subject: UInt64, into out: inout LabOutbox) {
    guard value != stored(fact, of: subject) else { return }
    commit(.versioned(RowVersion(row: fact.row(of: subject), version: value.map { UInt64($0 + 1) } ?? 0)), into: &out)
  }
}
