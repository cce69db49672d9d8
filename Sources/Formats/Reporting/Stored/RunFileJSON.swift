public import Documents
package import LabEngine
package import Primitives
import ProgressGraph
import Results
public import Tracing

/// A saved run as JSON, and back (docs/commands.md#saved-runs).
public enum RunFileJSON {
  /// Larger files are refused unread: a run of that size is no counterexample any more.
  public static let sizeLimit = 16 << 20

  private enum Appends: String, CaseIterable { case grouped }

  private static let schema = "headway.run/\(RunFile.formatVersion)"

  // MARK: Writing

  public static func bytes(of run: RunFile) -> [UInt8] {
    var bytes: [UInt8] = []
    write(run) { bytes += $0 }
    return bytes
  }

  /// Hands the file over in pieces, so that a long run is never in memory twice.
  public static func write(_ run: RunFile, to sink: ([UInt8]) -> Void) {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", schema)
      writer.field("engine", run.engine)
      writer.object("graph") { writer in
        writer.field("file", run.file)
        writer.field(hash: "digest", run.graphDigest)
        writer.field("text", run.graphText)
      }
      writer.field("seed", run.seed)
      writer.field("logs", run.logs.rawValue)
      if run.rules != .release1 { writer.field("appends", Appends.grouped.rawValue) }
      writer.field("scenario", run.scenario)
      write(run.load, to: &writer)
      writer.column("faults", run.faults)
      write(run.choices, to: &writer)
      if let byHand = run.byHand {
        writer.object("byHand") { writer in
          writer.column("faults", byHand.faults)
          writer.list("interventions", byHand.interventions) { InterventionJSON.write($1, to: &$0) }
        }
      }
      if let view = run.view {
        writer.object("view") { writer in
          writer.field("step", view.step)
          if let anchor = view.anchor { InterventionJSON.write(anchor, to: &writer) }
          writer.words("branches", view.branches)
          writer.words("screen", view.screen)
        }
      }
      if let seen = run.seen { writer.object("seen") { SeenRunJSON.write(seen, to: &$0) } }
      writer.object("expected") { writer in
        writer.field("verdict", run.expected.verdict.rawValue)
        writer.words("outcome", run.expected.outcome.map(\.rawValue))
        writer.field("failed", run.expected.failed)
        writer.field("complete", run.expected.isComplete)
      }
      writer.object("hashes") { writer in
        writer.field("every", run.hashes.every)
        writer.column("values", run.hashes.values.map { hexadecimal($0) })
        writer.field(hash: "final", run.hashes.final)
      }
      if let count = run.omittedActions { writer.field("omittedActions", count) }
      writer.column("actions", run.actions, spillingTo: sink)
      guard !run.instants.isEmpty else { return }
      writer.column("microseconds", run.instants.lazy.map { String($0.microseconds) }, spillingTo: sink)
    }
    sink(writer.finish())
  }

  package static func write(_ load: NamedLoad, to writer: inout JSONWriter) {
    writer.object("load") { writer in
      writer.field("count", load.count)
      writer.field("everyMicroseconds", Int(load.every.microseconds))
      writer.words("same", load.same)
      if !load.starts.isEmpty { writer.words("starts", load.starts) }
      if let shape = load.writtenShape { writer.field("shape", shape) }
    }
  }

  // MARK: Reading

  /// Refuses what this version did not write: another format version, unknown or missing keys, a text that does not fit
  /// its digest.
  public static func read(_ bytes: [UInt8]) throws(JSONError) -> RunFile {
    guard bytes.count <= sizeLimit else { throw JSONError(message: "larger than \(sizeLimit >> 20) MiB") }
    var fields = try JSONFields(bytes, schema: schema)
    let engine = try fields.string("engine")
    let graph = try fields.value("graph")
    let (file, digest, text) = try graph.object { fields throws(JSONError) in
      try (fields.string("file"), fields.hash("digest"), fields.string("text"))
    }
    let actions = try fields.strings("actions")
    var run = RunFile(
      engine: engine, file: file, graphText: text,
      seed: try fields.integer("seed", in: 0...UInt64.max),
      logs: try fields.word("logs", of: LogChoice.self),
      scenario: try fields.string("scenario"),
      faults: try fields.strings("faults"),
      choices: try choices(&fields),
      load: try fields.value("load").object(load),
      actions: ActionList(actions),
      instants: try instants(&fields, count: actions.count),
      expected: try fields.value("expected").object(expected),
      hashes: try fields.value("hashes").object(hashes))
    let releases: [String: ReleaseRules] = [
      "0.2.0": .release2, "0.3.0": .release4, "0.4.0": .release4, "0.5.0": .release5, "0.6.0": .release6,
    ]
    run.rules = fields.optional("appends") == nil ? .release1 : releases[engine] ?? .current
    if run.rules != .release1 { _ = try fields.word("appends", of: Appends.self) }
    if actions.isEmpty, fields.optional("omittedActions") != nil {
      run.omittedActions = try fields.integer("omittedActions", in: 1...Int.max)
    }
    run.byHand = try fields.optional("byHand")?.object(byHand)
    run.view = try fields.optional("view")?.object(view)
    run.seen = try fields.optional("seen")?.object(SeenRunJSON.seen)
    try fields.finish()
    guard run.graphDigest == digest else {
      throw graph.error("the graph's text was changed: it does not match its digest")
    }
    return run
  }

  private static func byHand(_ fields: inout JSONFields) throws(JSONError) -> RunFile.ByHand {
    RunFile.ByHand(
      faults: try fields.strings("faults"),
      interventions: try fields.objects("interventions", InterventionJSON.intervention))
  }

  private static func view(_ fields: inout JSONFields) throws(JSONError) -> RunFile.View {
    RunFile.View(
      step: try fields.integer("step", in: 0...Int.max),
      anchor: try fields.optional("when")?.object(InterventionJSON.anchor), branches: try fields.strings("branches"),
      screen: try fields.strings("screen"))
  }

  private static func instants(_ fields: inout JSONFields, count: Int) throws(JSONError) -> [SimInstant] {
    guard let list = fields.optional("microseconds") else { return [] }
    var instants: [SimInstant] = []
    for word in try fields.strings("microseconds") {
      guard let microseconds = Int64(word), microseconds >= 0 else { break }
      instants.append(SimInstant(microseconds: microseconds))
    }
    guard instants.count == count else {
      throw list.error("expected \(count) instants, one for each action")
    }
    return instants
  }

  package static func write(_ choices: ForcedChoices, to writer: inout JSONWriter) {
    if !choices.text.isEmpty { writer.field("choices", choices.text) }
    if !choices.responseTimes.isEmpty { writer.words("takes", choices.responseTimes.map(\.text)) }
  }

  package static func choices(_ fields: inout JSONFields) throws(JSONError) -> ForcedChoices {
    var choices = ForcedChoices.none
    if let value = fields.optional("choices") {
      guard let forced = ForcedChoices(try value.string()) else { throw value.expected("choices such as '1=2 4=1'") }
      choices = forced
    }
    guard let takes = fields.optional("takes") else { return choices }
    for text in try fields.strings("takes") {
      guard let time = ForcedChoices.ResponseTime(text) else { throw takes.expected("times such as 'flow/wait=3h'") }
      choices.responseTimes.append(time)
    }
    return choices
  }

  package static func load(_ fields: inout JSONFields) throws(JSONError) -> NamedLoad {
    let count = try fields.integer("count", in: 0...1_000_000)
    let every = SimDuration(microseconds: try fields.integer("everyMicroseconds", in: 0...Int64.max))
    let same = try fields.strings("same")
    guard let shape = fields.optional("shape") else {
      var load = NamedLoad(count: count, every: every, same: same)
      if fields.optional("starts") != nil { load.starts = try fields.strings("starts") }
      return load
    }
    guard let load = NamedLoad(written: try shape.string(), same: same) else { throw shape.expected("a load") }
    return load
  }

  private static func expected(_ fields: inout JSONFields) throws(JSONError) -> RunFile.Expected {
    RunFile.Expected(
      verdict: try fields.word("verdict", of: Verdict.self), outcome: try fields.words("outcome", of: AnomalyCode.self),
      failed: try fields.integer("failed", in: 0...Int.max), isComplete: try fields.flag("complete"))
  }

  private static func hashes(_ fields: inout JSONFields) throws(JSONError) -> RunFile.Hashes {
    RunFile.Hashes(
      every: try fields.integer("every", in: 1...Int.max), values: try fields.hashes("values"),
      final: try fields.hash("final"))
  }
}
