import Checking
import LabEngine
import LabGraph
import Primitives
import ProgressGraph
import Remedies
import Results
import Screen
import Text

extension DesignEditor.Action {
  var hint: KeyBar.Hint {
    let (key, name) =
      switch self {
      case .add: ("a", "add")
      case .connect: ("c", "connect")
      case .rename: ("n", "rename")
      case .delete: ("d", "delete")
      case .options: ("o", "options")
      case .expect: ("m", "expect")
      case .protect: ("p", "protect")
      case .queue: ("q", "queue")
      case .key: ("k", "key")
      case .retry: ("r", "retries")
      case .timeout: ("t", "timeout")
      }
    return KeyBar.Hint(key: key, name: name)
  }
}

/// The keys of the edit panel. It is no menu: other keys still move the selection, so edits can be made anywhere.
extension AppState {
  public mutating func toggleWhatIf() {
    guard beginEditing() else { return }
    whatIf.isOpen = !showsEditPanel
    // The panel covers the story, and its arrows select nodes.
    if focus.isAboutProblems { focus = .graph }
    opening = .over
    playback.isPlaying = false
    if !whatIf.isOpen, whatIf.hasEdits {
      notice = "the edits are not written; \(keys.keyName(of: .whatIf)) returns to them"
    }
    refreshOffers()
  }

  /// It makes room for the story while the list of runs has the arrows. Its letters still work.
  var showsEditPanel: Bool { whatIf.isOpen && !focus.isAboutProblems && !isPickingRun }

  /// Returns false if the design cannot be edited.
  mutating func beginEditing() -> Bool {
    guard whatIf.stages.isEmpty else { return true }
    guard let design = whatIf.design, let draft = WhatIfDraft(design) else {
      notice = "the text of this design cannot be edited here"
      return false
    }
    whatIf.stages = [WhatIfState.Stage(draft, since: design)]
    return true
  }

  /// Nil for a key that keeps its usual meaning.
  mutating func pressInWhatIf(_ key: Key) -> [Command]? {
    whatIf.parts = []
    guard whatIf.isOpen, let editor, let draft = whatIf.draft else { return nil }
    if let action = DesignEditor.Action.allCases.first(where: { $0.hint.key == key.name }) {
      show(editor.dialog(action), orElse: "no \(action.hint.name) edit applies to \(whatIfName)")
      return []
    }
    if key == .character("x") || key == .character("i") {
      guard let entry = problems.next, problems.status == .finished else {
        notice = problems.status == .finished ? "there is no problem" : "the check has not finished"
        return []
      }
      guard key == .character("i") else { return [.fixProblem(problems.selected?.position)] }
      show(draft.accepting(entry.problems), orElse: "this problem cannot be accepted as a risk")
    } else if key == .escape, busy.isEmpty {
      if showsEditPanel { toggleWhatIf() } else { focus = .graph }
    } else if key == .character("u"), whatIf.hasEdits {
      takeBackEdit()
    } else if key == .character("w") {
      if whatIf.hasEdits { review(draft.edit) } else { notice = "there is no edit to write" }
    } else {
      guard key == .enter, whatIf.hasEdits, showsEditPanel else { return nil }
      toggleWhatIf()
      return [.compareWithFile]
    }
    return []
  }

  mutating func carryOut(_ step: EditStep) -> [Command] {
    switch step {
    case .drop(let command):
      whatIf.stages.removeLast(whatIf.editCount)
      return [command]
    case .review(let edit): review(edit)
    case .show(let dialog): show(dialog)
    case .choose(let choice): show(choice.next())
    case .decide(let connection): return decide(connection)
    case .pick(let parts):
      guard beginEditing() else { break }
      (whatIf.parts, whatIf.isOpen, layers) = (parts, true, [])
      openParts()
    }
    return []
  }

  mutating func answer(_ question: EditDialog.Question, with typed: String) {
    let dialog = question.answer(typed)
    guard case .refused(let reason) = dialog else { return show(dialog) }
    reject(reason, at: nil)
  }

  private mutating func show(_ dialog: EditDialog, orElse fallback: String = "no such edit fits here") {
    switch dialog {
    case .refused(let reason): notice = reason
    case .done(let draft): stage(draft)
    case .question(let question):
      guard case .refused(let reason)? = question.sample.map(question.answer) else {
        return open(.prompt(Prompt(.editValue(question), text: question.proposal)))
      }
      notice = "\(fallback): \(reason)"
    case .menu(let title, let all):
      let choices = editor?.offered(all) ?? []
      guard !choices.isEmpty else {
        notice = if case .refused(let reason)? = all.first?.next() { "\(fallback): \(reason)" } else { fallback }
        return
      }
      let items = choices.enumerated().map { position, choice in
        Menu.Item(
          key: Self.digit(position), label: choice.label, detail: choice.detail,
          effect: .edit(.choose(choice)))
      }
      var menu = Menu(title: title, items: items, filter: items.count > 15 ? "" : nil)
      menu.isEditDialog = true
      open(.menu(menu))
    }
  }

  mutating func stage(_ draft: WhatIfDraft) {
    guard let original = whatIf.design else { return }
    if draft.bytes == whatIf.stages[0].draft.bytes {
      whatIf.stages.removeLast(whatIf.editCount)
      notice = "the design is the same as its file again"
    } else {
      whatIf.stages.append(WhatIfState.Stage(draft, since: original))
    }
    // What waits below was made for the design without this edit.
    (layers, whatIf.isOpen) = ([], true)
    if focus.isAboutProblems { focus = .graph }
    opening = .over
    openParts()
  }

  mutating func takeBackEdit() {
    notice = "undid:  \(whatIf.stages.removeLast().draft.titles.last ?? "")"
  }

  // MARK: The selection

  private var editor: DesignEditor? { whatIf.draft.map { DesignEditor($0, at: whatIfSubject) } }

  mutating func refreshOffers() {
    guard whatIf.isOpen, let design = whatIf.editedDesign else { return }
    if let offers = whatIf.offers, offers.design === design, offers.subject == whatIfSubject { return }
    guard let editor else { return }
    whatIf.offers = (design, whatIfSubject, DesignEditor.Action.allCases.filter(editor.offers))
  }

  var whatIfName: String { selectedEdge.map(name(of:)) ?? name(of: selection) }

  private var whatIfSubject: DesignEditor.Subject {
    var place = selection
    if let edge = selectedEdge {
      if edge.kind == .rpc { return .calls(from: name(of: edge.from), to: name(of: edge.to)) }
      let channels = [edge.from, edge.to].filter { if case .channel = $0 { true } else { false } }
      place = edge.channel.map { .channel($0) } ?? channels.last ?? edge.to
    }
    switch place {
    case .node: return .node(name(of: place))
    case .channel: return .channel(name(of: place))
    }
  }

  /// The key bar while the panel is open.
  var whatIfHints: [KeyBar.Hint]? {
    guard showsEditPanel else { return nil }
    let uses = [("w", isEditable ? "write" : "diff"), ("u", "undo")]
    let moves = [
      ("Esc", "close"), ("arrows", "select"), (keys.keyName(of: .nextPlace), "next"),
      (keys.keyName(of: .nextEdge), "edge"), (keys.keyName(of: .compareEdge), "call or queue?"),
      (keys.keyName(of: .faultMenu), "fault"), (keys.keyName(of: .focusProblems), "problems"),
    ]
    return (whatIf.hasEdits ? uses + moves + [("Enter", "compare")] : moves).map { KeyBar.Hint(key: $0, name: $1) }
  }
}
