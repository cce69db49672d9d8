import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import Stepping
import Text

/// The fixes below the explanation of a failure: at once the edit for that failure, later those for the whole design.
extension AppState {
  private static let writeKey = Key.character("a")

  /// The edit that removes this failure, or else why there is none.
  func fixItems(for explanation: Explanation) -> [Menu.Item] {
    guard let advice = explanation.advice else { return [] }
    guard let edit = explanation.edit, let line = edit.patch.hunks.first?.line else {
      return wrapped(advice.withoutEdit, to: max(20, min(110, width - 44))).map { .heading($0, Style(.muted)) }
    }
    let file = edit.patch.file.split(separator: "/").last ?? ""
    // A long name would push the keys out of a narrow dock.
    let place = width < 100 && file.count > 10 ? "line \(line)" : "\(file):\(line)"
    let hints = width < 80 ? "" : "   Enter try it   a \(isEditable ? "write" : "show") it"
    var item = item(running: edit, label: "\(advice.fixName)  \(place)  \(edit.brief)")
    (item.label, item.style) = (item.label + hints, Style(.good, bold: true))
    return [item]
  }

  /// Adds the result of the search to the explanation, if that is still open.
  mutating func add(_ plan: FixPlan) {
    for (position, layer) in layers.enumerated() {
      guard case .menu(var menu) = layer, menu.awaitsRemedies else { continue }
      menu.awaitsRemedies = false
      menu.items += items(of: plan)
      layers[position] = .menu(menu)
    }
  }

  /// The keys that work wherever the cursor is in an explanation; nil for any other key.
  mutating func pressAmongFixes(_ key: Key, in menu: Menu) -> [Command]? {
    let edits = menu.items.compactMap(\.reviewedEdit)
    guard key == Self.writeKey, let first = edits.first else { return nil }
    review(menu.selected?.reviewedEdit ?? first)
    return []
  }

  private func items(of plan: FixPlan) -> [Menu.Item] {
    let isCut = plan.verdict == nil || !plan.untried.isEmpty
    guard !plan.offers.isEmpty else {
      let none = isCut ? "No fix for the whole design was found in time." : "No edit fixes the whole design."
      return plan.holds ? [] : [.heading(none + (isCut ? " headway fix --budget 5m searches on." : ""), Style(.muted))]
    }
    let fixes = plan.offers.enumerated().map { position, fix in
      var item = item(running: DesignEdit(fix), label: "\(fix.sizeWords): \(fix.title)")
      (item.key, item.keyName) = (Self.digit(position), String(position + 1))
      let remarks = fix.notes.sentences.map { "\($0). " }
      item.detail = "Enter tries it, p accepts it in parts. " + remarks.joined().filter { $0 != "`" }
      item.verbs.append(Menu.Verb(key: .character("p"), name: "pick parts", effect: .edit(.pick(fix.parts))))
      return item
    }
    guard let partial = plan.partial else {
      let isWhole = plan.fixes.allSatisfy(\.stillBroken.isEmpty)
      return [.heading(isWhole ? "Holds under every single fault with:" : "Passes its check with:")] + fixes
    }
    let left = "\(plan.remaining.count) left of \(counted(plan.problems.count, "problem"))"
    let names = enumerated(plan.remaining.map(name(of:)), limit: 3)
    return [.heading("Best \(isCut ? "so far" : "found"), \(left)\(partial.isChecked ? "" : ", not fully checked"):")]
      + fixes + (names.isEmpty ? [] : [.heading("Still open: \(names)", Style(.warning))])
  }

  private func item(running edit: DesignEdit, label: String) -> Menu.Item {
    var item = Menu.Item(label: label, effect: .command(.change(.run(edit))), hint: "try it")
    item.verbs = [
      Menu.Verb(key: Self.writeKey, name: isEditable ? "write it" : "show it", effect: .edit(.review(edit)))
    ]
    return item
  }

  private func name(of defect: Defect) -> String {
    // A defect has its subject only as text, and the check knows its parts.
    let bare = AnomalyCode(rawValue: defect.code).map { FailureID($0, defect.subject) }
    let anomaly = (problems.violations.first { $0.failure == bare }?.steadyDamage ?? bare?.damage)?.unquoted
    let name = anomaly ?? (defect.code.isEmpty ? defect.subject : "\(defect.code) at \(defect.subject)")
    switch defect.source {
    case .scenario(let scenario): return "\(name) in \(scenario)"
    case .bound: return "its check does not finish"
    case .finding, .search, .harm, .savedRun: return name
    }
  }
}

extension Menu.Item {
  fileprivate var reviewedEdit: DesignEdit? {
    if case .edit(.review(let edit))? = verbs.first?.effect { edit } else { nil }
  }
}
