import DesignRules
import Primitives
import ProgressGraph
import Results
import Text

/// One entry of the short report: all mistakes of one kind, with the run that proves one of them and its fix.
struct MistakeEntry {
  /// How much of an entry is printed. Every size names every place.
  enum Size: CaseIterable {
    case withSource, withoutSource, placesAndFix, places
  }

  private let mistakes: [Mistake]
  private let lead: Mistake
  private let graph: GraphReport
  /// The `seen`, `fix` and `look` lines.
  private var notes: [Excerpt.Note] = []

  init?(_ mistakes: [Mistake], of graph: GraphReport, in report: Report) {
    guard let lead = mistakes.lead else { return nil }
    (self.mistakes, self.lead, self.graph) = (mistakes, lead, graph)
    let look = look(RunCommands(graph: graph, report: report))
    notes = [
      seen.map { Excerpt.Note(label: "seen", text: $0) }, fix.map { Excerpt.Note(label: "fix", text: $0) },
      look.map { Excerpt.Note(label: "look", text: $0, isCommand: true) },
    ].compactMap(\.self)
  }

  var severity: Severity { lead.kind.severity }
  var isAboutFile: Bool { lead.isAboutFile }

  func write(_ size: Size, to text: inout StyledText) {
    switch size {
    case .withSource, .withoutSource: excerpt(hasSource: size == .withSource, text.style.glyphs).write(to: &text)
    case .placesAndFix:
      writePlaces(to: &text)
      guard let fix = notes.first(where: { $0.label == "fix" }) else { return }
      text.add("   = ", .accent)
      text.add("fix: ", .strong)
      text.hanging(fix.text, indent: 10)
    case .places: writePlaces(to: &text)
    }
  }

  func excerpt(hasSource: Bool, _ glyphs: TextStyle.Glyphs) -> Excerpt {
    var span = lead.span
    if !hasSource || severity == .note { span?.text = "" }
    let elsewhere = lead.related.filter { $0.span.file != lead.span?.file }.map {
      Excerpt.Note(label: "see", text: "\($0.span.file ?? graph.file):\($0.span.line): \($0.message)")
    }
    var notes = elsewhere + self.notes
    for index in notes.indices where glyphs == .ascii && notes[index].label == "seen" {
      notes[index].text = notes[index].text.split(separator: "→").joined(separator: "->")
    }
    // The message need not name the subject of the run, or the parts that are built the same way.
    let proof = graph.proof(of: lead)
    if mistakes.count > 1 || proof.map({ !$0.alike.isEmpty || !lead.message.contains($0.subject) }) == true {
      notes.insert(Excerpt.Note(label: "at", text: places), at: 0)
    }
    let related = hasSource ? lead.related.filter { $0.span.file == lead.span?.file }.prefix(3) : []
    return Excerpt(
      severity: severity, code: lead.kind.code, message: lead.message, file: graph.file, span: span,
      related: Array(related), notes: notes)
  }

  private func writePlaces(to text: inout StyledText) {
    let head = "\(severity.rawValue)[\(lead.kind.code)]"
    let rest =
      if let title = RuleBook.guide(to: lead.kind.code)?.title, lead.kind.variant.isEmpty {
        "\(title): \(places)"
      } else if mistakes.count > 1 {
        lead.isAboutFile ? "\(lead.message); at \(places)" : places
      } else {
        lead.message + (location(of: lead).map { " (\($0))" } ?? "") + alike(lead)
      }
    text.add(head, severity.ink)
    let indent = head.utf8.count
    let rows = wrapped(": " + printable(rest, text.style.glyphs), to: text.style.width - indent)
    for (number, row) in rows.enumerated() {
      if number > 0 { text.blanks(2) }
      text.line(row)
    }
  }

  // MARK: Places

  private var places: String {
    mistakes.map { $0.label + (location(of: $0).map { " (\($0))" } ?? "") + alike($0) }.joined(separator: ", ")
  }

  private func location(of mistake: Mistake) -> String? {
    mistake.span.map { span in span.file.map { "\($0):\(span.line)" } ?? "line \(span.line)" }
  }

  private func alike(_ mistake: Mistake) -> String { graph.alikeWords(of: mistake) }

  // MARK: Notes

  private var seen: String? {
    if let violation = graph.proof(of: lead) {
      let story = words(of: Story(of: violation))
      let damage = violation.code.headline(of: clipped(violation.subject))
      return story.isEmpty ? "\(damage): \(violation.causeWords)" : story
    }
    guard let scenario = lead.scenario.map({ graph.scenarios[$0] }), let anomaly = undeclared(in: scenario) else {
      return nil
    }
    let story = words(of: Story(of: anomaly, in: scenario.trace))
    let damage = anomaly.code.headline(of: clipped(anomaly.subject))
    return story.isEmpty ? "\(damage): \(RunCauses(scenario.faults).words)" : story
  }

  private func words(of story: Story) -> String { story.lines.map(\.text).withoutRepeats.joined(separator: " → ") }

  private func undeclared(in scenario: ScenarioReport) -> AnomalyReport? {
    let all = scenario.anomalies.filter { scenario.expected?.contains($0.code) != true }
    let expected = all.first { anomaly in scenario.violated.contains { $0.hasSuffix(" " + anomaly.subject) } }
    return expected ?? all.first { $0.code.rawValue == scenario.complaintCode } ?? all.first
  }

  private var fix: String? {
    if let scenario = lead.scenario.map({ graph.scenarios[$0] }) {
      if !scenario.unstruck.isEmpty { return "name a point that the run reaches, or a lower `nth`" }
      guard let anomaly = undeclared(in: scenario) else {
        return scenario.expected == nil ? nil : "set the scenario's `outcome` to what it shows"
      }
      return edit(of: scenario.advice) ?? AnomalyWording(code: anomaly.code).remedy
    }
    guard let violation = graph.proof(of: lead), graph.takesAdvice(lead) else { return lead.hint }
    guard let hint = lead.hint else { return edit(of: violation.advice) ?? violation.wording.remedy }
    guard let advice = violation.advice, advice.remaining.isEmpty, !advice.remedies.isEmpty else { return hint }
    let others = mistakes.count > 1 ? ", and likewise at the other places" : ""
    return enumerated(advice.remedies.map(\.edit).withoutRepeats) + others
  }

  /// Nil where the advice has neither an edit nor a reason why none helps.
  private func edit(of advice: Advice?) -> String? {
    guard let advice else { return nil }
    switch advice.obstacle {
    case .poison, .noUndo, .longOutage: return advice.help
    case .budget, .unrepeatable, nil: return advice.remedies.isEmpty ? nil : advice.help
    }
  }

  private func look(_ commands: RunCommands) -> String? {
    if let violation = graph.proof(of: lead) { return commands.command("lab", showing: violation) }
    if let index = lead.scenario { return commands.command("lab", showing: graph.scenarios[index]) }
    return RuleBook.guide(to: lead.kind.code).map { "headway explain \($0.code)" }
  }
}
