import LabEngine
import LabGraph
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Text
import Tracing

/// Comparing the present step with another one.
extension AppState {
  /// What there is to compare with: the step before, the bookmarks, the other branches at this step and at their ends.
  var comparisons: [(label: String, point: LabPoint)] {
    let here = currentView.point
    var found: [(String, LabPoint)] = []
    if here.step > 0 { found.append(("the step before", LabPoint(branch: here.branch, step: here.step - 1))) }
    found += history.bookmarks.filter { $0 != here }.map { ("bookmark at \(words(for: $0))", $0) }
    for position in history.listed where position != here.branch {
      let branch = history.branches[position]
      if here.step < branch.tip {
        found.append(("\(branch.name) at this step", LabPoint(branch: position, step: here.step)))
      }
      found.append(("\(branch.name) at its end, step \(branch.tip)", LabPoint(branch: position, step: branch.tip)))
    }
    if here.step > 1 { found.append(("the first step", LabPoint(branch: here.branch, step: 0))) }
    if here.step < history.tip {
      found.append(("the end, step \(history.tip)", LabPoint(branch: here.branch, step: history.tip)))
    }
    return found
  }

  func comparisonMenu() -> Menu {
    let here = currentView.point
    let items = comparisons.enumerated().map { rank, other in
      // Of one run the earlier step is the old one; of two runs the one that is looked at.
      let isOlder = other.point.branch == here.branch && other.point.step < here.step
      return Menu.Item(
        // `DD` is the step before: the diff that is wanted most.
        key: rank == 0 ? .character("D") : Self.digit(rank - 1), label: other.label,
        effect: .command(isOlder ? .compare(other.point, here) : .compare(here, other.point)))
    }
    let wholes = zip(history.listed.filter { $0 != here.branch }, "abcefghilmnoprstuvwxyz".unicodeScalars).map {
      branch, key in
      Menu.Item(
        key: .character(key), label: "all of \(history.branches[branch].name), event by event",
        effect: .command(.compareBranches(here.branch, branch)))
    }
    return Menu(title: "Compare step \(here.step) with", items: wholes + items)
  }

  /// How two branches end, and what only one of them has; Enter goes there.
  func differenceMenu(ofBranch old: Int, and new: Int, _ difference: TraceDifference) -> Menu {
    let most = 200
    func items(_ branch: Int, _ events: [TraceEvent]) -> [Menu.Item] {
      let summary = history.branches[branch]
      let lines = events.prefix(most).map { event in
        Menu.Item(
          keyName: "s\(event.step)", label: event.sentence, effect: .show(LabPoint(branch: branch, step: event.step)),
          style: event.kind.style)
      }
      let rest = events.isEmpty ? ["nothing"] : events.count > most ? ["\(events.count - most) more"] : []
      return [.heading("Only in \(summary.name), which ends \(summary.outcome)")] + lines
        + rest.map { Menu.Item(label: $0, effect: .command(.switchBranch(branch))) }
    }
    return Menu(
      title: "What happened differently",
      items: items(old, difference.onlyOld) + [.heading("")] + items(new, difference.onlyNew), cursor: 1)
  }

  /// One line for each fact that differs; Enter goes to it.
  func differenceMenu(_ old: LabPoint, _ new: LabPoint, _ difference: MomentDifference) -> Menu {
    let arrow = glyphs == .unicode ? "→" : "->"
    let items = difference.changes.map { change in
      let (before, after) = (change.before.isEmpty ? "-" : change.before, change.after.isEmpty ? "-" : change.after)
      return Menu.Item(
        keyName: change.name, label: "\(change.label)  \(before) \(arrow) \(after)", detail: "Enter shows it",
        effect: .inspect(change.subject))
    }
    let count = items.isEmpty ? "nothing differs" : "\(counted(items.count, "change"))"
    return Menu(title: "\(words(for: old)) \(arrow) \(words(for: new)): \(count)", items: items)
  }

  mutating func inspect(_ subject: MomentDifference.Subject) {
    switch subject {
    case .place(let place):
      selection = place
      focus(on: .inspector)
    case .log(let position):
      if let place = moment.logs[position].place { selection = place }
      focus(on: .log)
    case .property: focus(on: .properties)
    }
    keepSelectionVisible()
  }
}
