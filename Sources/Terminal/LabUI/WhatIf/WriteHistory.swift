import LabEngine
import ProgressGraph
import Remedies
import Results
import Screen
import Stepping
import Tracing

/// The edits that the lab has written to the design's file. It outlives the lab, which reopens after every write.
struct WriteHistory: Sendable {
  /// The latest last.
  fileprivate var done: [DesignEdit] = []
  fileprivate var undone: [DesignEdit] = []
  /// The write after which the lab is reopening.
  fileprivate var latest: EditCommand?
  /// The session's runs and bookmarks right after the latest write. While they are the same, that write is the
  /// latest action, whatever a resumed session has to undo.
  fileprivate var mark: [String]?
}

extension AppState {
  /// Records a write that has succeeded.
  public mutating func noteWritten(_ command: EditCommand) {
    switch command {
    case .run: return
    case .write(let edit):
      if whatIf.writes.undone.popLast() != edit { whatIf.writes.undone = [] }
      whatIf.writes.done.append(edit)
    case .revert(let edit):
      _ = whatIf.writes.done.popLast()
      whatIf.writes.undone.append(edit)
    }
    whatIf.writes.latest = command
  }

  /// The next finished check then says what is fixed and what is new.
  public mutating func compareProblems(with old: AppState) {
    problems.follow(old.problems, hasLostNames: !old.graph.partNames.isSubset(of: graph.partNames))
  }

  /// Takes over the writes of the lab that was closed because the design changed, and says how to reverse the latest.
  public mutating func takeOverWrites(of old: AppState) {
    whatIf.writes = old.whatIf.writes
    compareProblems(with: old)
    dockRows = old.dockRows
    defer { whatIf.writes.latest = nil }
    whatIf.writes.mark = whatIf.writes.latest == nil ? nil : sessionMark
    let news: String
    switch whatIf.writes.latest {
    case .write(let edit):
      news =
        "wrote \(edit.shortFileName) (\(keys.keyName(of: .undo)) restores it)"
        + (old.whatIf.isOpen ? "; editing has ended, \(keys.keyName(of: .whatIf)) resumes it" : "")
    case .revert(let edit):
      news = "restored \(edit.shortFileName) (\(keys.keyName(of: .redo)) writes the edit again)"
    case .run, nil: news = ""
    }
    if !news.isEmpty, notice == rerunNotice { notice = "" }
    notice = [news, notice].filter { !$0.isEmpty }.joined(separator: "; ")
  }

  /// A run that the lab opens by itself is no action of the user, so the write stays the latest.
  mutating func renewWriteMark() {
    if whatIf.writes.mark != nil { whatIf.writes.mark = sessionMark }
  }

  private var sessionMark: [String] {
    let runs = history.branches.indices.filter { !isRunOfProblem($0) || history.branches[$0].isDeleted }
    return runs.map { "\(history.branches[$0].name) \(history.branches[$0].isDeleted)" }
      + history.bookmarks.map { "\($0.branch) \($0.step)" }
  }

  /// What the undo key does; nil if there is nothing to undo.
  var undoCommand: Command? {
    guard !whatIf.hasEdits else { return history.canUndo ? .undo : nil }
    let isWriteLatest = (whatIf.writes.undone.isEmpty || focus.isAboutProblems) && whatIf.writes.mark == sessionMark
    if let edit = whatIf.writes.done.last, isWriteLatest || !history.canUndo { return .change(.revert(edit)) }
    return history.canUndo ? .undo : nil
  }

  /// What the redo key does; nil if there is nothing to redo.
  var redoCommand: Command? {
    guard !whatIf.hasEdits else { return history.canRedo ? .redo : nil }
    if let edit = whatIf.writes.undone.last, whatIf.writes.mark == sessionMark || !history.canRedo {
      return .change(.write(edit))
    }
    return history.canRedo ? .redo : nil
  }
}

extension Graph {
  /// For lookup only.
  fileprivate var partNames: Set<String> {
    Set(nodes.map(\.name) + channels.map(\.name) + steps.compactMap(\.effect).map { self[$0] })
  }
}

extension DesignEdit {
  fileprivate var shortFileName: Substring { patch.file.split(separator: "/").last ?? "" }
}
