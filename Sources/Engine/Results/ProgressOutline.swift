import Properties

/// One line of the tree of a workflow. The pane of the lab and the text without a screen print the same lines.
public struct ProgressLine: Equatable, Sendable {
  /// What a line is about; both give each its own weight.
  public enum Subject: Sendable {
    case workflow, work, step
    /// What was left out.
    case remark
  }

  /// Steps of a workflow, as far as they are known: a call not yet made may hide more.
  public struct Steps: Equatable, Sendable {
    public var done: Int
    public var known: Int
  }

  /// 0 for a workflow; each level is one further in.
  public var depth: Int
  public var subject: Subject
  public var name: String
  public var words = ""
  public var mark = StepMark.notReached
  fileprivate var isSkipped = false
  /// Of a workflow that has begun.
  public var steps: Steps?
}

extension [WorkflowReport] {
  /// Every workflow with its work, the steps of the work, and below each step the work that it started.
  public var outline: [ProgressLine] {
    var lines: [ProgressLine] = []
    for workflow in self { workflow.write(to: &lines) }
    return lines
  }
}

extension WorkflowReport {
  fileprivate func write(to lines: inout [ProgressLine]) {
    let head = lines.count
    lines.append(ProgressLine(depth: 0, subject: .workflow, name: trigger))
    for work in works { work.write(to: &lines, depth: 1) }
    let steps = lines[head...].filter { $0.subject == .step && !$0.isSkipped }
    lines[head].words = isComplete ? "complete" : works.isEmpty ? "not started" : ""
    lines[head].mark = isComplete ? .done : .current
    if !steps.isEmpty { lines[head].steps = .init(done: steps.count { $0.mark.isDone }, known: steps.count) }
    if isCut { lines.append(ProgressLine(depth: 1, subject: .remark, name: "and more, left out here")) }
  }
}

extension WorkReport {
  fileprivate func write(to lines: inout [ProgressLine], depth: Int) {
    let again = attempts > 1 ? ", attempt \(attempts)" : ""
    lines.append(
      ProgressLine(depth: depth, subject: .work, name: place, words: state.rawValue + again, mark: state.mark))
    for step in steps { step.write(to: &lines, depth: depth + 1) }
  }
}

extension StepReport {
  fileprivate func write(to lines: inout [ProgressLine], depth: Int) {
    let isSkipped = state == .skipped && mark == .notReached
    var words = (isSkipped ? nil : mark?.rawValue) ?? state.rawValue
    if let waitsFor, mark == .waiting { words += " for \(waitsFor)" }
    if retries > 0 { words += ", retried \(retries == 1 ? "once" : "\(retries) times")" }
    lines.append(
      ProgressLine(
        depth: depth, subject: .step, name: step, words: words, mark: mark ?? .notReached, isSkipped: isSkipped))
    for work in below { work.write(to: &lines, depth: depth + 1) }
  }
}

extension WorkProgress.State {
  fileprivate var mark: StepMark {
    switch self {
    case .done: .done
    case .failed, .interrupted, .aborted, .parked, .dropped: .failed
    case .running: .current
    case .requested, .stored: .waiting
    }
  }
}
