import Explaining
import Primitives
import ProgressGraph
import Results
import Text

/// The second half of a headline, and what usually helps.
extension Blame {
  /// A clause that follows "if"; nil where the damage needs nothing.
  var conditionWords: String? {
    let actor = handler.map(quotedName) ?? "a node"
    return switch condition {
    case .faults where id.kind == .timer && length != nil: "\(actor) is down for \(length ?? "")"
    case .faults: faultWords
    // How long it takes to restart is the entry's cause.
    case .interrupted: run.faults.withoutHolds.first.map { $0.clause(in: handler, withRestart: false) }
    case .takes(let branch): "\(actor) takes \(quotedName(branch))"
    case .fails(let reason): "\(actor) fails at \(quotedName(reason))"
    case .expires(let row, let lifetime): "\(quotedName(row)) expires after \(lifetime.written)"
    case .overwrites(let row): "\(actor) overwrites \(quotedName(row))"
    case .drops(let channel) where run.faults.isEmpty || run.faults.contains(where: \.isPoison):
      "\(quotedName(channel)) drops a message that keeps failing"
    case .drops(let channel): "\(quotedName(channel)) drops a message after its last delivery"
    case .retriesForever(let channel): "\(quotedName(channel)) retries a failing message forever"
    case .replays: "\(actor) replays from its checkpoint"
    case .getsAgain(let channel): "\(actor) gets \(quotedName(channel)) again"
    case .callsAgain(let callee): "\(actor) calls \(quotedName(callee)) again"
    case .retries(let step): "\(actor) retries \(quotedName(step))"
    case .resumes: "\(actor) resumes after a crash"
    case .runsAgain: "\(actor) runs again"
    case .secondRequest: "\(actor) runs for a second request"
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

  /// No run has tried it.
  func usualRemedy(against code: AnomalyCode) -> String {
    switch id.kind {
    case .path where code != .dup && condition != .faults:
      "compensation: on this path, undo what is already done, or finish the work in another way"
    case .expiry: "keep the row longer than any request or retry can take (`expires`)"
    case .race: "a conditional write (`if: unchanged` or `from`), or a lock (`serial`)"
    case .noDeadLetters: "dead letters (`dlq: true`, and an owner under `redrive`)"
    case .replay: "exactly-once output, or a `key` on what the job does outside"
    case .repetition: "an idempotency key (`key` on the step), which its receiver has to honour"
    case .weakLog: "a replicated log, or a sweep that sends it again"
    case .unconfirmed: "wait for the confirmation (`await: true`)"
    case .earlyAck: "acknowledge after the work (`ack: after`)"
    case .timer: "a durable timer (`every` in place of `cron`)"
    case .gap where condition == .interrupted(isBeforeWrite: true):
      "one `tx` for these steps, or a sweep that finishes them"
    case .gap where condition == .interrupted(isBeforeWrite: false): "an outbox, or a sweep that finishes the work"
    case .gap: "retry with a key until it succeeds, or a sweep that finishes the work"
    case .path, .other, .rule: AnomalyWording(code: code).remedy
    }
  }

  /// True for an event that its condition speaks of, and that a story of the anomaly's causes can lack.
  func isShown(by event: TraceEvent) -> Bool {
    if condition == .acknowledgesEarly { return event.isOne(of: .acknowledged) && event.node == handler }
    if case .takes(let branch) = condition, event.isOne(of: .chose) { return event.object == branch }
    return event.span == span && event.isOne(of: .failed, .overwrote) && [.path, .race].contains(id.kind)
  }

  private var length: String? { run.faults.withoutHolds.first.flatMap { $0.value("for") ?? $0.restart } }

  private var faultWords: String? {
    let faults = run.faults.withoutHolds.isEmpty ? Array(run.faults.prefix(1)) : run.faults.withoutHolds
    let answers = run.choices.responseTimes.map { "the answer at \(quotedName($0.step)) takes \($0.length.written)" }
    let clauses = faults.map { $0.clause(in: handler) } + answers
    return clauses.isEmpty ? nil : enumerated(clauses, limit: 3)
  }
}
