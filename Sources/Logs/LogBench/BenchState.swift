import LogContract
import Primitives

/// The remaining budgets of clients, operators and faults in a test of one replicated log.
struct BenchEnvironment: Fingerprintable, Equatable, Sendable {
  var left: Budgets
  /// The appended payloads, as a bit set: bit 0 is payload 1.
  var appended: UInt64 = 0

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(left)
    fingerprinter.feed(appended)
  }
}

/// One unit of a budget. Appends and reads carry an id, because the invariants track each one.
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

/// The invariants of a log with their history variables.
struct BenchChecker: Fingerprintable, Equatable, Sendable {
  /// The protocol's invariants (`LogLaws`), type-erased.
  var laws: Erased
  var common = CommonLaws()
  /// The invariants that the last action violated; a path ends there. Part of the state, because two orders of the same
  /// actions can reach the same machine states with only one of them violating an invariant.
  var broken: [LawViolation] = []

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(laws)
    fingerprinter.feed(common)
    for law in broken { fingerprinter.feed(name: law.id) }
  }
}
