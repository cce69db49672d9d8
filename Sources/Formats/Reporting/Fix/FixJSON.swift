import DesignRules
import Documents
import LabEngine
public import Remedies
public import Results

/// The result of `headway fix` as one JSON object, `headway.fix/1` (docs/json.md#fix).
public enum FixJSON {
  /// Encodes the plan as JSON. `applied` is the index of the fix that was written to the design's file, if any.
  public static func bytes(of plan: FixPlan, linted: GraphReport? = nil, applied: Int?) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.header(schema: "headway.fix/1")
      writer.field("command", "fix")
      writer.field("file", plan.file)
      writer.field("seed", plan.request.run.seed)
      writer.field("logs", plan.request.run.logs.rawValue)
      writer.field("verdict", plan.outcome.rawValue)
      writer.field("check", plan.verdict?.rawValue)
      writer.field("holds", plan.holds)
      if let linted { ReportJSON.write(inputOf: linted, to: &writer) }
      writer.field("complete", plan.verdict != nil && plan.untried.isEmpty)
      writer.words("untried", plan.untried.map(\.words))
      writer.field("designs", plan.drafts)
      writer.field("runs", plan.runs)
      if let repair = plan.entry { writer.object("entry") { write(repair, of: plan, to: &$0) } }
      writer.list("problems", plan.problems, write)
      if let coupling = plan.coupling { write(coupling, to: &writer) }
      writer.list("remedies", Array(plan.fixes.enumerated())) { writer, numbered in
        writer.field("number", numbered.offset + 1)
        write(numbered.element, to: &writer)
      }
      if let partial = plan.partial {
        writer.object("partial") { writer in
          writer.field("checked", partial.isChecked)
          writer.field("extent", plan.extent.rawValue)
          write(partial.fix, to: &writer)
        }
      } else {
        writer.null("partial")
      }
      writer.list("remaining", plan.remaining, write)
      writer.field("applied", applied.map { $0 + 1 })
    }
    return writer.finish()
  }

  private static func write(_ repair: EntryRepair, of plan: FixPlan, to writer: inout JSONWriter) {
    let words = EntryRepairWords(repair, of: plan)
    writer.field("number", repair.number)
    ReportJSON.write(repair.entry, to: &writer)
    writer.words("checked", words.checked)
    writer.words("notChecked", words.notChecked)
    writer.words("warnings", words.warnings)
    writer.field("obstacle", words.obstacle)
  }

  private static func write(_ writer: inout JSONWriter, _ defect: Defect) {
    writer.field("code", defect.code.isEmpty ? nil : defect.code)
    writer.field("subject", defect.subject)
    writer.words("expectations", defect.expectations)
    writer.words("faults", defect.faults.texts)
    writer.field("message", defect.words)
    writer.field("declared", defect.isDeclared)
  }

  private static func write(_ fix: Fix, to writer: inout JSONWriter) {
    writer.field("title", fix.title)
    writer.field("words", fix.words)
    writer.field("size", fix.size)
    writer.list("changes", fix.changes) { writer, change in
      writer.field("kind", change.kind.name)
      writer.field("subject", change.subject)
      writer.field("pattern", change.pattern?.rawValue)
    }
    writer.words("needs", fix.needs)
    writer.fields(of: fix.notes)
    writer.words("stillBroken", fix.stillBroken)
    write(fix.coupling, to: &writer)
    writer.field("file", fix.patch.file)
    writer.list("edits", fix.patch.hunks) { writer, hunk in
      if let part = hunk.part { writer.field("file", part.file) }
      writer.field("line", hunk.line)
      writer.column("removed", hunk.removed)
      writer.column("added", hunk.added)
    }
    writer.list("suggestions", fix.suggestions) { writer, suggestion in
      writer.field("file", suggestion.file)
      writer.field("line", suggestion.line)
      writer.field("resource", suggestion.resource)
      writer.field("change", suggestion.change)
    }
  }

  private static func write(_ coupling: CouplingFacts, to writer: inout JSONWriter) {
    writer.object("coupling") { writer in
      writer.field("waitingPairs", coupling.waitingPairs)
      writer.field("coordination", coupling.coordination)
      writer.field("durability", coupling.durability)
      for topic in CouplingFacts.Topic.allCases {
        writer.list(topic.rawValue, coupling.ties.filter { $0.topic == topic }) { writer, tie in
          writer.field("of", tie.subject)
          writer.words("others", tie.others)
        }
      }
    }
  }
}
