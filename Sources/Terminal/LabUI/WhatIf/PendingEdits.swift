import LabGraph
public import ProgressGraph
import Remedies
import Screen
public import Stepping
import Text

/// The lab on a design with edits that its file does not have yet.
extension AppState {
  /// The same lab on the design after an edit. It starts from a new state, because identifiers do not outlive a graph.
  public func following(_ graph: Graph, history: LabHistory, moment: LabMoment) -> AppState {
    var next = AppState(
      graph: graph, file: file, seed: seed, history: history, moment: moment, glyphs: glyphs, keys: keys, width: width,
      height: height)
    let isAdded = whatIf.draft?.newName.map { name in !places.contains { self.name(of: $0) == name } } == true
    let selected = isAdded ? whatIf.draft?.newName.map { ["select=\($0)"] } : nil
    next.recall(
      memory.filter { word in !["edge=", "machine=", "pan=", "story="].contains(where: word.hasPrefix) }
        + (selected ?? []))
    (next.settings, next.settingsFile, next.showsUnicode) = (settings, settingsFile, showsUnicode)
    (next.isEditable, next.isFileChanged, next.storageTrouble) = (isEditable, isFileChanged, storageTrouble)
    (next.playback.speed, next.playback.isAnimated, next.isMouseOn) = (playback.speed, playback.isAnimated, isMouseOn)
    (next.whatIf, next.lesson, next.layers, next.notice) = (whatIf, lesson, layers, notice)
    (next.recent, next.sentPrompts) = (recent, sentPrompts)
    next.isAltered = isAltered
    next.fileErrors = fileErrors
    next.dockRows = dockRows
    next.logView = logView
    next.refreshDrawing()
    next.keepSelectionVisible()
    return next
  }

  /// Makes this text a pending edit again, after a lab that ended without writing it.
  public mutating func restoreEdits(_ text: [UInt8]) {
    guard beginEditing(), let draft = whatIf.draft?.adopting(text: text, "the edits that were pending") else { return }
    stage(draft)
    notice = "the edits of last time were not written; u drops them"
  }

  var editedPlaces: [Edge.End] {
    guard let names = shownFix?.places ?? whatIf.stages.last?.editedNames, !names.isEmpty else { return [] }
    return places.filter { names.contains(name(of: $0)) }
  }

  /// Asks first if the command would drop pending edits.
  mutating func unlessEditsAreLost(_ command: Command, _ words: String) -> [Command] {
    // A lesson resumes with them.
    if lesson != nil, case .quit = command { return [command] }
    guard whatIf.hasEdits, let edit = whatIf.draft?.edit else { return [command] }
    let items = [
      Menu.Item(key: .character("w"), label: "show the diff, to write it", effect: .edit(.review(edit))),
      Menu.Item(key: .character("d"), label: "drop the edits, and \(words)", effect: .edit(.drop(then: command))),
    ]
    open(.menu(Menu(title: "\(counted(whatIf.editCount, "edit")) not written", items: items)))
    return []
  }
}
