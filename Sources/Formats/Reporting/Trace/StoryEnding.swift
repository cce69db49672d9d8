import Explaining
import Primitives
import ProgressGraph
import Properties
import Results
import Text

/// The title and the last line of a story, and the parts from which `AccountWording` builds that line.
struct StoryEnding {
  let anomaly: AnomalyReport
  let words: ChainWords

  private var chain: CausalChain { words.chain }
  private var event: TraceEvent? { chain.end.map { chain.trace[$0] } }
  private var members: [String] { anomaly.failure.members }
  private var standing: [TraceEvent] { chain.standing.map { chain.trace[$0] } }
  private var account: AnomalyAccount {
    anomaly.account ?? AnomalyAccount(AnomalyReason(anomaly.code, isChannel: isChannel, isNode: true))
  }

  var line: Story.Line {
    let last = chain.trace.last { $0.root == chain.root }
    return Story.Line(
      text: AccountWording(account: account, subject: subject, about: "", count: anomaly.count, story: self).brief,
      step: anomaly.code == .overload ? anomaly.step : (event ?? last)?.step ?? 0,
      place: event?.place ?? words.place(named: account.worker ?? anomaly.subject) ?? standing.last?.place,
      site: event?.site, kind: .anomaly)
  }

  var title: String {
    let reason = account.reason
    if let row = account.row.map(shortName), let state = account.state.map(shortName) {
      return anomaly.code == .stuck ? "Why is \(row) stuck in \(state)?" : "Why did \(row) become \(state)?"
    }
    switch anomaly.code {
    case .state:
      if reason == .forbiddenEffect { return "Why did \(subject) happen?" }
      if reason == .preconditionMissing, let condition = account.other, let needed = account.expected {
        return "Why is there \(shortName(condition)) without \(shortName(needed))?"
      }
      return "Why do \(subject) disagree?"
    case .dup:
      if reason == .sentTwice { return "Why did \(subject) get the message twice?" }
      return "Why was \(subject) \(reason == .calledTwice ? "called" : "done") twice?"
    case .lost:
      if [.requestFailed, .requestTimedOut].contains(reason) { return "Why did \(request) fail?" }
      return isChannel ? "Why was a message in \(subject) lost?" : "Why was the work of \(subject) lost?"
    case .stuck: return isChannel ? "Why is a message stuck in \(subject)?" : "Why is \(subject) stuck?"
    case .parked: return isChannel ? "Why was a message of \(subject) parked?" : "Why did \(subject) pause?"
    case .partial, .saga:
      return members.count > 1 ? "Why are \(subject) half done?" : "Why did \(subject) stop halfway?"
    case .ooo: return "Why was \(subject) done out of order?"
    case .orphan:
      return reason == .signalUnused ? "Why did \(subject) ignore a signal?" : "Why did \(subject) fail with work done?"
    case .diverge:
      return members.count > 1 ? "Why did \(subject) not exclude each other?" : "Why did \(subject) decide twice?"
    case .stale: return reason == .staleRead ? "Why was \(subject) stale?" : "Why was a write to \(subject) lost?"
    case .overload:
      return isChannel ? "Why does \(subject) not drain?" : "Why is \(subject) not served in time?"
    }
  }

  // MARK: Parts of the last line

  var subject: String { enumerated(members.map(shortName), limit: 3) }
  var request: String { words.name(of: chain.root) }
  var isChannel: Bool { namesChannel(anomaly.subject) }

  private func namesChannel(_ name: String) -> Bool {
    if case .channel = words.place(named: name) { true } else { false }
  }

  /// As a headline has it, with the request if the story has several.
  var damage: String { anomaly.damage.clause.unquoted + (words.namesRequests ? " for \(request)" : "") }

  /// Names the effects that must happen, and that the request never had.
  var lacking: String {
    let missing = (account.missing ?? []).map(shortName)
    let names = missing.isEmpty ? "an effect that must happen" : enumerated(missing, "or", limit: 3)
    return "\(request) ends without \(names)"
  }

  var staleWrite: String? { event.map { "\(words.worker($0)) overwrites \(subject) for \(request)" } }
  var secondBranch: String? { action.map { "\($0) as well" } }
  private var action: String? { event.map(words.action) }

  var forbidden: String? { action.map { "\($0), which must never happen" } }

  /// The event that breaks an `always`; nil unless it is the effect under `if`.
  func premature(lacking needed: String) -> String? {
    guard let event, let action, event.isEffect, event.object == account.other else { return nil }
    return "\(action) without \(needed)" + (event.item.map { " for \(shortName($0))" } ?? "")
  }

  func repeated(_ remark: String? = nil) -> String {
    action.map { "\($0) again\(remark ?? keyRemark)" } ?? "\(subject) is done twice"
  }

  var unnoticedEffect: String {
    "\(subject) sees a failure, but \(standing.last.map { shortName($0.object) } ?? "the work") is done"
  }

  var halfDone: String {
    let done = standing.map(\.object).withoutRepeats
    guard !done.isEmpty else { return "\(subject) is left half done" }
    let nouns = standing.map { ($0.isOne(of: .sent, .published) ? "the message in " : "") + shortName($0.object) }
      .withoutRepeats
    let (names, ending) = (enumerated(nouns, limit: 3), done.count == 1 ? "s" : "")
    let owed = (account.missing ?? []).filter { !done.contains($0) }
    let lacked = owed.isEmpty ? skipped : owed
    let missing = members.count > 1 ? members.filter { !done.contains($0) } : lacked
    guard !missing.isEmpty else { return "\(names) stay\(ending), and the rest is never done" }
    let rest = enumerated(missing.map(shortName), limit: 3)
    if missing.allSatisfy(namesChannel) { return "\(names) stay\(ending), but no message reaches \(rest)" }
    let verb = standing.contains { $0.isOne(of: .sent, .published) } ? "stay" : "happen"
    return "\(names) \(verb)\(ending) without \(rest)"
  }

  func wait(_ wait: AnomalyAccount.Wait) -> String {
    let (waiter, target) = (shortName(wait.waiter), shortName(wait.target))
    if account.cycleStart != nil { return "\(waiter) and \(target) are in a deadlock" }
    return switch wait.kind {
    case .retry: "\(waiter) never gets past \(target)"
    case .start: "\(waiter) never starts the work"
    case .reply, .signal, .confirmation: "\(waiter) waits forever for \(target)"
    }
  }

  private var keyRemark: String {
    guard let event else { return "" }
    if case .repeated(_, isKeyForgotten: true) = event.detail { return " (its key has expired)" }
    // The call of an external node without steps is its own effect, and the key is then the caller's.
    guard event.isOne(of: .did, .wrote), let step = words.step(of: event), step.verb.key == nil,
      !chain.trace.contains(where: { $0.root == event.root && words.call(of: $0)?.key != nil })
    else { return "" }
    return " (no key)"
  }

  /// The unconditional effects of the failed handler that the request never had.
  private var skipped: [String] {
    let last = standing.last { $0.node == anomaly.subject }
    guard let graph = words.graph, let handler = last.flatMap(words.step)?.handler else { return [] }
    let reached = Set(chain.trace.filter { $0.root == chain.root && $0.isEffect }.compactMap(\.site))
    return graph[handler].steps.filter { id in
      !reached.contains(id) && graph[id].when == nil && (graph[id].effect != nil || graph[id].verb.output != nil)
    }.map { graph[$0].label }
  }
}
