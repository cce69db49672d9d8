import Remedies
import Reporting
import Results
import Screen

extension AppState {
  /// Shows the diff of an edit. It offers to write it.
  mutating func review(_ edit: DesignEdit, notes: [StyledLine] = []) {
    // An edit that was found for the edited design is written together with the pending ones.
    let edit = whatIf.hasEdits ? whatIf.draft?.adopting(edit, "")?.edit ?? edit : edit
    let refusal = !isEditable ? whatIf.missingFile : isFileChanged ? "the file has changed on disk" : nil
    let label = "\(edit.patch.isNewFile ? "create" : "write") the file; \(keys.keyName(of: .undo)) undoes it"
    let write = Menu.Item(
      keyName: "Enter", label: label, effect: .command(.change(.write(edit))), refusal: refusal, hint: "write")
    var menu = Menu(title: "Write this to \(edit.patch.fileWords)?", items: [write])
    if refusal != nil {
      let copy = Command.copy(String(decoding: edit.patch.content(in: edit.after), as: UTF8.self))
      menu.items.append(
        Menu.Item(key: .character("y"), label: "copy the edited file", effect: .command(copy), hint: "copy"))
    }
    menu.page.add(rows: Self.diffLines(of: edit))
    for note in notes { menu.page.add([note]) }
    open(.menu(menu))
  }

  /// The changed lines with a line of context, numbered as in the old file. Added lines have no number.
  static func diffLines(of edit: DesignEdit) -> [StyledLine] {
    edit.patch.byFile.flatMap { patch in
      let heading = patch.hunks[0].part.map { [StyledLine($0.file, Style(.accent))] } ?? []
      return heading + diffLines(of: patch, in: patch.content(in: edit.before ?? []))
    }
  }

  private static func diffLines(of patch: FilePatch, in before: [UInt8]) -> [StyledLine] {
    let old = String(decoding: before, as: UTF8.self).split(omittingEmptySubsequences: false) {
      $0 == "\n" || $0 == "\r\n" || $0 == "\r"
    }
    let digits = String(old.count).count
    var (lines, next) = ([StyledLine](), 1)
    func add(_ number: Int?, _ sign: String, _ text: some StringProtocol, _ role: Style.Role) {
      let label = number.map(String.init) ?? ""
      var line = StyledLine(String(repeating: " ", count: digits - label.count) + "\(label) ", Style(.muted))
      line.append("\(sign) " + String(text).filter { !$0.isNewline }, Style(role))
      lines.append(line)
    }
    func addContext(_ number: Int) {
      guard number >= next, number <= old.count, !old[number - 1].isEmpty else { return }
      add(number, " ", old[number - 1], .muted)
      next = number + 1
    }
    for hunk in patch.hunks {
      addContext(hunk.line - 1)
      for (offset, text) in hunk.removed.enumerated() { add(hunk.line + offset, "-", text, .bad) }
      for text in hunk.added { add(nil, "+", text, .good) }
      next = hunk.line + hunk.removed.count
      addContext(next)
    }
    return lines
  }
}
