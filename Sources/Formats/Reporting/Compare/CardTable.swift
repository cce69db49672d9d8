import Checking
import CouplingRuns
import LabEngine
import Primitives
import ProgressGraph
import Properties
package import Remedies
import Results
import Text

/// A decision card in words, with the run behind each cell.
package struct CardTable: Sendable {
  /// The rows, in order. The raw value is the key in JSON.
  package enum Question: String, CaseIterable, Sendable {
    case edits, problems, answer, meaning, refusal, outage, brokerOutage, repeats, order, secondReader, parts
  }

  private struct Answer {
    let cell: FactTable.Cell
    let evidence: Alternative.Evidence?

    init(_ text: String, _ ink: Ink = .plain, _ evidence: Alternative.Evidence? = nil) {
      cell = FactTable.Cell(text, ink)
      self.evidence = evidence
    }

    static var unknown: Answer { Answer("no run shows it", .muted) }
  }

  package let card: DecisionCard

  private var sender: String { clipped(card.sender, to: 30) }
  private var receiver: String { clipped(card.receiver, to: 30) }

  package init(_ card: DecisionCard) { self.card = card }

  package var title: String { "\(clipped(card.name)): a call, a queue or an event?" }

  /// The edits of all columns, and what any edit assumes. Empty if there is neither.
  package var remark: String {
    let assumptions = card.columns.compactMap(\.alternative).flatMap(\.fixes).assumptions
    let sentences = [
      sharedFixes.isEmpty ? nil : "Every column includes \(sharedFixes.title).",
      assumptions.isEmpty ? nil : "The edits assume that \(assumptions.joined(separator: ", and that ")).",
    ]
    return sentences.compactMap(\.self).joined(separator: " ").filter { $0 != "`" }
  }

  private var sharedFixes: [Change] {
    let all = card.columns.compactMap(\.alternative).map(\.fixes)
    return all.first?.filter { fix in all.allSatisfy { $0.contains(fix) } } ?? []
  }

  package var table: FactTable {
    let headings = Connection.Kind.allCases.enumerated().map { number, kind in
      let isFixed = card.columns[number].alternative?.fixes.isEmpty == false
      return "\(number + 1) \(kind.rawValue)"
        + (kind != card.connection.kind ? "" : isFixed ? " (now), fixed" : " (now)")
    }
    let rows = Question.allCases.map { question in
      FactTable.Row(label(of: question), card.columns.indices.map { answer(to: question, in: $0).cell })
    }
    return FactTable(headings: headings, rows: rows)
  }

  /// Nil for a cell that is not about one run.
  package func evidence(at position: FactTable.Position) -> Alternative.Evidence? {
    answer(to: Question.allCases[position.row], in: position.column).evidence
  }

  /// What to call the present design, and that of a cell's run. Only the latter can be a variant.
  package func titles(at position: FactTable.Position) -> (own: String, other: String) {
    let other = "as \(Connection.Kind.allCases[position.column].noun)"
    let question = Question.allCases[position.row]
    if question == .refusal { return ("now, no refusal", "\(other), \(receiver) refuses") }
    return question == .secondReader ? ("now, one reader", "\(other), second reader") : ("now", other)
  }

  private func label(of question: Question) -> String {
    switch question {
    case .edits: "needs edits"
    case .problems: "check finds"
    case .answer: "\(sender) waits"
    case .meaning: "and then knows"
    case .refusal: "if \(receiver) refuses"
    case .outage: "if \(receiver) is down"
    case .brokerOutage: "if the broker is down"
    case .repeats: "can repeat"
    case .order: "can reorder"
    case .secondReader: "a second reader needs"
    case .parts: "extra parts"
    }
  }

  private func answer(to question: Question, in column: Int) -> Answer {
    switch card.columns[column] {
    case .impossible(let reason):
      return Answer(question == .edits ? "impossible: \(reason.filter { $0 != "`" })" : "-", .muted)
    case .tried(let tried):
      let kind = Connection.Kind.allCases[column]
      return switch question {
      case .edits: edits(of: tried)
      case .problems: problems(of: tried)
      case .answer: wait(in: tried)
      case .meaning: meaning(in: tried)
      case .refusal: refusal(in: tried)
      case .outage: outage(in: tried, ofChannel: false)
      case .brokerOutage: kind == .call ? Answer("no broker", .muted) : outage(in: tried, ofChannel: true)
      case .repeats: repeats(in: tried, kind)
      case .order: order(in: tried)
      case .secondReader: secondReader(in: tried, kind)
      case .parts: parts(of: tried)
      }
    }
  }

  private func edits(of tried: Alternative) -> Answer {
    let own = tried.fixes.filter { !sharedFixes.contains($0) }
    var edits = own.isEmpty ? [] : [own.title]
    if !tried.removals.isEmpty { edits.append("drops \(cellNames(tried.removals))") }
    if !tried.outdatedScenarios.isEmpty {
      edits.append("rewrite \(counted(tried.outdatedScenarios.count, "scenario"))")
    }
    return Answer(
      edits.isEmpty ? (sharedFixes.isEmpty ? "none" : "no others") : edits.joined(separator: "; ").filter { $0 != "`" })
  }

  private func problems(of tried: Alternative) -> Answer {
    let harms = tried.defects.filter { $0.source == .harm }
    let added = harms.compactMap { harm in AnomalyCode(rawValue: harm.code).map { FailureID($0, harm.subject) } }
    let phrases = tried.report.problemPhrases(adding: added)
    guard !phrases.isEmpty else {
      let untested = tried.report.unjudgedCount
      guard tried.report.isWhole else { return Answer("not fully checked", .warning) }
      return untested == 0
        ? Answer("nothing", .good) : Answer("\(counted(untested, "expectation")) not tested", .warning)
    }
    let run = tried.report.labProblems.compactMap(\.run).first ?? harms.first?.run
    return Answer(phrases.joined(separator: "; "), .bad, run.map(tried.evidence))
  }

  private func wait(in tried: Alternative) -> Answer {
    guard let answer = tried.answer else { return .unknown }
    let caller = answer.caller.flatMap {
      $0.name == card.sender ? nil : " (\(clipped($0.name, to: 30)) \($0.wait.roundedDown))"
    }
    return Answer(answer.wait.roundedDown + (caller ?? ""), .plain, tried.evidence(tried.calm))
  }

  private func meaning(in tried: Alternative) -> Answer {
    guard let answer = tried.answer else { return .unknown }
    let effects = answer.effects.isEmpty ? "" : ": \(cellNames(answer.effects, limit: 2))"
    let words =
      switch answer.meaning {
      case .done: "it is done\(effects)"
      case .begun: "it has begun\(effects)"
      case .passedOn: answer.effects.isEmpty ? "only: it is passed on" : "a part is done\(effects)"
      case .stored: "only: it is stored"
      case .inOutbox: "only: it goes to the outbox"
      case .sent: "nothing yet"
      }
    return Answer(words, .plain, tried.evidence(tried.calm))
  }

  private func refusal(in tried: Alternative) -> Answer {
    guard let refusal = tried.refusal else { return .unknown }
    let request = refusal.request
    let words = request.caller == card.sender ? request.fate : request.cellWords
    return refusal.senderGetsError
      ? Answer("\(sender) is told; \(words)", .plain, refusal.evidence)
      : Answer("\(sender) is not told; \(words)", .warning, refusal.evidence)
  }

  private func outage(in tried: Alternative, ofChannel: Bool) -> Answer {
    let limits = tried.limits.all.filter { $0.isChannel == ofChannel }
    let harmful = limits.filter { $0.bound == .result }.sorted { $0.length < $1.length }
    guard let first = harmful.first ?? limits.first, !tried.limits.omitted.contains(first.place) else {
      return .unknown
    }
    let phrases = (harmful.isEmpty ? [first] : harmful).map(\.cellWords)
    return Answer(phrases.joined(separator: "; "), .plain, tried.evidence(first.run))
  }

  private func repeats(in tried: Alternative, _ kind: Connection.Kind) -> Answer {
    let message = tried.redelivery == nil ? [] : [kind == .call ? "the call" : "the message"]
    let repeats = tried.repeats
    if let first = repeats.first {
      return Answer(
        (message + ["\(cellNames(repeats.map(\.effect))) twice"]).joined(separator: "; "), .warning,
        tried.evidence(first.run)
      )
    }
    let effects = tried.report.isWhole ? "no effect" : "effects unknown"
    return Answer((message + [effects]).joined(separator: ", but "), .plain, tried.redelivery.map(tried.evidence))
  }

  private func order(in tried: Alternative) -> Answer {
    guard let order = tried.order else { return .unknown }
    let keys = order.key.map { "\($0.isShared ? " with one" : " across") \(clipped($0.name, to: 30))" } ?? ""
    let words = order.isReordered ? "yes" : "not seen in \(counted(order.runCount, "run"))"
    return Answer(words + keys, .plain, tried.evidence(order.run))
  }

  private func secondReader(in tried: Alternative, _ kind: Connection.Kind) -> Answer {
    guard let reader = tried.secondReader else { return .unknown }
    let change = kind == .call ? "a new call in \(sender)" : "its own queue, and a send in \(sender)"
    guard reader.getsEveryRecord || kind != .event else { return .unknown }
    return Answer(reader.getsEveryRecord ? "only to subscribe" : change, .plain, reader.evidence)
  }

  /// Beyond those that all columns have.
  private func parts(of tried: Alternative) -> Answer {
    let all = card.columns.compactMap(\.alternative)
    return Answer(
      OperatedPart.cell { part in tried.count(of: part) - (all.map { $0.count(of: part) }.min() ?? 0) }.text)
  }
}

extension OutageLimit {
  fileprivate var cellWords: String {
    func after(_ length: SimDuration) -> String {
      length < Self.shortestUseful ? "at once" : "after \(length.roundedDown)"
    }
    let moment = isMidRequest ? "mid-request, " : ""
    if bound == .result {
      // A caller can give up long before the work suffers.
      let words = request.told == .ok || request.result == .refused ? request.cellWords : request.fate
      return "\(moment)\(after(length)): \(words)"
    }
    if let unnoticed {
      let noticed = request.circumstance == .strayDeadLetter ? "work done, but a dead letter" : request.cellWords
      return "\(after(unnoticed)): \(noticed)"
    }
    return bound == .none ? "work waits, none is lost" : "work waits, for \(length.roundedDown) or more"
  }
}
