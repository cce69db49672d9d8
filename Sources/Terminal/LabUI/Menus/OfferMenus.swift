import LabEngine
import ProgressGraph
import Reporting
import Screen
import SessionText
import Stepping

/// Menus of what the engine says can be done at this step.
extension AppState {
  func menu(_ subject: Offer.Subject, _ offers: [Offer]) -> Menu {
    var keys = "123456789abcdefgilmnoprstuvwxy".unicodeScalars.map { Key.character($0) }[...]
    var items = offers.map { offer in
      let key = self.key(of: offer) ?? keys.popFirst()
      return Menu.Item(
        key: key, label: offer.text, detail: offer.detail, effect: offer.intervention.map { .intervene($0) },
        refusal: offer.refusal)
    }
    let title: String
    switch subject {
    case .next: title = "What happens next, after step \(moment.step)?"
    case .inputs: title = "Send an external input at step \(moment.step)"
    case .faults:
      title = "Active and planned faults"
      guard graph.logAlone == nil else { break }
      let prompt = Prompt(.planFault, text: faultDraft)
      let item = Menu.Item(
        key: .character("+"), label: "type a fault ...", detail: "by time or occurrence, as in a graph file",
        effect: .prompt(prompt))
      items.insert(item, at: min(2, items.count))
      let picker = Menu.Item(
        key: .character("F"), label: "plan a fault ...", detail: "pick what, where and when",
        effect: .pick(FaultDraft()))
      items.insert(picker, at: 0)
    }
    if items.isEmpty {
      items = [
        Menu.Item(label: "nothing", effect: nil, refusal: subject == .next ? "the run is over" : "no input is possible")
      ]
    }
    return Menu(title: title, items: items)
  }

  /// What heals all has a key of its own; everything else has the next one that is free.
  private func key(of offer: Offer) -> Key? {
    switch offer.intervention {
    case .healAll: .character("h")
    case .quiet: .character("z")
    case .fault, .message, .heal, .withdraw, .input, .next, .skipped, nil: nil
    }
  }

  /// A fault of the selection to begin with, the second occurrence from now on.
  private var faultDraft: String {
    switch selection {
    case .node(let node): "{crash: \(FaultText.quoted(graph[node].name)), after: work, nth: 2}"
    case .channel(let channel): "{drop: \(FaultText.quoted(graph[channel].name)), nth: 2}"
    }
  }
}
