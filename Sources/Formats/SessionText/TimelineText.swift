import LabEngine
import Reporting
import Results
import Stepping
import Tracing

/// The timeline in words: every branch with where it left another one, and what is marked on it, step by step.
struct TimelineText {
  let history: LabHistory
  let moment: LabMoment

  /// One thing on a branch that has a mark of its own.
  private struct Mark {
    var step: Int
    var word: String
    var text = ""
    var ink: Ink
  }

  func write(to text: inout StyledText) {
    for (row, position) in history.tree.enumerated() {
      let branch = history.branches[position]
      if row > 0 { text.line() }
      text.add(branch.name, .strong)
      if let origin = history.visibleOrigin(of: position) {
        text.add("  forked from \(history.branches[origin.branch].name) at step \(origin.step)", .muted)
      }
      text.add("  steps 0 to \(branch.tip)")
      text.line(branch.codes.isEmpty ? "" : "  \(branch.codes.joined(separator: " "))", .bad)
      if !branch.summary.isEmpty { text.line("  \(branch.summary)", .muted) }
      let marks = marks(on: position)
      let width = marks.map { String($0.step).count }.max() ?? 0
      for mark in marks {
        text.add("  step ")
        text.add(String(mark.step), rightAligned: width)
        text.add("  ")
        text.add(mark.word, padded: 10, mark.ink)
        text.line(mark.text)
      }
    }
    let (activity, step) = (history.activity, moment.step)
    guard history.load == nil, activity.waiting.indices.contains(step) else { return }
    text.line()
    text.line(
      "at this step: \(activity.inFlight[step]) in flight, \(activity.waiting[step]) waiting, "
        + "retries so far: \(activity.retries[step])", .muted)
  }

  /// In the order of steps. What a branch only shares stands with the branch that came to it first.
  private func marks(on position: Int) -> [Mark] {
    let start = history.visibleOrigin(of: position)?.step ?? -1
    let branch = history.branches[position]
    // Of the other branches only the marks are at hand, not the events that they stand for.
    var waiting = position == history.current ? history.events : []
    let texts = branch.marks.map { mark in
      let found = waiting.firstIndex { ($0.step, $0.kind) == (mark.step, mark.kind) }.map { waiting.remove(at: $0) }
      return found.map { $0.sentence } ?? ""
    }
    var marks = zip(branch.marks, texts).filter { $0.0.step > start }.map { mark, text in
      Mark(step: mark.step, word: mark.kind.word, text: text, ink: mark.kind.ink)
    }
    marks += history.bookmarks.map(history.owner).filter { $0.branch == position }
      .map { Mark(step: $0.step, word: "bookmark", ink: .accent) }
    let here = history.owner(of: LabPoint(branch: history.current, step: moment.step))
    if here.branch == position { marks.append(Mark(step: here.step, word: "here", ink: .accent)) }
    return marks.sorted { $0.step < $1.step }
  }
}

extension TraceEvent.Kind {
  /// As the legend of the timeline calls its marks.
  fileprivate var word: String { self == .recovery ? "heal" : rawValue }

  fileprivate var ink: Ink {
    switch self {
    case .fault, .anomaly: .bad
    case .recovery: .good
    case .failure: .warning
    case .effect, .message, .timer, .log, .note: .plain
    }
  }
}
