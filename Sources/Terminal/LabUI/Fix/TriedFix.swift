import Explaining
import LabEngine
import Primitives
import ProgressGraph
public import Remedies
package import Reporting
import Results
import Screen
import SessionText
package import Stepping
import Text
import Tracing

/// One run of a design, repeated with an edit that is not written yet.
public struct TriedFix: Sendable {
  public let edit: DesignEdit
  /// What the user has to know before writing it, each as a sentence.
  let cautions: [String]
  let notes: RemedyNotes?
  /// The branch of the unedited design that it repeats.
  let branch: Int
  @Boxed var session: LabSession
  /// Nil if the run could not be repeated.
  @Boxed private(set) var course: Explanation? = nil
  /// Why not.
  private(set) var obstacle: String?

  /// - Parameter subject: that of the anomaly which the edit is against.
  package init?(
    _ edit: DesignEdit, notes: RemedyNotes?, cautions: [String] = [], repeating own: LabSession, about subject: String?
  ) {
    guard let graph = edit.design.graph else { return nil }
    self.edit = edit
    self.cautions = cautions
    self.notes = notes
    branch = own.point.branch
    session = LabSession(graph, .calm(of: graph), own.options, sources: PlaceSources(edit.design))
    do {
      try session.mirror(own)
      course = session.explainCourse(about: subject)
    } catch {
      obstacle = error.message
    }
    session.go(to: .max)
  }

  var noteLines: [StyledLine] { cautionLines + (notes?.lines(besides: cautions) ?? []) }

  fileprivate var cautionLines: [StyledLine] { cautions.map { StyledLine($0.filter { $0 != "`" }, Style(.warning)) } }
}

/// What the screen of the edited design says about its edit.
struct ShownFix: Sendable {
  /// Nil keeps the story's own.
  let title: String?
  let obstacle: String?
  /// The edit and what it replaces, the longest form first.
  let descriptions: [[StyledLine]]
  let places: [String]
  /// Those of the design without the edit, which stay on the screen.
  let runs: RunList
  /// Set if the edit is no fix, but the default of a real client: `await: false`.
  let realDefault: String?

  init(_ fix: TriedFix, of lab: AppState) {
    obstacle = fix.obstacle
    realDefault = nil
    places = fix.edit.places
    runs = RunList(lab)
    let old = lab.explainedAnomaly?.failure
    let ending = fix.session.ending
    let isGone =
      obstacle == nil && !ending.isCut && !ending.hasUnstruckFault
      && !(ending.failures + ending.others).contains { $0 == old }
    title =
      switch old {
      case let old? where isGone && old.code == .dup: "With the fix, \(clipped(old.subject)) is not repeated"
      case .some, nil: "The same run with the fix"
      }
    let was = old == nil ? nil : lab.panes.story.why?.story.lines.last
    descriptions = Self.describe(fix, was: was?.text, in: lab.graph)
  }

  private static func describe(_ fix: TriedFix, was: String?, in graph: Graph) -> [[StyledLine]] {
    let edit = fix.edit
    let before = was.map { [StyledLine("was: \($0)", Style(.muted))] } ?? []
    let updated = zip(graph.scenarios, fix.session.graph.scenarios).filter { $0.outcome != $1.outcome }
    let update = updated.isEmpty ? "" : "updates \(counted(updated.count, "scenario"))"
    let place = edit.patch.firstLineWords.map { "\($0.hasPrefix("line ") ? $0.capitalizedFirst : $0), " } ?? ""
    let words = place + [edit.brief, update].filter { !$0.isEmpty }.joined(separator: "; ")
    let brief = [StyledLine(words, Style(.good, bold: true))]
    let added = edit.patch.hunks.flatMap(\.added).map {
      StyledLine("+ " + $0.drop { $0 == " " }.filter { !$0.isNewline }, Style(.good))
    }
    let priced = fix.cautionLines + (fix.notes?.lines(besides: fix.cautions, withPractice: false) ?? [])
    let head = before + brief
    return [head + added + fix.noteLines, head + fix.noteLines, head + priced, brief + priced]
  }
}

extension RemedyNotes {
  /// An edit with a caution is not called safe.
  func lines(besides cautions: [String] = [], withPractice: Bool = true) -> [StyledLine] {
    let marks = isSafe && !cautions.isEmpty ? [] : [mark.capitalizedFirst]
    return ((withPractice ? costSentences : priceSentences) + marks).map(Self.line)
  }

  private static func line(_ sentence: String) -> StyledLine {
    StyledLine(sentence.filter { $0 != "`" }.withFullStop, Style(.warning))
  }
}
