public import Remedies
import Results
import Screen

extension AppState {
  /// Shows the diff of an edit. It offers to write it.
  public mutating func review(_ edit: DesignEdit) {
    // An edit that was found for the edited design is written together with the pending ones.
    let edit = whatIf.hasEdits ? whatIf.draft?.adopting(edit, "")?.edit ?? edit : edit
    let refusal = !isEditable ? whatIf.missingFile : isFileChanged ? "the file has changed on disk" : nil
    let label = "\(edit.patch.isNewFile ? "create" : "write") the file; \(keys.keyName(of: .undo)) undoes it"
    let write = Menu.Item(
      keyName: "Enter", label: label, effect: .command(.change(.write(edit))), refusal: refusal, hint: "write")
    var menu = Menu(title: "Write this to \(edit.patch.file)?", items: [write])
    if refusal != nil {
      let copy = Command.copy(String(decoding: edit.after, as: UTF8.self))
      menu.items.append(
        Menu.Item(key: .character("y"), label: "copy the edited file", effect: .command(copy), hint: "copy"))
    }
    menu.page.add(rows: Self.diffLines(of: edit))
    open(.menu(menu))
  }

  /// The changed lines with a line of context, numbered as in the old file, and added lines as in the new one.
  static func diffLines(of edit: DesignEdit) -> [StyledLine] {
    let old = String(decoding: edit.before ?? [], as: UTF8.self).split(omittingEmptySubsequences: false) {
      $0 == "\n" || $0 == "\r\n" || $0 == "\r"
    }
    let digits = String(old.count + edit.patch.hunks.reduce(0) { $0 + $1.added.count }).count
    var (lines, shift, next) = ([StyledLine](), 0, 1)
    func add(_ number: Int, _ sign: String, _ text: some StringProtocol, _ role: Style.Role) {
      var line = StyledLine(String(repeating: " ", count: digits - String(number).count) + "\(number) ", Style(.muted))
      line.append("\(sign) " + String(text).filter { !$0.isNewline }, Style(role))
      lines.append(line)
    }
    func addContext(_ number: Int) {
      guard number >= next, number <= old.count, !old[number - 1].isEmpty else { return }
      add(number, " ", old[number - 1], .muted)
      next = number + 1
    }
    for hunk in edit.patch.hunks {
      addContext(hunk.line - 1)
      for (offset, text) in hunk.removed.enumerated() { add(hunk.line + offset, "-", text, .bad) }
      for (offset, text) in hunk.added.enumerated() { add(hunk.line + shift + offset, "+", text, .good) }
      (shift, next) = (shift + hunk.added.count - hunk.removed.count, hunk.line + hunk.removed.count)
      addContext(next)
    }
    return lines
  }
}
