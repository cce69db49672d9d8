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
    case edits, problems, shortfall, behavior
    case answer, meaning, refusal, outage, brokerOutage, repeats, order, secondReader, parts

    /// True for a row that most columns have nothing in. In JSON it is a field, so the cells keep their places.
    var isOccasional: Bool { self == .shortfall || self == .behavior }
  }

  private struct Answer {
    let cell: FactTable.Cell
    let evidence: Alternative.Evidence?

    init(_ text: String, _ ink: Ink = .plain, _ evidence: Alternative.Evidence? = nil) {
      cell = FactTable.Cell(text, ink)
      self.evidence = evidence
    }

    static var unknown: Answer { Answer("no run shows it", .muted) }
    static var blank: Answer { Answer("-", .muted) }
  }

  package let card: DecisionCard
  /// One for each row of `table`. Never empty.
  package private(set) var questions = Question.allCases
  let summary: CardSummary

  private var sender: String { clipped(card.sender, to: 30) }
  private var receiver: String { clipped(card.receiver, to: 30) }

  package init(_ card: DecisionCard, keepsEqualRows: Bool = false) {
    self.card = card
    summary = CardSummary(card)
    questions = Question.allCases.filter { !isBlank($0) && (keepsEqualRows || !isEqual($0)) }
  }

  package var title: String { "\(clipped(card.name)): a call, a queue or an event?" }

  /// The verdicts, and what all columns need.
  package var introduction: String {
    let edits = questions.contains(.edits) ? [] : card.columns[0].alternative.map(ownEdits) ?? []
    let equalEdits = edits.isEmpty ? "" : "In every column: \(edits.joined(separator: "; "))."
    let changes = questions.contains(.behavior) || isBlank(.behavior) ? "" : "In every column, \(text(.behavior))."
    return [summary.verdict, summary.remark, equalEdits, changes].filter { !$0.isEmpty }.joined(separator: " ")
  }

  package var table: FactTable {
    let headings = Connection.Kind.allCases.map { kind in
      "\(kind.column + 1) \(kind.rawValue)" + (kind == card.connection.kind ? " (now)" : "")
    }
    let rows = questions.map { question in
      FactTable.Row(label(of: question), card.columns.indices.map { answer(to: question, in: $0).cell })
    }
    return FactTable(headings: headings, rows: rows)
  }

  /// The row of a question or, if that is left out, of the next one.
  package func row(from question: Question) -> Int {
    Question.allCases.drop { $0 != question }.compactMap(questions.firstIndex).first ?? questions.count - 1
  }

  /// Nil for a cell that is not about one run.
  package func evidence(at position: FactTable.Position) -> Alternative.Evidence? {
    answer(to: questions[position.row], in: position.column).evidence
  }

  /// What to call the present design, and that of a cell's run. Only the latter can be a variant.
  package func titles(at position: FactTable.Position) -> (own: String, other: String) {
    let other = "as \(Connection.Kind.allCases[position.column].noun)"
    let question = questions[position.row]
    if question == .refusal { return ("now, no refusal", "\(other), \(receiver) refuses") }
    return question == .secondReader ? ("now, one reader", "\(other), second reader") : ("now", other)
  }

  /// The answer for the connection as it is.
  private func text(_ question: Question) -> String { answer(to: question, in: card.connection.kind.column).cell.text }

  private func isBlank(_ question: Question) -> Bool {
    question.isOccasional && card.columns.indices.allSatisfy { answer(to: question, in: $0).cell == Answer.blank.cell }
  }

  /// A column without a draft takes part only in the row of edits, which says why it has none.
  private func isEqual(_ question: Question) -> Bool {
    let compared = card.columns.indices.filter { question == .edits || card.columns[$0].alternative != nil }
    let texts = compared.map { answer(to: question, in: $0).cell.text }
    return card.isComplete && texts.count > 1 && texts.allSatisfy { haveSamePhrases($0, texts[0]) }
  }

  private func label(of question: Question) -> String {
    switch question {
    case .edits: "needs edits"
    case .problems: "check finds"
    case .shortfall: "why it stays"
    case .behavior: "also changes"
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
    case .pending: return question == .edits ? Answer("not ready", .muted) : .blank
    case .impossible(let reason):
      return question == .edits ? Answer("not offered: \(reason.filter { $0 != "`" })", .muted) : .blank
    case .tried(let tried):
      let kind = tried.kind
      return switch question {
      case .edits: edits(of: tried)
      case .problems: problems(of: tried)
      case .shortfall: tried.shortfall.map { Answer($0.words, .plain, $0.defect.run.map(tried.evidence)) } ?? .blank
      case .behavior: behavior(of: tried)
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
    let edits = ownEdits(of: tried)
    guard edits.isEmpty else { return Answer(edits.joined(separator: "; ")) }
    // "None" above a failure would say that the column needs no edit.
    if tried.verdict == .fail { return Answer(summary.sharedFixes.isEmpty ? "none made" : "no others made") }
    return Answer(summary.sharedFixes.isEmpty ? "none" : "no others")
  }

  private func ownEdits(of tried: Alternative) -> [String] {
    let own = tried.fixes.filter { !summary.sharedFixes.contains($0) }
    var edits = own.isEmpty ? [] : [own.title]
    if !tried.removals.isEmpty { edits.append("drops \(cellNames(tried.removals))") }
    if !tried.outdatedScenarios.isEmpty {
      edits.append("rewrite \(counted(tried.outdatedScenarios.count, "scenario"))")
    }
    return edits.map { $0.filter { $0 != "`" } }
  }

  private func problems(of tried: Alternative) -> Answer {
    guard tried.verdict == .fail else { return Answer(tried.findings, tried.verdict == .pass ? .good : .warning) }
    let run = tried.report.provenProblems.compactMap(\.run).first ?? tried.harms.first?.run
    return Answer(tried.findings, .bad, run.map(tried.evidence))
  }

  private func behavior(of tried: Alternative) -> Answer {
    let sentences = tried.behaviorChanges.map(\.sentence).joined(separator: "; ")
    return sentences.isEmpty ? .blank : Answer(sentences.filter { $0 != "`" }, .warning)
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
      case .begun: "\(receiver) is still working" + (effects.isEmpty ? "" : "; done\(effects)")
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
