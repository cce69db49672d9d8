public import Checking
import CouplingRuns
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results

/// A comparison as one JSON object, `headway.comparison/1`. Times are milliseconds of virtual time.
public enum ComparisonJSON {
  public static func bytes(of comparison: Comparison) -> [UInt8] {
    JSONWriter.document(schema: "headway.comparison/1") { writer in
      writer.field("command", "compare")
      writer.field("seed", comparison.seed)
      writer.field("logs", comparison.logs.rawValue)
      writer.field("complete", comparison.isComplete && comparison.profiles.allSatisfy { !$0.report.isOpen })
      writer.field("verdict", comparison.verdict.rawValue)
      writer.list("designs", Array(comparison.designs.indices)) { writer, position in
        let design = comparison.designs[position]
        writer.field("file", design.file)
        writer.field("name", design.name)
        writer.weakened(design.weakened)
        writer.list("diagnostics", design.diagnostics) { ReportJSON.write($1, to: &$0) }
        if !comparison.profiles.isEmpty { write(comparison.profiles[position], in: comparison, to: &writer) }
      }
      writer.list("faults", comparison.rows) { writer, row in
        write(row, of: comparison.designs, to: &writer)
      }
    }
  }

  private static func write(_ profile: DesignProfile, in comparison: Comparison, to writer: inout JSONWriter) {
    let graph = profile.report
    let report = Report(command: .check, seed: comparison.seed, logs: comparison.logs)
    writer.field("check", graph.verdictWord.rawValue)
    writer.field("complete", !graph.isOpen && graph.limits?.omitted.isEmpty != false)
    writer.words("problems", graph.provenProblems.map(\.headline.unquoted))
    writer.field("answerMs", profile.times?.answer.map(milliseconds))
    writer.field("finishMs", profile.times?.finish.map(milliseconds))
    if let limits = graph.limits { writer.fields(of: limits, on: graph.file, in: report) }
    writer.incidents(graph.search?.incidents ?? [], on: graph.file, in: report)
    writer.object("coupling") { writer in
      writer.field("calls", profile.coupling.calls)
      writer.field("subscriptions", profile.coupling.subscriptions)
      writer.field("nodesToAnswer", profile.coupling.nodesToAnswer)
    }
    writer.object("parts") { writer in
      for part in OperatedPart.allCases { writer.field(part.rawValue, profile.parts[part] ?? 0) }
    }
  }

  private static func write(_ row: ComparisonRow, of designs: [GraphReport], to writer: inout JSONWriter) {
    writer.field("name", row.name)
    writer.words("faults", row.faults.texts)
    writer.object("load") { writer in
      writer.field("count", row.load.count)
      writer.field("everyMs", milliseconds(row.load.every))
      writer.words("same", row.load.same)
      if let shape = row.load.writtenShape { writer.field("shape", shape) }
    }
    writer.list("results", Array(zip(designs, row.cells))) { writer, result in
      let (design, cell) = result
      writer.field("design", design.name)
      writer.field("file", design.file)
      switch cell {
      case .notApplicable(let reason):
        writer.field("applies", false)
        writer.field("reason", reason)
      case .run(let run):
        writer.field("applies", true)
        write(run, to: &writer)
      }
    }
  }

  private static func write(_ run: ComparedRun, to writer: inout JSONWriter) {
    writer.words("outcome", run.outcome.map(\.rawValue))
    writer.words("unstruck", run.unstruck.texts)
    writer.field("failed", run.failed)
    writer.field("triggers", run.triggers)
    writer.object("callers") { writer in
      for answer in run.answers { writer.field(answer.answer, answer.count) }
    }
    writer.field("completed", run.completed)
    writer.field("acceptanceMs", run.acceptance.map(milliseconds))
    writer.field("completionMs", run.completion.map(milliseconds))
    if let load = run.load, let answers = load.answers.first {
      writer.field("inTime", answers.whole.outcomes.inTime)
      writer.field("p99Ms", answers.whole.latency.map { milliseconds($0.p99) })
      writer.field("recoveryMs", load.recovery.map(milliseconds))
    }
    writer.field("steps", run.steps)
    writer.field(hash: "stateHash", run.stateHash)
    writer.field("complete", run.isComplete)
    writer.results(run.requests, key: "requests")
  }

  private static func milliseconds(_ duration: SimDuration) -> Double { Double(duration.microseconds) / 1_000 }
}
