import Primitives
import ProgressGraph
import Properties
package import Results
import Text

/// The words for the result of a request, which all reports share.
extension RequestReport {
  /// The result and what the caller knows: `undone, after web was told ok`.
  package var headline: String {
    guard let caller = caller.map({ clipped($0) }) else { return result.rawValue }
    return switch (told, result) {
    case (.ok, .done): "done, and \(caller) was told ok"
    case (.ok, _): "\(result.rawValue), after \(caller) was told ok"
    case (.error, .done), (.nothing, .done): "done, but \(caller) got \(answer)"
    case (.error, _), (.nothing, _): "\(result.rawValue), and \(caller) got \(answer)"
    }
  }

  private var answer: String { told == .error ? "an error" : "no answer" }

  /// The headline, with what is left where.
  var words: String { [headline, detail].compactMap(\.self).joined(separator: ": ") }

  private var detail: String? {
    if circumstance == .expired { return "the record expires, unless \(person) acts in time" }
    let hasTimedOut = result == .refused && told == .nothing
    if isDeclined, !hasTimedOut, result != .parked, result != .undone { return "the design declines it" }
    let never = missing.isEmpty ? nil : "no \(list(missing, or: true))"
    return switch result {
    case .done: circumstance == .strayDeadLetter ? cleanUp : nil
    case .refused: remaining.isEmpty ? nil : "only \(list(remaining)) happened"
    case .undone: "\(list(undone)) \(undone.count == 1 ? "is" : "are") compensated"
    case .failed:
      circumstance == .fellBack ? "\(worker) falls back, with \(never ?? "no effect")" : "\(worker) gives up"
    case .parked, .waiting:
      byTask.duties(limit: .max)
        + (atEachPlace.compactMap(\.retention).min().map { "; dead letters last \($0.roundedDown)" } ?? "")
    case .lost: never
    case .partial where !missing.isEmpty && missing.allSatisfy(remaining.contains):
      "\(list(missing)) happened less often than needed"
    case .partial:
      remaining.isEmpty
        ? "a row is left unfinished"
        : "\(list(remaining)) happened, but \(never ?? "not the rest")"
          + (circumstance == .fellBack ? "; the design goes on without it" : "")
    }
  }

  fileprivate var cleanUp: String { "\(person) must delete a dead letter of \(queue ?? worker)" }

  /// Where parked or waiting work is, and who has to act.
  var task: String {
    guard result == .parked else {
      return "\(person) must unblock \(worker)" + (queue.map { " (the record stays in \($0))" } ?? "")
    }
    guard let recovery else { return "the work of \(worker) waits for \(person)" }
    if recovery.hasWorked {
      return "\(person) must " + (queue.map { "redrive \($0)" } ?? "resume the work of \(worker)")
    }
    // One recovery has acted at all places, so its result says nothing about one of them.
    let actions = atEachPlace.map { $0.queue.map { "a redrive of \($0)" } ?? "resuming \($0.worker)" }
    let attempt = actions.joined(separator: " together with ")
    let isHarmful = recovery.breaksExpectation && recovery.result != .parked
    let consequence = isHarmful ? "breaks an expectation" : "leaves it \(recovery.result.rawValue)"
    return
      "\(enumerated(atEachPlace.map(\.person).withoutRepeats)) must repair it by hand, as \(attempt) \(consequence)"
  }

  /// One for each task. After a recovery that has failed, the only one is to repair the whole request.
  var byTask: [RequestReport] { recovery?.hasWorked == false ? [self] : atEachPlace }

  /// True if the run came to rest with work that someone expects, and that nothing will finish.
  var isAbandoned: Bool {
    circumstance == nil && !isDeclined
      && (result == .partial || isAccepted && [.failed, .undone, .lost].contains(result))
  }

  /// True if the failure went all the way up, so that no node of the design still has the work.
  var isWithCaller: Bool { holder != nil && holder == caller }

  var person: String {
    isAbandoned && isWithCaller ? "the caller \(worker)" : owner.map { "team `\(clipped($0))`" } ?? "an operator"
  }

  private var queue: String? { channel.map { "`\(clipped($0))`" } }
  private var worker: String { holder.map { "`\(clipped($0))`" } ?? "the work" }

  private func list(_ names: [String], or: Bool = false) -> String {
    let shown = names.prefix(names.count > 3 ? 2 : 3).map { "`\(clipped($0))`" }
    let all = shown + (names.count > 3 ? ["\(names.count - 2) more"] : [])
    guard or, all.count > 1 else { return enumerated(all) }
    return all.dropLast().joined(separator: ", ") + " or " + all[all.count - 1]
  }
}

extension RequestResult {
  /// Continues a sentence about some work.
  var predicate: String {
    switch self {
    case .failed: "fails"
    case .waiting: "keeps waiting"
    case .partial: "stays partial"
    case .done, .refused, .undone, .parked, .lost: "is \(rawValue)"
    }
  }
}

extension [RequestReport] {
  /// What several requests with one headline and circumstance have in common.
  var generalWords: String {
    guard self[0].circumstance == .expired else { return self[0].headline }
    let owners = map { $0.owner ?? $0.person }.withoutRepeats
    return "\(self[0].headline): the record expires (alert \(abridged(owners)))"
  }

  /// Their tasks, with each person named once.
  func duties(limit: Int) -> String {
    let byPerson = grouped(by: \.person).map { own in
      let duty = "\(own[0].person) must "
      let all = own.map(\.task).withoutRepeats
      guard all.allSatisfy({ $0.hasPrefix(duty) }) else { return Text.enumerated(all, limit: limit) }
      return duty + Text.enumerated(all.map { String($0.dropFirst(duty.count)) }, limit: limit)
    }
    return Text.enumerated(byPerson, limit: limit)
  }

  /// The headline of a single request, or the count of each result; nil without requests.
  package var headline: String? {
    guard let first else { return nil }
    guard count > 1 || first.count > 1 else { return first.headline }
    return Text.enumerated(
      RequestResult.allCases.compactMap { result in
        let count = filter { $0.result == result }.reduce(0) { $0 + $1.count }
        return count == 0 ? nil : "\(thousands(count)) \(result.rawValue)"
      })
  }
}

extension OutageLimit {
  /// `74s`, `any outage`, `5m or more`.
  var lengthWords: String {
    switch bound {
    case .result: isNegligible ? "no outage" : length.roundedDown
    case .none: "any outage"
    case .maxOutage, .steps: "\(length.roundedDown) or more"
    }
  }

  /// An outage that is over while the request is still on the network was not ridden out in any useful sense.
  static var shortestUseful: SimDuration { .milliseconds(10) }

  /// Nil for an outage that begins before a single request uses the place.
  var occasion: String? { run.load != nil ? "under load" : isMidRequest ? "mid-request" : nil }

  var isNegligible: Bool { length < Self.shortestUseful }

  var consequence: String {
    if bound != .result, request.isDeclined, unnoticed == nil {
      return bound == .none ? "declined as usual, however late" : "unknown: no longer outage was run"
    }
    guard bound != .result else {
      return request.words + (deadLetter.map { "; after a shorter one, \($0.cleanUp)" } ?? "")
    }
    if let unnoticed, unnoticed >= Self.shortestUseful { return "beyond \(unnoticed.roundedDown): \(request.words)" }
    let isUnnoticed = request.circumstance == nil && (request.told == .ok || request.caller == nil)
    guard isUnnoticed else { return request.words }
    return bound == .none ? "done, however late" : "unknown: no longer outage was run"
  }
}

extension OutageLimits {
  /// The shortest outage that hurts accepted work, as a clause for a verdict; nil if none is known.
  var weakestWords: String? {
    let harmful = all.filter { $0.bound == .result && ($0.request.isAccepted || $0.request.result == .partial) }
    guard let limit = harmful.min(by: { $0.length < $1.length }) else { return nil }
    let length = limit.isNegligible ? "" : " for over \(limit.length.roundedDown)"
    let work = limit.request.isAccepted ? "accepted work" : "work"
    let moment = limit.occasion.map { " \($0)" } ?? ""
    return "if \(clipped(limit.place)) is down\(moment)\(length), \(work) \(limit.request.result.predicate)"
  }
}

extension SimDuration {
  /// Rounded down to three digits of a unit that is easy to picture: `710ms`, `1.25s`, `74s`, `12.5m`.
  var roundedDown: String {
    let units: [(name: String, milliseconds: Int64, from: Int64)] = [
      ("d", 86_400_000, 2), ("h", 3_600_000, 2), ("m", 60_000, 10), ("s", 1_000, 1),
    ]
    let milliseconds = microseconds / 1_000
    guard written.count > 3, let unit = units.first(where: { milliseconds >= $0.milliseconds * $0.from }) else {
      return written
    }
    let whole = String(milliseconds / unit.milliseconds)
    var fraction = String(100 + milliseconds % unit.milliseconds * 100 / unit.milliseconds).dropFirst(whole.count)
    while fraction.last == "0" { fraction.removeLast() }
    return whole + (fraction.isEmpty ? "" : ".\(fraction)") + unit.name
  }
}
