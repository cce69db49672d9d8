import Explaining
import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// The second half of a headline.
extension Blame {
  /// A clause that follows "if"; nil where the damage needs nothing.
  var conditionWords: String? {
    let actor = handler.map(quotedName) ?? "a node"
    return switch condition {
    case .faults where id.kind == .timer && length != nil: "\(actor) is down for \(length ?? "")"
    case .faults: faultWords
    // How long it takes to restart is the entry's cause.
    case .interrupted: run.faults.withoutHolds.first.map { $0.clause(in: self, withRestart: false) }
    case .takes(let branch): "\(actor) takes \(quotedName(branch))"
    case .fails(let reason): "\(actor) fails at \(quotedName(numberedLabels.name(of: reason)))"
    case .expires(let row, let lifetime): "\(quotedName(row)) expires after \(lifetime.written)"
    case .overwrites(let row): "\(actor) overwrites \(quotedName(row))"
    case .drops(let channel) where run.faults.isEmpty || run.faults.contains(where: \.isPoison):
      "\(quotedName(channel)) drops a message that keeps failing"
    case .drops(let channel): "\(quotedName(channel)) drops a message after its last delivery"
    case .retriesForever(let channel): "\(quotedName(channel)) retries a failing message forever"
    case .replays: "\(actor) replays from its checkpoint"
    case .getsAgain(let channel): "\(actor) gets \(quotedName(channel)) again"
    case .callsAgain(let callee): "\(actor) calls \(quotedName(callee)) again"
    case .retries(let step): "\(actor) retries \(numberedLabels.stepWords(step))"
    case .resumes: "\(actor) resumes after a crash"
    case .runsAgain: "\(actor) runs again"
    case .secondRequest: "\(actor) runs for a second request"
    case .comesAgain: "\(sameValues) comes again after \(run.distance?.written ?? "the first request")"
    case .firesOnEachInstance: "the timer fires in each instance of \(actor)"
    case .replicaCrashes(let owner, let isOnly): "\(isOnly ? "the only" : "a") replica of \(quotedName(owner)) crashes"
    case .unconfirmed(let channel): "an unconfirmed send to \(quotedName(channel)) is lost"
    case .acknowledgesEarly:
      run.faults.withoutHolds.first?.keyword == .crash
        ? "\(actor) crashes: it acknowledges before its work"
        : "\(faultWords ?? "work fails"): \(actor) acknowledges before its work"
    case .givesUp(let callee): "\(actor) gives up on \(quotedName(callee))"
    case .waitsForever(let callee): "\(actor) gets no answer from \(quotedName(callee))"
    case .rareOrder: "events come in a rare order"
    }
  }

  /// True for an event that its condition speaks of, and that a story of the anomaly's causes can lack.
  func isShown(by event: TraceEvent) -> Bool {
    if condition == .acknowledgesEarly { return event.isOne(of: .acknowledged) && event.node == handler }
    if case .takes(let branch) = condition, event.isOne(of: .chose) { return event.object == branch }
    return event.span == span && event.isOne(of: .failed, .overwrote) && [.path, .race].contains(id.kind)
  }

  /// What else its run needs, to follow the words of its cause; nil for nothing.
  var circumstanceWords: String? {
    guard case .comesAgain(let branch) = condition else {
      return run.distance.map { " and \(sameValues) again after \($0.written)" }
    }
    return branch.map { ", once \(quotedName(handler ?? "a node")) has taken \(quotedName($0)) for the first request" }
  }

  private var sameValues: String { "the same " + enumerated((run.same ?? []).map(quotedName)) }

  private var length: String? { run.faults.withoutHolds.first.flatMap { $0.value("for") ?? $0.restart } }

  private var faultWords: String? {
    let faults = run.faults.withoutHolds.isEmpty ? Array(run.faults.prefix(1)) : run.faults.withoutHolds
    let answers = run.choices.responseTimes.map {
      "the answer at \(numberedLabels.stepWords($0.step)) takes \($0.length.written)"
    }
    let clauses = faults.map { $0.clause(in: self) } + answers
    return clauses.isEmpty ? nil : enumerated(clauses, limit: 3)
  }
}
