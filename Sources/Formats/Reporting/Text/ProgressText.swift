import Documents
import Properties
package import Results
import Text

/// The tree of every workflow, one line for each piece of work and each step.
package struct ProgressText {
  let workflows: [WorkflowReport]

  package init(workflows: [WorkflowReport]) { self.workflows = workflows }

  package func write(to text: inout StyledText) {
    for line in workflows.outline {
      text.add(line.name, indent: 2 * line.depth, line.subject.ink)
      text.blanks(2)
      if let steps = line.steps { text.add("\(steps.done) of \(counted(steps.known, "step"))  ") }
      text.line(line.words, line.mark.ink)
    }
  }
}

extension ProgressLine.Subject {
  fileprivate var ink: Ink {
    switch self {
    case .workflow, .work: .strong
    case .step: .plain
    case .remark: .muted
    }
  }
}

extension StepMark {
  fileprivate var ink: Ink {
    switch self {
    case .failed, .undone, .current, .waiting, .uncommitted: .warning
    case .done, .saved, .notReached: .muted
    }
  }
}

extension JSONWriter {
  mutating func progress(_ workflows: [WorkflowReport]) {
    list("progress", workflows) { writer, workflow in
      writer.field("trigger", workflow.trigger)
      writer.field("complete", workflow.isComplete)
      writer.field("cut", workflow.isCut)
      writer.works("works", workflow.works)
    }
  }

  private mutating func works(_ key: String, _ works: [WorkReport]) {
    list(key, works) { writer, work in
      writer.field("work", work.place)
      writer.field("state", work.state.rawValue)
      writer.field("attempts", work.attempts)
      writer.list("steps", work.steps) { writer, step in
        writer.field("step", step.step)
        writer.field("state", step.state.rawValue)
        writer.field("waitsFor", step.waitsFor)
        writer.field("retries", step.retries)
        writer.works("below", step.below)
      }
    }
  }
}
