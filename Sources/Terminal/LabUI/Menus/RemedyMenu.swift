import Remedies
import Reporting
import Screen

/// Adds suggested fixes to the menu that explains a failure, if that menu is still open when the fixes are found.
extension AppState {
  mutating func add(_ plan: FixPlan) {
    for (position, layer) in layers.enumerated() {
      guard case .menu(var menu) = layer, menu.awaitsRemedies else { continue }
      menu.awaitsRemedies = false
      menu.items += items(of: plan)
      layers[position] = .menu(menu)
    }
  }

  private func items(of plan: FixPlan) -> [Menu.Item] {
    guard let old = plan.coupling, !plan.fixes.isEmpty else {
      return plan.holds ? [] : [.heading("No change was found that holds under every fault.", Style(.muted))]
    }
    let write = Key.character("a")
    let fixes = plan.fixes.enumerated().map { position, fix in
      var item = Menu.Item(
        key: Self.digit(position), label: "\(fix.sizeWords): \(fix.title)",
        detail: "\(fix.couplingWords(since: old)). Enter runs it beside this one", effect: .command(.tryFix(position)))
      if isEditable { item.verbs = [Menu.Verb(key: write, name: "write it", effect: .command(.applyFix(position)))] }
      return item
    }
    let chosen = split?.counterpart.remedy ?? 0
    let writing = Menu.Item(
      key: write, label: "write remedy \(chosen + 1) to the file", detail: "and run every branch again",
      effect: .command(.applyFix(chosen)), refusal: isEditable ? nil : "this lab has no graph file")
    let isWhole = plan.fixes.allSatisfy(\.stillBroken.isEmpty)
    return [.heading(isWhole ? "Holds under every single fault with:" : "Passes its check with:")] + fixes + [writing]
  }
}
