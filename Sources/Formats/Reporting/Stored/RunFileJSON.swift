public import LabEngine
import Primitives
import ProgressGraph
import Results

/// A saved run as JSON, and back (docs/commands.md#saved-runs).
public enum RunFileJSON {
  /// Larger files are refused unread: a run of that size is no counterexample any more.
  public static let sizeLimit = 16 << 20

  /// Why a file is no run that can be replayed.
  public struct Malformed: Error, Equatable {
    /// Both count from 1; columns count bytes.
    public var line: Int
    public var column: Int
    public var message: String
  }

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
      if !run.choices.isEmpty { writer.field("choices", run.choices.text) }
      if let byHand = run.byHand {
        writer.object("byHand") { writer in
          writer.column("faults", byHand.faults)
          writer.list("interventions", byHand.interventions) { InterventionJSON.write($1, to: &$0) }
        }
      }
      if let view = run.view {
        writer.object("view") { writer in
          writer.field("step", view.step)
          writer.words("branches", view.branches)
          writer.words("screen", view.screen)
        }
      }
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
      writer.column("actions", run.actions, spillingTo: sink)
      guard !run.instants.isEmpty else { return }
      writer.column("microseconds", run.instants.lazy.map { String($0.microseconds) }, spillingTo: sink)
    }
    sink(writer.finish())
  }

  static func write(_ load: NamedLoad, to writer: inout JSONWriter) {
    writer.object("load") { writer in
      writer.field("count", load.count)
      writer.field("everyMicroseconds", Int(load.every.microseconds))
      writer.words("same", load.same)
      if let shape = load.writtenShape { writer.field("shape", shape) }
    }
  }

  // MARK: Reading

  /// Refuses what this version did not write: another format version, unknown or missing keys, a text that does not fit
  /// its digest.
  public static func read(_ bytes: [UInt8]) throws(Malformed) -> RunFile {
    guard bytes.count <= sizeLimit else {
      throw Malformed(line: 1, column: 1, message: "larger than \(sizeLimit >> 20) MiB")
    }
    do {
      return try decode(JSONReader.read(bytes))
    } catch {
      throw Malformed(error)
    }
  }

  private enum Appends: String, CaseIterable { case grouped }

  private static let schema = "headway.run/\(RunFile.formatVersion)"

  private static func decode(_ document: JSONValue) throws(JSONError) -> RunFile {
    var fields = try JSONFields(document, schema: schema)
    let engine = try fields.string("engine")
    let graph = try fields.value("graph")
    var graphFields = try JSONFields(graph)
    let file = try graphFields.string("file")
    let digest = try graphFields.hash("digest")
    let text = try graphFields.string("text")
    try graphFields.finish()
    let actions = try fields.strings("actions")
    var run = RunFile(
      engine: engine, file: file, graphText: text,
      seed: try fields.integer("seed", in: 0...UInt64.max),
      logs: try fields.word("logs", of: LogChoice.self),
      scenario: try fields.string("scenario"),
      faults: try fields.strings("faults"),
      choices: try fields.optional("choices").map(choices) ?? .none,
      load: try load(fields.value("load")),
      actions: ActionList(actions),
      instants: try instants(&fields, count: actions.count),
      expected: try expected(fields.value("expected")),
      hashes: try hashes(fields.value("hashes")))
    run.rules = try fields.optional("appends") == nil ? .release1 : engine == "0.2.0" ? .release2 : .current
    if run.rules != .release1 { _ = try fields.word("appends", of: Appends.self) }
    run.byHand = try fields.optional("byHand").map(byHand)
    run.view = try fields.optional("view").map(view)
    try fields.finish()
    guard run.graphDigest == digest else {
      throw JSONError(place: graph.place, message: "the graph's text was changed: it does not fit its digest")
    }
    return run
  }

  private static func byHand(_ value: JSONValue) throws(JSONError) -> RunFile.ByHand {
    var fields = try JSONFields(value)
    let byHand = RunFile.ByHand(
      faults: try fields.strings("faults"),
      interventions: try fields.objects("interventions", InterventionJSON.intervention))
    try fields.finish()
    return byHand
  }

  private static func view(_ value: JSONValue) throws(JSONError) -> RunFile.View {
    var fields = try JSONFields(value)
    let view = RunFile.View(
      step: try fields.integer("step", in: 0...Int.max), branches: try fields.strings("branches"),
      screen: try fields.strings("screen"))
    try fields.finish()
    return view
  }

  private static func instants(_ fields: inout JSONFields, count: Int) throws(JSONError) -> [SimInstant] {
    guard let list = try fields.optional("microseconds") else { return [] }
    var instants: [SimInstant] = []
    for word in try fields.strings("microseconds") {
      guard let microseconds = Int64(word), microseconds >= 0 else { break }
      instants.append(SimInstant(microseconds: microseconds))
    }
    guard instants.count == count else {
      throw JSONError(place: list.place, message: "expected \(count) instants, one for each action")
    }
    return instants
  }

  static func choices(_ value: JSONValue) throws(JSONError) -> ForcedChoices {
    guard let choices = ForcedChoices(try value.string()) else {
      throw JSONError(place: value.place, message: "expected choices such as '1=2 4=1'")
    }
    return choices
  }

  static func load(_ value: JSONValue) throws(JSONError) -> NamedLoad {
    var fields = try JSONFields(value)
    let count = try fields.integer("count", in: 0...1_000_000)
    let every = try fields.integer("everyMicroseconds", in: 0...Int64.max)
    let same = try fields.strings("same")
    let shape = try fields.optional("shape")
    try fields.finish()
    guard let shape else { return NamedLoad(count: count, every: SimDuration(microseconds: every), same: same) }
    guard let load = NamedLoad(written: try shape.string(), same: same) else { throw shape.expected("a load") }
    return load
  }

  private static func expected(_ value: JSONValue) throws(JSONError) -> RunFile.Expected {
    var fields = try JSONFields(value)
    let verdict = try fields.word("verdict", of: Verdict.self)
    let outcome = try fields.words("outcome", of: AnomalyCode.self)
    let failed = try fields.integer("failed", in: 0...Int.max)
    let isComplete = try fields.flag("complete")
    try fields.finish()
    return RunFile.Expected(verdict: verdict, outcome: outcome, failed: failed, isComplete: isComplete)
  }

  private static func hashes(_ value: JSONValue) throws(JSONError) -> RunFile.Hashes {
    var fields = try JSONFields(value)
    let every = try fields.integer("every", in: 1...Int.max)
    let values = try fields.hashes("values")
    let final = try fields.hash("final")
    try fields.finish()
    return RunFile.Hashes(every: every, values: values, final: final)
  }
}

extension RunFileJSON.Malformed {
  init(_ error: JSONError) {
    self.init(line: error.place.line, column: error.place.column, message: error.message)
  }
}
