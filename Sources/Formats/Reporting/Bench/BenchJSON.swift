import Documents
import LogBench

/// A report of the bench as one JSON object, `headway.log/1`. Other programs rely on its fields.
///
/// Keys beyond that page, all additions: `title`, `seed`, `schedules`, `bounds`, `clients`, `without`, `warnings`,
/// `brokenLaws`, `acknowledging`; `script` where one was played; `steps` of a run that broke nothing; `replay` where a
/// saved run was replayed. In `config` a number is a number and a rule kept or left out is true or false.
public enum BenchJSON {
  public static func bytes(of outcome: BenchOutcome) -> [UInt8] {
    document(outcome) { _ in }
  }

  static func document(_ outcome: BenchOutcome, _ more: (inout JSONWriter) -> Void) -> [UInt8] {
    let report = outcome.report
    return JSONWriter.document(schema: "headway.log/1") { writer in
      writer.field("protocol", report.order.kind.rawValue)
      writer.object("config") { writer in
        for choice in report.configuration { writer.scalar(choice.name, choice.value) }
      }
      writer.words("weakened", report.weakened.map(\.words))
      writer.words("warnings", report.warnings)
      write(report.order, to: &writer)
      write(report.finding, outcome.run, to: &writer)
      if report.finding.violation == nil, report.order.mode == .run { writer.steps(report.steps) }
      if let milliseconds = outcome.milliseconds {
        writer.field("seconds", Double(milliseconds) / 1_000)
        writer.field("statesPerSecond", outcome.statesPerSecond)
      }
      more(&writer)
    }
  }

  private static func write(_ order: BenchOrder, to writer: inout JSONWriter) {
    writer.field("mode", order.mode.name)
    if let script = order.script { writer.field("script", script.name) }
    writer.field("seed", order.seed)
    if case .seeds(let count) = order.mode { writer.field("seeds", count) }
    writer.bounds(order.limits)
    writer.field("clients", order.clients)
    if let late = order.lateAnswers { writer.field("lateAnswers", late) }
    writer.words("without", order.reductions.turnedOff)
  }

  private static func write(_ finding: BenchFinding, _ run: String?, to writer: inout JSONWriter) {
    writer.field("verdict", finding.verdict.rawValue)
    writer.field("states", finding.transitions)
    writer.field("distinctStates", finding.distinctStates)
    writer.field("depth", finding.depth)
    writer.field("schedules", finding.schedules)
    writer.field("acknowledging", finding.acknowledging)
    writer.field("complete", finding.isComplete)
    writer.words("brokenLaws", finding.brokenLaws)
    writer.object("violation", of: finding.violation) { writer, violation in
      writer.field("invariant", violation.law.id)
      writer.field("name", violation.law.name)
      writer.field("message", violation.law.message)
      if let seed = violation.seed { writer.field("seed", seed) }
      writer.steps(violation.steps)
      writer.field("run", run)
    }
    writer.field("withinTolerance", finding.violation?.isWithinTolerance ?? true)
  }
}

extension JSONWriter {
  /// A value of a knob, as the kind of value that it is.
  fileprivate mutating func scalar(_ key: String, _ value: String) {
    if let number = Int(value) {
      field(key, number)
    } else if let flag = Bool(value) {
      field(key, flag)
    } else {
      field(key, value)
    }
  }

  mutating func bounds(_ limits: Budgets) {
    object("bounds") { writer in
      for budget in Budget.allCases { writer.field(budget.name, limits[budget]) }
    }
  }

  fileprivate mutating func steps(_ steps: [BenchStep]) {
    list("steps", Array(steps.enumerated())) { writer, numbered in
      let step = numbered.element
      writer.field("step", numbered.offset + 1)
      switch step.shape {
      case .message(let from, let to, let label): writer.action("message", from, to, label)
      case .lost(let from, let to, let label): writer.action("lost", from, to, label)
      case .note(let machine, let label): writer.action("note", machine, nil, label)
      }
      writer.words("observations", step.observations)
      writer.words("broken", step.broken.map(\.id))
    }
  }

  private mutating func action(_ kind: String, _ from: String, _ to: String?, _ label: String) {
    field("kind", kind)
    field(to == nil ? "at" : "from", from)
    if let to { field("to", to) }
    field("label", label)
  }
}
