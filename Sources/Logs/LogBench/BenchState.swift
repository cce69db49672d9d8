import LogContract
import Primitives

/// What clients, operators and faults may still do on the bench.
struct BenchEnvironment: Fingerprintable, Equatable, Sendable {
  var left: Budgets
  /// Which payloads were appended, a bit for each: bit 0 is payload 1.
  var appended: UInt64 = 0

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(left)
    fingerprinter.feed(appended)
  }
}

/// One of a budget. Appends and reads say which, since the invariants follow each of them.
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
  /// The protocol's `LogLaws`.
  var laws: Erased
  var common = CommonLaws()
  /// What the last action broke; a path ends there. Part of the state: of two orders of the same actions, which lead to
  /// the same machines, one can break an invariant and the other none.
  var broken: [LawViolation] = []

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(laws)
    fingerprinter.feed(common)
    for law in broken { fingerprinter.feed(name: law.id) }
  }
}
