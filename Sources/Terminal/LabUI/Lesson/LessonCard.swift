import Lessons
import Screen

/// What the lesson's panel says about the current step, and what can be done there.
struct LessonCard {
  /// Something that a key of the panel does.
  struct Option {
    var key: Key
    var name: String
    var effect: Menu.Effect
  }

  static let applyKey = Key.character("A")

  private let desk: LessonDesk
  private let keys: KeyMap
  private var play: LessonPlay { desk.play }

  init(_ desk: LessonDesk, _ keys: KeyMap) { (self.desk, self.keys) = (desk, keys) }

  var place: String { "\(play.position + 1)/\(play.lesson.steps.count)" }
  var panelKey: String { keys.keyName(of: .lesson) }

  // MARK: What to read

  var task: StyledLine {
    switch play.stage {
    case .open: LessonText(keys).line(play.step.task, Style(.accent))
    case .asked: StyledLine("Answer the question.", Style(.accent))
    case .done: StyledLine(play.isLast ? "The lesson is done." : "This step is done.", Style(.good, bold: true))
    }
  }

  /// - Parameter isSpacious: false in a low panel, where a question needs the room of the text before it.
  func page(isSpacious: Bool) -> Page {
    var page = Page()
    switch play.stage {
    case .open:
      page.add(lines(play.step.text))
      addEdit(to: &page)
    case .asked:
      if isSpacious || play.step.goal == nil { page.add(lines(play.step.text, Style(.muted))) }
      page.add(lines(play.step.question?.text ?? "", Style(.plain, bold: true)))
      for (position, choice) in choices.enumerated() {
        let number = StyledLine.Piece(" \(position + 1)  ", Style(.accent, bold: true))
        page.add(rows: [StyledLine(pieces: [number] + LessonText(keys).line(choice.text).pieces)])
      }
    case .done: addEnd(to: &page)
    }
    for (position, hint) in play.step.hints.prefix(play.stage == .done ? 0 : play.hints).enumerated() {
      page.add(lines("Hint \(position + 1): \(hint)", Style(.accent)))
    }
    page.add(lines(warning, Style(.warning)))
    return page
  }

  private var choices: [LessonStep.Question.Choice] { play.stage == .asked ? play.step.question?.choices ?? [] : [] }

  private var warning: String {
    switch desk.turn {
    case .deadEnd(let text, let branch):
      "\(text)\nYou are back where the step began."
        + (branch.map { " Your attempt is kept as the branch \($0)." } ?? "")
    case .answered(let answer, .wrong(let reason)): "No, it is not \"\(answer)\". \(reason ?? "Look again.")"
    case .trouble(let message): message
    case .step, .hint, .edited, .nearMiss, .reached, .answered(_, .right), .solved: desk.nearMiss ?? ""
    }
  }

  private func addEdit(to page: inout Page) {
    guard !desk.edit.isEmpty else { return }
    page.add([StyledLine("The edit:", Style(.plain, bold: true))])
    page.add(
      rows: desk.edit.map { StyledLine(" \($0.isAdded ? "+" : "-") \($0.text)", Style($0.isAdded ? .good : .bad)) })
  }

  /// What the step means; at the end of the lesson, what all of it does.
  private func addEnd(to page: inout Page) {
    if case .solved(let answer) = desk.turn {
      // The last hint names the exact keys.
      let how = play.step.hints.last.map { " \($0)" } ?? ""
      page.add(lines("The solution has been played.\(how)", Style(.accent)))
      if let answer { page.add(lines("The answer is \(answer).", Style(.accent))) }
    } else {
      page.add([StyledLine(play.step.question == nil ? "Done." : "Right.", Style(.good, bold: true))])
    }
    page.add(lines(play.step.done))
    guard play.isLast else { return }
    page.add(lines(play.lesson.aha, Style(.plain, bold: true)))
    if let next = desk.next { page.add([StyledLine("Next lesson: \(next)", Style(.accent))]) }
    let readings = play.lesson.readings.map { reading in
      switch reading {
      case .explain(let term): "- headway explain \(term.contains(" ") ? "'\(term)'" : term)"
      case .source(let source, let reason): "- \(source)" + (reason.isEmpty ? "" : ": \(reason)")
      }
    }
    if !readings.isEmpty { page.add((["Further reading:"] + readings).map { StyledLine($0, Style(.muted)) }) }
  }

  private func lines(_ text: String, _ style: Style = .plain) -> [StyledLine] {
    text.isEmpty ? [] : LessonText(keys).lines(text, style)
  }

  // MARK: What to do

  /// The keys of the panel. Enter does the first one that is named after it.
  var options: [Option] {
    func option(_ key: Unicode.Scalar, _ name: String, _ wish: LessonWish) -> Option {
      Option(key: .character(key), name: name, effect: .command(.lesson(wish)))
    }
    let leaving = [option("a", "again", .again), Option(key: .character("l"), name: "leave", effect: .action(.close))]
    guard play.stage != .done else {
      if !play.isLast { return [option("n", "next step", .goOn)] + leaving }
      return desk.next == nil ? leaving.reversed() : [option("n", "next lesson", .nextLesson)] + leaving
    }
    var options = answers
    if play.stage == .asked, choices.isEmpty {
      options.append(Option(key: .character("w"), name: "type the answer", effect: .prompt(Prompt(.answer))))
    }
    if !desk.edit.isEmpty {
      options.append(Option(key: Self.applyKey, name: "apply this edit", effect: .command(.lesson(.apply))))
    }
    if play.step.search != nil { options.append(option("s", "run the search", .search)) }
    if play.hints < play.step.hints.count { options.append(option("h", "hint", .hint)) }
    return options + [option("p", "solution", .solution)] + leaving
  }

  var answers: [Option] {
    choices.indices.map {
      Option(
        key: .character(Unicode.Scalar(UInt8(ascii: "1") + UInt8($0))), name: "", effect: .command(.lesson(.choose($0)))
      )
    }
  }

  /// What Enter does in the panel; nil where it only returns the keys to the lab.
  var mainOption: Option? {
    switch play.stage {
    case .open: play.step.search == nil && desk.edit.isEmpty ? nil : options.first
    case .asked: choices.isEmpty ? options.first : nil
    case .done: options.first
    }
  }

  /// The keys to show, as they have to be pressed now.
  var hints: [KeyBar.Hint] {
    var hints = options.filter { !$0.name.isEmpty }.map { KeyBar.Hint(key: $0.key.name, name: $0.name) }
    if !choices.isEmpty { hints.insert(KeyBar.Hint(key: "1-\(choices.count)", name: "answer"), at: 0) }
    if desk.hasKeys { return hints + [KeyBar.Hint(key: panelKey, name: "back to the lab")] }
    let first = hints.prefix(mainOption != nil || !choices.isEmpty ? 1 : 0).map { hint in
      let isDirect = !choices.isEmpty || hint.key == Self.applyKey.name && keys.action(for: Self.applyKey) == nil
      return isDirect ? hint : KeyBar.Hint(key: "\(panelKey) \(hint.key)", name: hint.name)
    }
    let editor = desk.edit.isEmpty ? [] : [KeyBar.Hint(key: keys.keyName(of: .editSource), name: "edit it yourself")]
    return first + editor + (play.stage == .done ? [] : [KeyBar.Hint(key: panelKey, name: "hints and solution")])
  }
}

extension AppState {
  /// What a search on the log bench tells. Its pictures have columns, which no line may leave.
  static func searchPage(_ lines: [String]) -> Menu {
    let item = Menu.Item(key: .escape, label: "back", effect: nil, hint: "back")
    var menu = Menu(title: "What the search found", items: [item])
    menu.page.add(rows: lines.map { StyledLine($0) })
    return menu
  }
}
