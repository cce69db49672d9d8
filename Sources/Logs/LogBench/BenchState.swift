import LogContract
import Primitives

/// How many more client requests, operator actions and faults may happen in a test of one replicated log.
struct BenchEnvironment: Fingerprintable, Equatable, Sendable {
  var left: Budgets
  /// The appended payloads, as a bit set: bit 0 is payload 1.
  var appended: UInt64 = 0

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(left)
    fingerprinter.feed(appended)
  }
}

/// The budget that one action spends in a log test. Appends and reads carry an id, because invariants track each one.
enum BenchCost: Fingerprintable, Equatable, Sendable {
  case append(number: UInt8)
  case read(request: UInt64)
  case one(Budget)

  var budget: Budget {
    switch self {
    case .append: .appends
    case .read: .reads
    case .one(let budget): budget
    }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(Int(budget.rawValue))
    if case .append(let number) = self { fingerprinter.feed(UInt64(number)) }
    if case .read(let request) = self { fingerprinter.feed(request) }
  }
}

/// The invariants of a log under test, with the facts about the past that they need.
struct BenchChecker: Fingerprintable, Equatable, Sendable {
  /// The protocol's invariants (`LogLaws`), type-erased.
  var laws: Erased
  var common = CommonLaws()
  /// The invariants that the last action violated, which ends the path. They are part of the search state, because two
  /// orders of the same actions can reach the same machine states while only one order violates an invariant.
  var broken: [LawViolation] = []

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(laws)
    fingerprinter.feed(common)
    for law in broken { fingerprinter.feed(name: law.id) }
  }
}
