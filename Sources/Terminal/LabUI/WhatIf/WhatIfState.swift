public import CouplingRuns
public import LabEngine
public import Remedies
public import Results

/// The edits that are pending, and what is known about their effect. The lab runs the design with all of them.
public struct WhatIfState: Sendable {
  /// The design after one edit and all edits before it.
  struct Stage: Sendable {
    let draft: WhatIfDraft
    let coupling: CouplingChange?
    /// The nodes and channels that differ from the file.
    let editedNames: [String]
    /// Nil until the check of exactly this text is done.
    var problems: ProblemTally?

    init(_ draft: WhatIfDraft, since original: LoadedGraph) {
      (self.draft, editedNames) = (draft, draft.editedNames)
      coupling = original.graph.flatMap { old in draft.design.graph.flatMap { CouplingChange(from: old, to: $0) } }
    }
  }

  /// The design as its file has it; nil if the lab was given only its graph.
  public var design: LoadedGraph?
  /// Why a lab without a file cannot edit, reload or write one.
  public var missingFile = "the design is embedded in this run; there is no file to edit"
  /// Those of the lab's runs.
  public var options = RunOptions()
  public internal(set) var isOpen = false
  /// The unedited design, then one stage for each edit. Empty until the panel is first opened.
  var stages: [Stage] = []
  var writes = WriteHistory()
  var card: CardPane?
  /// The parts of the remedy that the user is going through.
  var parts: [FixPart] = []
  /// What can be done at the selection. Kept, because finding out loads the design once for each action.
  var offers: (design: LoadedGraph, subject: DesignEditor.Subject, actions: [DesignEditor.Action])?

  public var editCount: Int { max(0, stages.count - 1) }
  var hasEdits: Bool { editCount > 0 }
  public var draft: WhatIfDraft? { stages.last?.draft }

  /// The design that the lab has to run.
  public var editedDesign: LoadedGraph? { draft?.design ?? design }

  /// The unedited design, if it lacks the check that the edited one has had.
  public var uncheckedOriginal: (design: LoadedGraph, faults: Int)? {
    guard let design, let faults = stages.last?.problems?.faults else { return nil }
    return stages[0].problems?.faults == faults ? nil : (design, faults)
  }

  /// The text with the pending edits; nil without any.
  public var pendingText: [UInt8]? { hasEdits ? draft?.bytes : nil }

  /// Stores the result of a check. One of a design that has been taken back meanwhile matches no stage.
  public mutating func record(_ report: GraphReport, of checked: LoadedGraph, faults: Int = 1) {
    for position in stages.indices where stages[position].draft.design === checked {
      if stages[position].problems?.faults != faults {
        stages[position].problems = ProblemTally(report, faults: faults)
      }
    }
  }
}

/// What a menu item does with an edit.
public enum EditStep: Sendable {
  case show(EditDialog)
  case choose(EditDialog.Choice)
  case decide(Connection)
  /// Lists the parts of a remedy.
  case pick([FixPart])
  /// Shows the diff, and asks whether to write it.
  case review(DesignEdit)
  /// Drops the pending edits, and goes on with a command.
  case drop(then: Command)
}

/// What the terminal loop is asked to do with an edit.
public enum EditCommand: Equatable, Sendable {
  /// Repeats the present run on the edited design.
  case run(DesignEdit)
  case write(DesignEdit)
  /// Takes a written edit back.
  case revert(DesignEdit)
}
