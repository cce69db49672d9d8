import Primitives
import Remedies
import Reporting
import Results
import Screen
import Text

/// Menus that add a fix, or a part of a remedy, to the pending edits.
extension AppState {
  private static let riskKey = Key.character("i")

  mutating func offer(_ fix: ProblemFix, for problem: Problem) {
    guard beginEditing() else { return }
    guard let edited = whatIf.draft?.adopting(fix.edit, fix.title) else {
      notice = "the fix that was found no longer fits the design"
      return
    }
    let accept = Menu.Item(keyName: "Enter", label: fix.title, effect: .edit(.show(.done(edited))), hint: "accept")
    var menu = Menu(title: "Fix: \(problem.plainWords)", items: [accept] + riskItems(for: problem))
    menu.page.add([StyledLine("\(fix.claim): \(Self.names(of: fix.ends))", Style(.good, bold: true))])
    for caution in fix.cautions { menu.page.add([StyledLine(caution, Style(.warning))]) }
    for line in fix.fix.notes.lines(besides: fix.cautions) { menu.page.add([line]) }
    menu.page.add(rows: Self.diffLines(of: fix.edit))
    openBelow(.menu(menu))
  }

  /// Says what to do by hand. Enter leads to the editor, and only its own key accepts the risk.
  mutating func offerRemedy(for problem: Problem, _ missing: MissingFix) {
    let label = "edit the design yourself"
    let edit = Menu.Item(keyName: "Enter", label: label, effect: showsEditPanel ? nil : .action(.whatIf), hint: "edit")
    var menu = Menu(title: missing.title, items: [edit] + riskItems(for: problem))
    let place = (problem.blame?.span ?? problem.span).map { ", at line \($0.line)" } ?? ""
    menu.page.add([StyledLine(problem.plainWords + place + ".", Style(.bad, bold: true))])
    if let remedy = problem.remedyWords { menu.page.add([.usualRemedy(remedy)]) }
    menu.page.add([StyledLine(missing.explanation, Style(.muted))])
    openBelow(.menu(menu))
  }

  private mutating func riskItems(for problem: Problem) -> [Menu.Item] {
    guard beginEditing(), let risk = whatIf.draft?.accepting([problem]), risk.isPossible else { return [] }
    let label = "accept the risk, with a reason"
    return [Menu.Item(key: Self.riskKey, label: label, effect: .edit(.show(risk)), hint: "accept the risk")]
  }

  /// Lists the parts of a remedy, as long as one is left to accept.
  mutating func openParts() {
    guard let draft = whatIf.draft else { return }
    let items = whatIf.parts.flatMap { part -> [Menu.Item] in
      let (dialog, title) = (draft.making(part), part.changes.title)
      let refusal = draft.titles.contains(title) ? "accepted" : dialog.isPossible ? nil : "needs an earlier part"
      var item = Menu.Item(label: title, effect: .edit(.show(dialog)), refusal: refusal)
      let risk = draft.accepting(part.ends)
      if refusal != "accepted", risk.isPossible {
        item.verbs = [Menu.Verb(key: Self.riskKey, name: "accept the risk", effect: .edit(.show(risk)))]
      }
      var rows = [item]
      if !part.ends.isEmpty { rows.append(.heading("    fixes: \(Self.names(of: part.ends))", Style(.muted))) }
      return rows + part.behaviorChanges.map { .heading("    price: \($0.sentence)", Style(.warning)) }
    }
    guard let cursor = items.firstIndex(where: { $0.effect != nil && $0.refusal == nil }) else { return }
    open(.menu(Menu(title: "Accept the remedy in parts", items: items, cursor: cursor)))
  }

  private static func names(of problems: [Problem]) -> String {
    problems.map(\.plainWords).withoutRepeats.joined(separator: "; ")
  }
}
