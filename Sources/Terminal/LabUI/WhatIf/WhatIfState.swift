public import LabEngine
public import Remedies
public import Results

/// The edits that are being tried on the design, and what is known about their effect.
public struct WhatIfState: Sendable {
  /// The design after one edit and all edits before it.
  struct Stage: Sendable {
    let draft: WhatIfDraft
    let coupling: CouplingChange
    /// Nil until the check of exactly this text is done.
    var problems: ProblemTally?
  }

  /// The design that the lab runs; nil if the lab was given only its graph.
  public var design: LoadedGraph?
  /// Why a lab without a file cannot edit, reload or write one.
  public var missingFile = "the design is embedded in this run; there is no file to edit"
  /// How far the background check is.
  public var progress = ""
  var isOpen = false
  /// The unedited design, then one stage for each edit. Empty until the panel is first opened.
  var stages: [Stage] = []
  var writes = WriteHistory()

  var hasEdits: Bool { stages.count > 1 }

  /// The design whose check the panel is waiting for. The edited one comes first, because the lab checks its own.
  public var uncheckedDesign: LoadedGraph? {
    guard hasEdits else { return nil }
    return [stages[stages.count - 1], stages[0]].first { $0.problems == nil }?.draft.design
  }

  /// True if the panel lacks the problems of the unedited design.
  public var needsBaseline: Bool { stages.first.map { $0.problems == nil } ?? false }

  /// Stores the result of a check. One of a design that has been taken back meanwhile matches no stage.
  public mutating func record(_ report: GraphReport, of checked: LoadedGraph) {
    for position in stages.indices where stages[position].draft.design === checked {
      stages[position].problems = ProblemTally(report)
    }
  }
}

/// What a menu item does with an edit.
public enum EditStep: Sendable {
  /// Makes the edit, or asks for its value.
  case begin(WhatIfDraft.Target)
  /// Shows the diff, and asks whether to write it.
  case review(DesignEdit)
}

/// What the terminal loop is asked to do with an edit.
public enum EditCommand: Equatable, Sendable {
  /// Runs the edited design beside the lab's own, under this title.
  case run(DesignEdit, title: String)
  case write(DesignEdit)
  /// Takes a written edit back.
  case revert(DesignEdit)
}
