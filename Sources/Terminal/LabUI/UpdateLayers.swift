import LabEngine
import Primitives
import Results
import Screen
import Stepping
import Tracing

/// Keys while a menu or a prompt is open.
extension AppState {
  mutating func press(_ key: Key, in menu: Menu) -> [Command] {
    if menu.passesOn(key) { return closeLayer() + press(key) }
    if key == .escape, menu.awaitsRemedies || menu.isLoadStudy, !busy.isEmpty { return closeLayer() + [.letGo] }
    if let commands = pressAmongFixes(key, in: menu) { return commands }
    var menu = menu
    if !menu.page.isEmpty, menu.scroll(key, extent(of: menu)) {
      layers[layers.count - 1] = .menu(menu)
      return []
    }
    switch menu.press(key) {
    case .stay:
      layers[layers.count - 1] = .menu(menu)
      return []
    case .close: return closeLayer()
    case .choose(let item): return choose(item)
    case .carryOut(let effect):
      _ = closeLayer()
      return carryOut(effect)
    }
  }

  mutating func press(_ key: Key, in prompt: Prompt) -> [Command] {
    switch key {
    case .escape: return closeLayer()
    case .enter:
      _ = closeLayer()
      sentPrompts = sentPrompts.filter { ($0.purpose, $0.text) != (prompt.purpose, prompt.text) }.suffix(99) + [prompt]
      return accept(prompt)
    // Backspace in an empty prompt leaves it, as in other programs with a `/`.
    case .backspace where prompt.text.isEmpty: return closeLayer()
    case .up, .down, .pageUp, .pageDown:
      guard key == .up || key == .down else { break }
      var prompt = prompt
      prompt.recall(by: key == .up ? 1 : -1, among: sentPrompts.filter { $0.purpose == prompt.purpose }.map(\.text))
      replace(prompt)
    case .character, .control, .left, .right, .home, .end, .tab, .backTab, .backspace, .delete, .function:
      var prompt = prompt
      prompt.edit(key)
      replace(prompt)
    }
    return []
  }

  /// Opens the line again that was sent last: what follows is typed for it, and must not act as commands.
  mutating func reject(_ message: String, at place: Range<Int>?) {
    guard var prompt = sentPrompts.last else {
      notice = message
      return
    }
    prompt.mark(message, at: place)
    open(.prompt(prompt))
  }

  /// True while the user is choosing or typing something. Reading an explanation is neither.
  public var isInDialog: Bool { !layers.isEmpty && card?.isExplanation != true && card?.passesKeysOn != true }

  /// The one menu that is seen: that which takes the keys. Others wait.
  var card: Menu? { if case .menu(let menu) = layers.last { menu } else { nil } }

  /// The prompt on top, after a change of its text.
  mutating func replace(_ prompt: Prompt) {
    if prompt.purpose == .find { find = prompt.text }
    layers[layers.count - 1] = .prompt(prompt)
  }

  mutating func choose(_ item: Menu.Item?) -> [Command] {
    if let refusal = item?.refusal {
      notice = refusal
      return []
    }
    _ = closeLayer()
    return item?.effect.map { carryOut($0) } ?? []
  }

  mutating func carryOut(_ effect: Menu.Effect) -> [Command] {
    switch effect {
    case .action(let action):
      recent = [action] + recent.filter { $0 != action }.prefix(4)
      return perform(action)
    case .intervene(let intervention):
      notice = "a new run from step \(moment.step); \(keys.keyName(of: .undo)) goes back"
      return [.intervene(intervention)]
    case .decision(let decision): return offer(decision)
    case .command(let command): return [command]
    case .pick(let draft): return pick(draft)
    case .prompt(let prompt):
      open(.prompt(prompt))
      return []
    case .menu(let menu):
      open(.menu(menu))
      return []
    case .show(let point): return jump(to: point)
    case .pickRun(let id): return pick(run: id)
    case .renameBranch(let position):
      layers.append(.prompt(Prompt(.branchName(position), text: history.branches[position].name)))
      return []
    case .deleteBranch(let position):
      notice = "\(name(ofRun: position)) is deleted; \(keys.keyName(of: .undo)) restores it"
      return [.deleteBranch(position)]
    case .inspect(let subject):
      inspect(subject)
      return []
    case .edit(let step): return carryOut(step)
    case .cycle(let setting): return cycle(setting)
    }
  }

  func extent(of menu: Menu) -> (seen: Int, most: Int) {
    let (popup, space) = place(menu, in: LabLayout(self))
    return popup.extent(in: space, glyphs: glyphs)
  }

  mutating func closeLayer() -> [Command] {
    if !layers.isEmpty { layers.removeLast() }
    return []
  }

  private mutating func accept(_ prompt: Prompt) -> [Command] {
    if prompt.text.isEmpty, prompt.purpose != .find { return [] }
    switch prompt.purpose {
    case .find:
      find = prompt.text
      return prompt.text.isEmpty ? [] : perform(.findNext)
    case .branchName(let position):
      let name = prompt.text.split(separator: " ").joined(separator: " ")
      guard !name.isEmpty, name != history.branches[position].name else { return [] }
      guard graph.namesProblem(run: name) else { return [.renameBranch(position, to: name)] }
      reject("\(name) is what the lab calls the run of a problem; choose another name", at: nil)
      return []
    case .goToStep:
      guard let step = step(written: prompt.text) else {
        reject("\"\(prompt.text)\" is neither a step (118) nor a time (3.4s, 250ms)", at: nil)
        return []
      }
      return [.go(to: step)]
    case .editValue(let question):
      answer(question, with: prompt.text)
      return []
    case .newDesign: return []
    case .planFault: return [.plan(prompt.text)]
    case .answer: return [.lesson(.answer(prompt.text))]
    case .designPath: return [.openBeside(prompt.text)]
    case .watch:
      focus(on: .properties)
      return [.watch(wholeNames(in: prompt.text))]
    }
  }

  /// A fact without a place is one of the selection: `inbox`, and `shop.inbox` for that of another.
  private func wholeNames(in expression: String) -> String {
    expression.split(separator: " ").map { word in
      word == "+" || word == "-" || word.contains(".") ? String(word) : "\(name(of: selection)).\(word)"
    }.joined(separator: " ")
  }

  /// A number is a step; a number with a unit is a time, and means the last step at or before it.
  private func step(written text: String) -> Int? {
    if let number = Int(text) { return min(max(0, number), history.tip) }
    guard let time = try? SimInstant.start + TypedDuration(text).length else { return nil }
    let instants = history.branches[history.current].instants
    guard history.tracedSteps == nil else { return instants.indices.lastOfPrefix { instants[$0] <= time } }
    return history.events.last { $0.time <= time }?.step ?? 0
  }
}
