import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Remedies
import Screen
import Text

extension WhatIfDraft.Kind {
  var key: Key {
    switch self {
    case .queue: .character("q")
    case .key: .character("k")
    case .retry: .character("r")
    case .timeout: .character("t")
    }
  }

  var noun: String {
    switch self {
    case .queue: "queue"
    case .key: "key"
    case .retry: "retries"
    case .timeout: "timeout"
    }
  }
}

/// The keys of the what-if panel. It is no menu: other keys still move the selection, so edits can be made anywhere.
extension AppState {
  mutating func toggleWhatIf() {
    if whatIf.stages.isEmpty {
      guard let draft = whatIf.design.flatMap(WhatIfDraft.init) else {
        notice = "the text of this design cannot be edited here"
        return
      }
      whatIf.stages = [WhatIfState.Stage(draft: draft, coupling: CouplingChange(from: graph, to: graph))]
    }
    whatIf.isOpen.toggle()
    playback.isPlaying = false
    if !whatIf.isOpen, whatIf.hasEdits {
      notice = "the edits are not written; \(keys.keyName(of: .whatIf)) returns to them"
    }
  }

  /// Nil for a key that keeps its usual meaning.
  mutating func pressInWhatIf(_ key: Key) -> [Command]? {
    guard whatIf.isOpen, let draft = whatIf.stages.last?.draft else { return nil }
    if let kind = WhatIfDraft.Kind.allCases.first(where: { $0.key == key }) {
      chooseTarget(of: kind, in: draft)
    } else if key == .escape {
      toggleWhatIf()
    } else if key != .enter, key != .character("w"), key != .character("u") {
      return nil
    } else if !whatIf.hasEdits {
      notice = "no edit yet: q, k, r or t makes one"
    } else if key == .enter {
      toggleWhatIf()
      return [.change(.run(draft.edit, title: "what if: " + counted(draft.titles.count, "edit")))]
    } else if key == .character("w") {
      review(draft.edit)
    } else {
      whatIf.stages.removeLast()
      notice = "took back \(draft.titles.last ?? "")"
      if split?.counterpart.remedy == draft.edit { split = nil }
    }
    return []
  }

  mutating func carryOut(_ step: EditStep) {
    switch step {
    case .review(let edit): review(edit)
    case .begin(let target):
      guard target.kind == .queue else { return open(.prompt(Prompt(.editValue(target), text: target.proposal))) }
      make(target, "")
    }
  }

  mutating func make(_ target: WhatIfDraft.Target, _ typed: String) {
    guard let last = whatIf.stages.last?.draft else { return }
    do {
      let draft = try last.making(target, typed)
      let coupling = CouplingChange(from: graph, to: draft.design.graph ?? graph)
      whatIf.stages.append(WhatIfState.Stage(draft: draft, coupling: coupling))
      whatIf.progress = ""
      // The split screen would go on showing the design without this edit.
      if split?.counterpart.remedy == last.edit { split = nil }
    } catch {
      if target.kind == .queue { notice = error.message } else { reject(error.message, at: 0..<typed.count) }
    }
  }

  private mutating func chooseTarget(of kind: WhatIfDraft.Kind, in draft: WhatIfDraft) {
    let targets = draft.targets(of: kind, at: whatIfSubject)
    guard let first = targets.first else {
      notice = "\(whatIfName) has no \(kind == .key ? "step that takes a key" : "call"); select another node or edge"
      return
    }
    guard targets.count > 1 else { return carryOut(EditStep.begin(first)) }
    let items = targets.enumerated().map { position, target in
      let value = target.value.map { "  (\(kind.noun) \($0))" } ?? ""
      return Menu.Item(key: Self.digit(position), label: target.name + value, effect: .edit(.begin(target)))
    }
    open(.menu(Menu(title: "\(kind.noun.capitalizedFirst) for which step?", items: items)))
  }

  var whatIfName: String { selectedEdge.map(name(of:)) ?? name(of: selection) }

  var whatIfSubject: WhatIfDraft.Subject {
    var place = selection
    if let edge = selectedEdge {
      if edge.kind == .rpc { return .calls(from: name(of: edge.from), to: name(of: edge.to)) }
      place = edge.channel.map { .channel($0) } ?? edge.to
    }
    switch place {
    case .node: return .node(name(of: place))
    case .channel: return .channel(name(of: place))
    }
  }

  /// The key bar while the panel is open.
  var whatIfHints: [KeyBar.Hint]? {
    guard whatIf.isOpen else { return nil }
    let edits = WhatIfDraft.Kind.allCases.map { KeyBar.Hint(key: $0.key.name, name: $0.noun) }
    let close = KeyBar.Hint(key: "Esc", name: "close")
    let moves = [
      KeyBar.Hint(key: "arrows", name: "select"), KeyBar.Hint(key: keys.keyName(of: .nextEdge), name: "edge"),
    ]
    guard whatIf.hasEdits else { return [close] + edits + moves }
    let uses = [("Enter", "run beside"), ("w", isEditable ? "diff and write" : "diff"), ("u", "undo")]
    return uses.map { KeyBar.Hint(key: $0, name: $1) } + [close] + edits + moves
  }
}
