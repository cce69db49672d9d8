import Checking
import LabEngine
import Primitives
import Remedies
import Reporting
import Results

/// `headway fix --interactive`: asks about each part of a remedy, and writes the accepted ones together at the end.
struct InteractiveFix {
  let path: String
  let loaded: LoadedGraph
  let crew: Workers
  let style: TextStyle

  private static let pace: @Sendable () -> Pace = { Interruption.signal == nil ? .goOn : .stop }

  func run(remedy: Int, of plan: FixPlan) throws(CommandFailure) {
    var plan = plan
    plan.split(loaded, crew: crew, pace: Self.pace)
    guard var draft = WhatIfDraft(loaded) else { throw .cannot("the text of '\(path)' cannot be edited") }
    let parts = plan.offers[remedy].parts
    for (position, part) in parts.enumerated() {
      let edited = draft.making(part).result.flatMap { plan.allows($0, of: loaded, pace: Self.pace) ? $0 : nil }
      let text = FixPartText(part, number: position + 1, of: parts.count)
      try Console.output(text.bytes(from: draft, to: edited, style: style))
      guard let next = try decide(on: part, edited: edited, from: draft) else { break }
      draft = next
    }
    let accepted = draft.titles.count
    var report = try check(draft, plan.request)
    if let settled = draft.settled(by: report, after: plan, of: loaded), parts.isEmpty || !draft.titles.isEmpty {
      try Console.output(FixPartText.bytes(settling: draft, as: settled, style: style))
      if try ask("y apply, n skip: ")?.lowercased().first == "y" {
        (draft, report) = (settled, try check(settled, plan.request))
      }
    }
    if !draft.titles.isEmpty { try draft.edit.write(beside: path) }
    SharedFileUsers.noteUnchecked(after: draft.edit.patch, of: path)
    let file = draft.titles.isEmpty ? nil : draft.edit.patch.fileWords
    try Console.output(
      FixPartText.bytes(after: accepted, writtenTo: file, report: report, failOn: plan.request.failOn, style: style))
    let verdict = report.verdict(failOn: plan.request.failOn)
    if verdict != .pass { throw .verdict(verdict.exitCode) }
  }

  /// Returns the design after the user's answer; nil if the user skips the remaining parts.
  private func decide(on part: FixPart, edited: WhatIfDraft?, from draft: WhatIfDraft) throws(CommandFailure)
    -> WhatIfDraft?
  {
    let risk = draft.accepting(part.ends)
    let answers = [edited.map { _ in "y apply" }, "n skip", risk.isPossible ? "t accept the risk" : nil, "q finish"]
    while let answer = try ask(answers.compactMap(\.self).joined(separator: ", ") + ": ") {
      switch answer.lowercased().filter({ !$0.isWhitespace }) {
      case "y", "yes": if let edited { return edited }
      case "n", "no": return draft
      case "q", "quit": return nil
      case "t":
        guard risk.isPossible, case .question(let question) = risk, let reason = try ask(question.label + " ") else {
          continue
        }
        let dialog = question.answer(reason)
        if let accepted = dialog.result { return accepted }
        if case .refused(let reason) = dialog { Console.message(reason) }
      default: continue
      }
    }
    return nil
  }

  /// Nil at the end of the input.
  private func ask(_ prompt: String) throws(CommandFailure) -> String? {
    try Console.output(Array(prompt.utf8))
    let line = readLine()
    if let signal = Interruption.signal { throw .verdict(128 + signal) }
    if line == nil || !Console.isTerminal(0) { try Console.output(Array("\n".utf8)) }
    return line
  }

  private func check(_ draft: WhatIfDraft, _ request: FixRequest) throws(CommandFailure) -> GraphReport {
    let report = draft.check(request, crew: crew, pace: Self.pace)
    guard let report, Interruption.signal == nil else { throw .verdict(128 + (Interruption.signal ?? 2)) }
    return report
  }
}
