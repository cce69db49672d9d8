import DesignRules
import LabEngine
import Primitives
public import Remedies
public import Results
import Text

/// The text report of `headway fix`.
public struct FixText {
  private let plan: FixPlan
  private let explains: Bool
  private var text: StyledText

  private static let indent = 3
  /// The most changes in dependencies between nodes that are listed under one heading.
  private static let mostLines = 6
  private static let mostDefects = 20

  /// - Parameters:
  ///   - linted: the design's report from its rules, which has the notes on what was not read.
  ///   - command: the command line that repeats this search, for `--apply`.
  ///   - budget: the value of `--budget`; nil if a signal has stopped the search.
  ///   - applied: the index of the fix that was written to the file, if any; the report then shows only that fix.
  public static func bytes(
    of plan: FixPlan, linted: GraphReport? = nil, command: String, budget: String?, applied: Int?, explains: Bool,
    style: TextStyle
  ) -> [UInt8] {
    var page = FixText(plan: plan, explains: explains, text: StyledText(style: style))
    let reservations = linted?.reservationWords ?? []
    let entry = plan.entry.map { EntryRepairWords($0, of: plan) }
    if let entry {
      entry.writeOpening(to: &page.text)
    } else {
      page.writeOpening(isChoice: applied == nil, isReserved: !reservations.isEmpty, command: command)
    }
    if !reservations.isEmpty {
      let words = "\(enumerated(reservations).capitalizedFirst); `headway check \(quotedPath(plan.file))` says more."
      page.text.paragraph(words, .warning)
    }
    let shared = applied == nil ? SharedEdits(plan.fixes) : nil
    if let shared { page.write(shared) }
    for (position, fix) in plan.offers.enumerated() where applied ?? position == position {
      page.write(fix, number: position + 1, besides: shared)
    }
    if let entry {
      for (label, sentences, ink) in entry.rows { page.row(label, sentences, ink) }
    } else {
      page.writeRemaining()
    }
    if let words = plan.stopWords(budget: budget) {
      page.text.line()
      page.text.paragraph(words, .warning)
    }
    if let applied {
      page.text.line()
      page.text.line("Written to \(plan.offers[applied].patch.fileWords).", .good)
      page.writeWhatIsUndeployed(after: plan.offers[applied])
    } else if !plan.offers.isEmpty {
      page.text.line()
      page.text.add("\(command) --apply 1")
      page.text.line(
        "    writes \(plan.fixes.count > 1 ? "the first" : "it") to \(plan.offers[0].patch.fileWords)", .muted)
    }
    return page.text.bytes
  }

  /// The first remedy of a search that goes on. It has no number, because a later one may come before it.
  public static func preview(of fix: Fix, in plan: FixPlan, style: TextStyle) -> [UInt8] {
    var page = FixText(plan: plan, explains: false, text: StyledText(style: style))
    if plan.entry == nil {
      page.text.paragraph("This remedy has passed the check. The search for others goes on; Ctrl-C ends it.", .good)
    } else {
      page.text.paragraph("This edit is not verified yet. Its check goes on; Ctrl-C ends it.", .warning)
    }
    page.write(fix, number: nil, besides: nil)
    page.text.line()
    return page.text.bytes
  }

  private mutating func writeOpening(isChoice: Bool, isReserved: Bool, command: String) {
    if plan.partial != nil, plan.extent != .whole {
      let words = "The search ended before a whole check of \(plan.file). The best edits so far, tried only "
      return text.paragraph(words + "\(plan.extent.words):", .warning)
    }
    guard plan.verdict != nil else {
      return text.paragraph("The check of \(plan.file) was stopped early, so nothing was tried.", .warning)
    }
    guard !plan.holds else {
      let holds = plan.checkedRuns == 0 ? "passes the design rules" : "holds in all \(counted(plan.checkedRuns, "run"))"
      if isReserved {
        text.paragraph("What was checked of \(plan.file) \(holds), but that may not be what is deployed.", .warning)
      } else if plan.warnings == 0 {
        text.paragraph("\(plan.file) \(holds): there is nothing to fix.", .good)
      }
      guard plan.warnings > 0 else { return }
      text.paragraph("\(plan.file) has no errors, but \(counted(plan.warnings, "warning")).", .strong)
      text.add("\(command) --fail-on warning")
      return text.line("    fixes warnings too", .muted)
    }
    let broken = plan.problems.flatMap(\.expectations).withoutRepeats.map { "`\($0)`" }
    let codes = plan.problems.map(\.code).filter { !$0.isEmpty }.withoutRepeats
    let known = plan.verdict == .pass ? 0 : plan.problems.count(where: \.isDeclared)
    let more = known == 0 ? "" : " and \(counted(known, "known failure"))"
    let found =
      "has \(counted(plan.problems.count - known, "problem"))\(more)" + (codes.isEmpty ? "" : " (\(few(codes)))")
    let what = found + (broken.isEmpty ? "" : ", and breaks \(few(broken))")
    let declared = plan.verdict == .pass ? ", as its scenarios declare" : ""
    let none = plan.partial == nil ? "No remedy was found." : "No complete remedy was found. The best partial one:"
    let count = [none, "One way", "Two ways", "Three ways"][plan.fixes.count]
    let goal = plan.fixes.allSatisfy(\.stillBroken.isEmpty) ? "pass" : "pass its check"
    let ways = plan.fixes.isEmpty ? " \(count)" : isChoice ? " \(count) to make it \(goal):" : ""
    text.paragraph("\(plan.file) \(what)\(declared).\(ways)", .strong)
  }

  private mutating func writeWhatIsUndeployed(after fix: Fix) {
    let files = fix.suggestions.map(\.file).withoutRepeats
    guard !files.isEmpty else { return }
    text.paragraph(
      "\(few(files)) \(files.count == 1 ? "is" : "are") unchanged, and so is the deployed system: make each change "
        + "marked `to deploy` yourself. Until then, `headway check` reports the settings as not deployed yet. It cannot "
        + "verify a `key`, `work` or `redrive`.", .warning)
  }

  private mutating func write(_ shared: SharedEdits) {
    text.line()
    text.paragraph("Each of them needs \(shared.changes.title):", .strong)
    shared.patch.write(inContextOf: plan.fixes[0].before ?? [], indent: Self.indent, to: &text)
    let notes = RemedyNotes(shared.changes.remedies(in: plan.fixes[0].design))
    row("in practice", notes.practiceLines)
    row("ask first", notes.questions, .warning)
    text.line()
    text.line("Then choose:", .strong)
  }

  private mutating func writeConditions(of fix: Fix, besides stated: [Change]) {
    let said = RemedyNotes(stated.remedies(in: fix.design)).remarks
    let notes = fix.notes.omitting(said)
    row("in practice", notes.practiceLines)
    guard !notes.isSafe else { return row("safe", ["it rests on no question"], .good) }
    row("ask first", notes.questions.isEmpty ? ["as above"] : notes.questions, .warning)
  }

  private mutating func write(_ fix: Fix, number: Int?, besides shared: SharedEdits?) {
    text.line()
    let own = fix.changes.filter { shared?.changes.contains($0) != true }
    let size = fix.sizeWords + (shared == nil ? "" : " in all")
    let nothing = shared == nil ? "only its declarations are out of date" : "nothing more"
    let head = "\(size): \(own.isEmpty ? nothing : own.title)"
    for (row, words) in wrapped(printable(head, text.style.glyphs), to: text.style.width - Self.indent).enumerated() {
      text.add(row == 0 ? number.map(String.init) ?? "" : "", padded: Self.indent, .accent)
      text.line(words, .strong)
    }
    let patch = shared?.rest(of: fix) ?? fix.patch
    patch.write(inContextOf: fix.before ?? [], indent: Self.indent, isMove: fix.changes.movesSteps, to: &text)
    for suggestion in fix.suggestions {
      let place = "\(suggestion.file):\(suggestion.line)"
      text.paragraph("to deploy: \(place), \(clipped(suggestion.resource)): \(suggestion.change)", indent: Self.indent)
    }
    row("price", fix.notes.price, fix.behaviorChanges.isEmpty ? .plain : .warning)
    writeConditions(of: fix, besides: shared?.changes ?? [])
    if !fix.stillBroken.isEmpty, plan.partial == nil, plan.entry == nil {
      let names = few(fix.stillBroken.map { "`\($0)`" })
      text.paragraph("still breaks \(names), as the file declares", indent: Self.indent, .warning)
    }
    guard explains, let old = plan.coupling else { return }
    for topic in CouplingFacts.Topic.allCases { write(topic, of: fix.coupling, since: old) }
    let (now, before) = (Self.position(of: fix.coupling), Self.position(of: old))
    row("edges", [now == before ? "as before: \(now)" : "\(now) (before: \(before))"])
  }

  private mutating func write(_ topic: CouplingFacts.Topic, of new: CouplingFacts, since old: CouplingFacts) {
    let changed = new.changes(in: topic, since: old).map { "\(topic.sentence($0, $2)) (before: \(few($1)))" }
    let more = changed.count > Self.mostLines ? ["and \(changed.count - Self.mostLines) more"] : []
    guard changed.isEmpty else { return row(topic.heading, changed.prefix(Self.mostLines) + more) }
    let same = new.ties.filter { $0.topic == topic }.prefix(2).map { topic.sentence($0.subject, $0.others) }
    row(topic.heading, ["as before: " + (same.isEmpty ? "none" : same.joined(separator: "; "))], .muted)
  }

  private static func position(of facts: CouplingFacts) -> String {
    guard let addressed = facts.coordination, let stored = facts.durability else { return "the workflow uses no edge" }
    return
      "\(Int((addressed * 100).rounded()))% are calls or commands, \(Int((stored * 100).rounded()))% are durable"
  }

  private mutating func row(_ label: String, _ sentences: [String], _ ink: Ink = .plain) {
    let rows = sentences.flatMap { sentence -> [String] in
      let lines = wrapped(printable(sentence, text.style.glyphs), to: text.style.width - Self.indent - 15)
      return lines.prefix(1) + lines.dropFirst().map { "  " + $0 }
    }
    for (number, words) in rows.enumerated() {
      text.blanks(Self.indent)
      text.add(number == 0 ? label : "", padded: 13, .accent)
      text.line(words, ink)
    }
  }

  private mutating func writeRemaining() {
    guard !plan.remaining.isEmpty || plan.partial != nil else { return }
    text.line()
    let fixed = max(0, plan.problems.count - plan.remaining.count { !plan.isNew($0) })
    let edits = plan.partial?.fix.words ?? 0
    let these = edits == 1 ? "This edit fixes" : "These \(edits) edits fix"
    let share =
      fixed == 0
      ? "some failures, but no problem completely" : "\(fixed) of \(counted(plan.problems.count, "problem"))"
    let caveat = plan.partial?.isChecked == false ? " (a full check may find more)" : ""
    let rest = plan.remaining.isEmpty ? "\(caveat)." : "; open\(caveat):"
    text.paragraph(
      plan.partial == nil
        ? "None of the \(counted(plan.drafts, "design")) tried has fewer problems than these:"
        : "\(these) \(share)\(rest)", .warning)
    for defect in plan.remaining.prefix(Self.mostDefects) {
      text.paragraph(defect.words + (plan.isNew(defect) ? " (new)" : ""), indent: 2)
    }
    if plan.remaining.count > Self.mostDefects { text.line("  and \(plan.remaining.count - Self.mostDefects) more") }
  }
}
