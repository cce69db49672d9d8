import Primitives
import ProgressGraph
import Properties
package import Results
import Text

/// What goes wrong, in the design's own names: the first half of a headline, and the name of a failure in any list.
struct DamageWords {
  let failure: FailureID
  var account: AnomalyAccount?
  /// As in `Blame`; empty where no run has told.
  var missing: [String] = []
  var remaining: [String] = []
  var undone: [String] = []
  var field: String?
  var labels: [Blame.NumberedLabel] = []

  var clause: String {
    switch failure.code {
    case .state: state
    case .dup: repetition
    case .diverge:
      failure.members.count > 1
        ? "both \(list(exclusive)) happen" : "\(subject) takes two branches that exclude each other"
    case .saga, .partial: halfDone
    case .lost: missing.isEmpty ? loss : "no \(list(missing, "or"))"
    case .stuck: standstill
    case .stale:
      account?.reason == .staleRead
        ? "\(worker ?? "a node") acts on an old \(subject)" : "an update of \(subject) is lost"
    case .ooo: "an older \(subject) \(account?.reason == .storedOutOfOrder ? "follows" : "replaces") a newer one"
    case .orphan: orphan
    case .parked: "\(missing.isEmpty ? "work" : list(missing)) is parked in \(subject)"
    case .overload: "\(subject) falls behind"
    }
  }

  private var subject: String { quotedName(failure.subject) }
  private var worker: String? { account?.worker.map(quotedName) }
  private var effects: [String] { account?.effects ?? [] }
  private var exclusive: [String] { effects.count > 1 ? effects : failure.members }

  private func list(_ names: [String], _ conjunction: String = "and") -> String {
    enumerated(names.map(quotedName), conjunction, limit: 6)
  }

  private var repetition: String {
    if account?.reason == .sentTwice { return "\(subject) gets a message twice" }
    if account?.reason == .repeatedForValue, let field {
      return "\(subject) happens twice for one \(quotedName(field))"
    }
    return account?.reason == .calledTwice ? "a call to \(subject) takes effect twice" : "\(subject) happens twice"
  }

  private var state: String {
    guard let account else { return isGroup ? "\(list(failure.members)) disagree" : "\(subject) is inconsistent" }
    if account.reason == .forbiddenEffect { return "\(subject) happens, but never may" }
    if account.reason == .outOfRange {
      return "\(quotedName(account.row ?? failure.subject)) leaves its range" + (account.state.map { " (\($0))" } ?? "")
    }
    guard let terms = failure.terms, terms.count == 2 else { return "\(subject) is inconsistent" }
    let (condition, expected) = (terms[0], terms[1])
    if account.reason == .contradiction, condition.states.isEmpty, expected.states.isEmpty {
      return "both \(condition.nameWords) and \(expected.nameWords) happen"
    }
    if account.reason == .contradiction { return "\(condition.clause) while \(expected.clause)" }
    if expected.states.isEmpty { return "\(condition.clause) without \(expected.nameWords)" }
    return "\(condition.clause) while \(expected.nameWords) is not \(expected.stateWords)"
  }

  /// The effects that it says are missing. Two damages that lack the same ones tell the same.
  var lacking: [String] {
    guard [.saga, .partial].contains(failure.code) else { return failure.code == .lost ? missing : [] }
    return (isGroup && !done.isEmpty ? failure.members : missing).filter { !done.contains($0) }
  }

  private var isGroup: Bool { failure.members.count > 1 }
  private var done: [String] { isGroup || remaining.isEmpty ? effects : remaining }

  private var halfDone: String {
    if done.isEmpty { return isGroup ? "only some of \(list(failure.members)) happen" : "\(subject) stops halfway" }
    let happens = "\(list(done)) \(done.count == 1 ? "happens" : "happen")"
    if !lacking.isEmpty, lacking.allSatisfy(undone.contains) {
      return "\(happens), but \(list(lacking)) \(lacking.count == 1 ? "is" : "are") undone"
    }
    return lacking.isEmpty ? "\(happens), but \(subject) stops halfway" : "\(happens) without \(list(lacking))"
  }

  private var loss: String {
    if [.recordGone, .recordSkipped, .unconfirmed, .outputLost].contains(account?.reason) {
      return "a message of \(subject) is lost"
    }
    return account?.reason == .keyShared ? "no \(subject)" : "\(subject) loses work"
  }

  private var standstill: String {
    if let row = failure.terms?.first, !row.states.isEmpty {
      return account?.reason == .rowCycles
        ? "\(row.nameWords) returns to \(row.stateWords) forever" : "\(row.nameWords) stays \(row.stateWords)"
    }
    // Only an account tells a channel from a node.
    guard account != nil else { return "work is stuck in \(subject)" }
    if account?.reason == .recordKept || account?.reason == .notAcknowledged { return "\(subject) is blocked" }
    if account?.reason == .parkedAgain { return "\(subject) parks work that no redrive can finish" }
    if account?.reason == .lockHeld { return "\(subject) never releases its lock" }
    guard let wait = account?.waits.last, wait.kind != .start else { return "\(subject) never finishes" }
    let verb = wait.kind == .retry ? "retries \(labels.stepWords(wait.target)) forever" : nil
    return "\(quotedName(wait.waiter)) " + (verb ?? "waits forever for \(quotedName(wait.target))")
  }

  private var orphan: String {
    guard let other = account?.other.map(quotedName) else { return "work is done, but \(subject) gets an error" }
    if account?.reason == .signalUnused { return "\(subject) gets \(other), and no `wait` takes it" }
    return "\(other) does its work, but \(subject) gets an error"
  }
}

extension FailureID.Term {
  fileprivate var nameWords: String { quotedName(name) }
  fileprivate var stateWords: String { enumerated(states.map(quotedName), "or") }
  fileprivate var clause: String { states.isEmpty ? "\(nameWords) happens" : "\(nameWords) is \(stateWords)" }
}

func quotedName(_ name: String) -> String { "`\(clipped(name))`" }

/// Follows a damage that these parts have too; empty if there are none.
func likewise(_ names: [String], limit: Int = .max) -> String {
  names.isEmpty ? "" : " (likewise \(enumerated(names.map(quotedName), limit: limit)))"
}

extension String {
  /// Without the marks around names, for a screen or a table.
  package var unquoted: String { filter { $0 != "`" } }
}

extension FailureID {
  /// As a headline has it, where no run adds details.
  package var damage: String { DamageWords(failure: self).clause }
}

extension AnomalyReport {
  var damage: DamageWords { DamageWords(failure: failure, account: account) }
}

extension ViolationReport {
  var damage: DamageWords {
    DamageWords(
      failure: failure, account: blame?.account ?? account, missing: blame?.missing ?? [],
      remaining: blame?.remaining ?? [], undone: blame?.undone ?? [], field: blame?.field,
      labels: blame?.numberedLabels ?? [])
  }

  /// Without the details that another run of the same failure can change.
  package var steadyDamage: String { DamageWords(failure: failure, account: code == .state ? account : nil).clause }
}
