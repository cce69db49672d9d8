import LabEngine
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
import Stepping

/// Load features of the interactive lab: the menu of load search results, and following one request among thousands.
extension AppState {
  /// The menu of load search results. Choosing a result opens its run; choosing a remedy opens the design's file.
  func menu(_ study: LoadStudy) -> Menu {
    func item(_ label: String, _ trial: LoadStudy.Trial, as identity: String) -> Menu.Item {
      Menu.Item(
        label: label, detail: ([trial.plan.load.written] + trial.plan.faults.map(\.text)).joined(separator: "  "),
        effect: .command(.start(trial.plan)),
        refusal: trial.seed == seed ? nil : "reopen the lab with --seed \(trial.seed)"
      ).identified(as: identity)
    }
    var items = [study.smallest].compactMap(\.self).compactMap { found in
      found.trial.map {
        item("smallest disturbance at \($0.rate.written): \(found.disturbance.words)", $0, as: "smallest")
      }
    }
    let others = study.findings.compactMap { found in
      found.trial.flatMap { $0.hasFailed ? nil : (found.disturbance, $0) }
    }
    items += study.staysDown.map { item("\(study.words(for: $1)): \($0.words)", $1, as: $0.words) }
    items += study.help.compactMap { help in
      help.trial.map {
        Menu.Item(
          label: "\(help.remedy.words) recovers at \($0.rate.written)", detail: "Enter opens the file",
          effect: .action(.editSource), refusal: refusal(of: .editSource)
        ).identified(as: help.remedy.words)
      }
    }
    items += others.map { item("\(study.words(for: $1)): \($0.words)", $1, as: $0.words) }
    if let sustained = study.sustained {
      items.append(item("sustains \(sustained.rate.written) without a fault", sustained, as: "sustained"))
    }
    if let failed = study.notSustained {
      items.append(item("does not sustain \(failed.rate.written)", failed, as: "not sustained"))
    }
    // While the search runs, new lines would change what a digit chooses.
    for rank in items.indices where study.unfinished.isEmpty {
      items[rank].key = Self.digit(rank)
      items[rank].keyName = items[rank].key?.name ?? ""
    }
    let title = "Under load: it sustains \(study.sustained?.rate.written ?? "nothing")"
    var menu = Menu(title: title + (study.unfinished.isEmpty ? "" : " (searching; Enter or Esc stops)"), items: items)
    menu.isLoadStudy = true
    return menu
  }

  /// Updates the menu of a load search, whose cursor stays at the top or on its fault. Returns false if it is not open.
  mutating func refreshMenu(of study: LoadStudy) -> Bool {
    for position in layers.indices {
      guard case .menu(let old) = layers[position], old.isLoadStudy, case .menu(var new) = named(.menu(menu(study)))
      else { continue }
      if old.cursor > 0, let selected = old.selected {
        new.cursor = new.items.firstIndex { $0.identity == selected.identity } ?? 0
      }
      layers[position] = .menu(new)
      return true
    }
    return false
  }

  /// With 1,000 requests or more, the only one that the Events pane shows: that of the latest event, or else the first.
  var followedRoot: UInt64? {
    guard history.load?.triggers ?? 0 >= 1_000 else { return nil }
    let events = history.events
    return events.indices.last { events[$0].step <= moment.step && events[$0].root != nil }.flatMap { events[$0].root }
      ?? 1
  }
}

extension Menu.Item {
  fileprivate func identified(as identity: String) -> Self {
    var item = self
    item.identity = identity
    return item
  }
}
