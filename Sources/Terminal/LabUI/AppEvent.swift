public import CouplingRuns
public import LabEngine
public import Lessons
public import Primitives
public import ProgressGraph
public import Remedies
public import Reporting
public import Results
public import Screen
public import SessionText
public import Stepping
public import Tracing

/// What reaches the lab from outside.
public indirect enum AppEvent: Sendable {
  case input(TerminalInput)
  /// The time of one frame has passed; sent only while something moves.
  case tick
  /// The session moved: another step, another branch.
  case session(LabHistory, LabMoment)
  /// What can be done now, as was asked for.
  case offers(Offer.Subject, [Offer])
  /// What `compare` asked for.
  case compared(LabPoint, LabPoint, MomentDifference)
  /// What `compareBranches` asked for.
  case comparedBranches(Int, Int, TraceDifference)
  /// Designs to show beside this one, the most alike first.
  case counterparts([(path: String, summary: String)])
  case beside(Counterpart)
  /// What was typed last makes no sense; with the characters that are to blame, where they are known.
  case rejected(String, place: Range<Int>?)
  /// Something goes on beside the screen; empty once it is over.
  case busy(String)
  case explained(Explanation)
  /// An explanation that the user did not ask for. It is shown, but does not take the keys.
  case docked(Explanation)
  /// The explanation that is shown, now with the edit that removes its failure.
  case advised(Explanation)
  /// The branch on the screen adds a fault to a run that had some.
  case addedFault(LabSession.AddedFault)
  /// What would make the design hold, for the explanation that is open.
  case remedied(FixPlan)
  case decided(DecisionCard)
  /// The result of `Command.fixProblem`.
  case fixed(Problem, ProblemFix)
  /// The result of that command or of `Command.findFix`, if no edit was found.
  case unfixed(Problem, MissingFix)
  case rewoundToBreak
  /// The run in which the user has picked this option is on the screen.
  case answered(String)
  case tried(TriedFix)
  case ranDefault(DefaultRun)
  /// The check of the design with the previewed fix has finished.
  case fixChecked(GraphReport)
  /// The state of the background check, and its findings if they changed.
  case checking(ProblemList.Status, found: [ViolationReport]?)
  /// The background check will take long, and has listed a failure.
  case failedEarly
  /// The background check has finished.
  case listed(GraphReport)
  /// The result of a check that the user asked for.
  case checked(GraphReport)
  case studied(LoadStudy)
  /// More results of a load search. They do not reopen a menu that was closed.
  case studyGrew(LoadStudy)
  /// The runs for `AppState.unmeasuredGraph` have finished.
  case measured(CouplingStudy)
  /// The run of a problem is on the screen; nil for a scenario, which names no anomaly.
  case found(Riddle?)
  case shrunk(LabSession.Shrinking)
  /// Where the learner is in the lesson now, and what has led there; nil where there is nothing to tell.
  case lesson(LessonPlay, LessonTurn?)
  /// What the lesson's search on the log bench tells, line by line.
  case searched([String])
  /// Somebody else has written the design's file; false once it says again what the lab has.
  case fileChanged(Bool)
  /// The changed file cannot be loaded.
  case fileBroken([Problem])
  case previewed(CrashPreview)
  /// The run with the crash of the preview is on the screen, with what goes wrong in it.
  case crashed(Riddle?)
  /// The design was changed, and its branches ran anew; the command opens those of the old design.
  case redesigned([BranchSequel], command: String?)
  /// Another version saved the session, and these branches take another course in this one.
  case upgraded([BranchSequel])
  /// Why the last change is not on the disk; nil once it is.
  case storage(trouble: String?)
  /// Something is done, and this is what there is to say of it.
  case told(String)
  /// A command could not be done.
  case failed(String)
}

/// What the lab asks its surroundings to do. Nothing but the terminal loop carries them out.
public indirect enum Command: Equatable, Sendable {
  case go(to: Int)
  /// Goes to an earlier step, and opens the menu of faults there.
  case rewindToBreak(Int)
  case intervene(Intervention)
  case answer(RunDecision, with: RunDecision.Option)
  /// Plans a fault that is written as in a graph file.
  case plan(String)
  /// Runs the last fault of the branch without the earlier ones.
  case keepLastFault
  case listOffers(Offer.Subject)
  case explain(Riddle)
  /// Checks the design with every single fault, or every pair.
  case check(faults: Int)
  /// Shows the run of a violation that the last check found.
  case showFinding(Int)
  /// Runs a scenario, or else the calm run, and shows its first violation or its end.
  case showScenario(Int?)
  /// Runs what a report names, and goes to this anomaly or else to the end.
  case showRun(RunSpecification, Riddle?)
  case crash(NodeID)
  case showWitness(Witness)
  case change(EditCommand)
  /// Searches for the edit that ends the problem at this position of the list; nil for the first that is open.
  case fixProblem(Int?)
  /// Searches for the edit that ends the problem of the story, and tries it.
  case findFix
  /// Shows the run of the selected warning HW115.
  case runDefault
  /// Runs the design without the pending edits beside this one.
  case compareWithFile
  /// Makes the decision card.
  case decide(Connection)
  /// Runs `AppState.selectedCell` beside this design.
  case playCell
  /// Searches as `headway load` does.
  case study
  case start(RunPlan)
  case shrink
  case saveRegression
  /// Lets go of what goes on beside the screen.
  case letGo
  /// A position in the graph's scenarios; nil is the calm run.
  case startScenario(Int?)
  case switchBranch(Int)
  /// A step of any branch.
  case show(LabPoint)
  case toggleBookmark
  case renameBranch(Int, to: String)
  case deleteBranch(Int)
  /// Tells what differs, old → new.
  case compare(LabPoint, LabPoint)
  case compareBranches(Int, Int)
  case listCounterparts
  /// The design of this file.
  case openBeside(String)
  /// A value over the whole branch, as `WatchExpression` reads it; a second time ends it.
  case watch(String)
  case lesson(LessonWish)
  /// Shows a counterexample with the rule that it lacks, or without it again.
  case toggleRule
  case undo, redo
  case setMouse(Bool)
  case use(Theme)
  case saveSettings
  /// To the clipboard.
  case copy(String)
  case copyRun
  /// To a new file in the current folder.
  case export(Export)
  /// The design's file, where this is declared.
  case edit(Edge.End)
  /// The code that this step cites.
  case editCode(StepID)
  /// Opens the lab on the design's file as it is now.
  case reload
  case redraw, suspend
  case quit(keepsScreen: Bool)
  /// At once, as after Ctrl-C.
  case interrupt
}
