import Primitives
import ProgressGraph
import Properties
package import Results
import Text

/// The first half of a headline: what goes wrong, in the design's own names.
struct DamageWords {
  let failure: FailureID
  var account: AnomalyAccount?
  /// As in `Blame`; empty where no run has told.
  var missing: [String] = []
  var remaining: [String] = []
  var undone: [String] = []
  var field: String?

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
    guard let account else { return "\(list(failure.members)) \(failure.members.count > 1 ? "disagree" : "is wrong")" }
    if account.reason == .forbiddenEffect { return "\(subject) happens, but never may" }
    if account.reason == .outOfRange {
      return "\(quotedName(account.row ?? failure.subject)) leaves its range" + (account.state.map { " (\($0))" } ?? "")
    }
    guard let condition = account.other.map(Term.init), let expected = account.expected.map(Term.init) else {
      return "\(subject) is inconsistent"
    }
    if account.reason == .contradiction, condition.states == nil, expected.states == nil {
      return "both \(condition.name) and \(expected.name) happen"
    }
    if account.reason == .contradiction { return "\(condition.clause) while \(expected.clause)" }
    guard let states = expected.states else { return "\(condition.clause) without \(expected.name)" }
    return "\(condition.clause) while \(expected.name) is not \(states)"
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
    let term = Term(failure.subject)
    if let states = term.states {
      return account?.reason == .rowCycles
        ? "\(term.name) returns to \(states) forever" : "\(term.name) stays \(states)"
    }
    if account?.reason == .recordKept || account?.reason == .notAcknowledged { return "\(subject) is blocked" }
    if account?.reason == .parkedAgain { return "\(subject) parks work that no redrive can finish" }
    if account?.reason == .lockHeld { return "\(subject) never releases its lock" }
    guard let wait = account?.waits.last, wait.kind != .start else { return "\(subject) never finishes" }
    let verb = wait.kind == .retry ? "retries \(quotedName(wait.target)) forever" : nil
    return "\(quotedName(wait.waiter)) " + (verb ?? "waits forever for \(quotedName(wait.target))")
  }

  private var orphan: String {
    guard let other = account?.other.map(quotedName) else { return "work is done, but \(subject) gets an error" }
    if account?.reason == .signalUnused { return "\(subject) gets \(other), and no `wait` takes it" }
    return "\(other) does its work, but \(subject) gets an error"
  }
}

/// An effect, or a row with its states, as `Graph.text(of:)` writes them.
private struct Term {
  let name: String
  let states: String?

  init(_ text: String) {
    let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
    name = quotedName(parts.first ?? text)
    states = parts.dropFirst().first.map { enumerated($0.split(separator: "|").map { quotedName(String($0)) }, "or") }
  }

  var clause: String { states.map { "\(name) is \($0)" } ?? "\(name) happens" }
}

func quotedName(_ name: String) -> String { "`\(clipped(name))`" }

extension FailureID {
  /// As a headline has it, where no run adds details.
  package var damage: String { DamageWords(failure: self).clause }
}

extension ViolationReport {
  var damage: DamageWords {
    DamageWords(
      failure: failure, account: blame?.account ?? account, missing: blame?.missing ?? [],
      remaining: blame?.remaining ?? [], undone: blame?.undone ?? [], field: blame?.field)
  }
}
