public import Documents
import LabEngine
import Primitives
import Reporting
import Results
public import Stepping
import Tracing

/// A saved session as JSON, and back. The lab writes it after every change, so that nothing is lost when it is killed.
public enum SessionFileJSON {
  /// Larger files are refused unread: a graph file of the greatest size, and room for what was done to it.
  public static let sizeLimit = 16 << 20

  private static let schema = "headway.session/\(SavedSession.formatVersion)"

  // MARK: Writing

  public static func bytes(of session: SavedSession) -> [UInt8] {
    JSONWriter.document { writer in
      writer.field("schema", schema)
      writer.field("engine", session.engine)
      writer.object("graph") { writer in
        writer.field("file", session.file)
        writer.column("paths", session.designPaths)
        writer.field("text", session.graphText)
      }
      writer.field("seed", session.seed)
      writer.field("logs", session.logs.rawValue)
      writer.object("at") { writer in
        write(session.point, to: &writer)
        writer.field(hash: "state", session.stateHash)
      }
      writer.list("branches", session.branches) { write($1, to: &$0) }
      writer.words("bookmarks", session.bookmarks)
      writer.column("done", session.done)
      writer.column("undone", session.undone)
      writer.list("moments", session.moments) { writer, moment in
        write(moment.point, to: &writer)
        InterventionJSON.write(moment.anchor, to: &writer)
      }
      writer.words("screen", session.screen)
    }
  }

  private static func write(_ point: LabPoint, to writer: inout JSONWriter) {
    writer.field("branch", point.branch)
    writer.field("step", point.step)
  }

  private static func write(_ branch: SavedSession.Branch, to writer: inout JSONWriter) {
    writer.field("name", branch.name)
    writer.field("deleted", branch.isDeleted)
    switch branch.beginning {
    case .run(let load, let faults, let choices):
      writer.object("run") { writer in
        RunFileJSON.write(load, to: &writer)
        writer.column("faults", faults)
        RunFileJSON.write(choices, to: &writer)
      }
    case .fork(let point, let intervention):
      writer.object("from") { write(point, to: &$0) }
      InterventionJSON.write(intervention, to: &writer)
    }
    writer.field("tip", branch.tip)
    writer.field(hash: "state", branch.stateHash)
    if let outcome = branch.outcome { writer.field("outcome", outcome) }
    guard !branch.earlier.isEmpty else { return }
    writer.list("earlier", branch.earlier) { writer, earlier in
      writer.field("engine", earlier.engine)
      if let outcome = earlier.outcome { writer.field("outcome", outcome) }
      writer.field("steps", earlier.steps)
    }
  }

  // MARK: Reading

  /// True for a file that calls itself a session, of whatever version.
  public static func recognises(_ bytes: [UInt8]) -> Bool {
    bytes.count <= sizeLimit && JSONFields.schema(of: bytes)?.hasPrefix("headway.session/") == true
  }

  /// Reads this format and the first one, which lacks only what running its branches once brings back.
  public static func read(_ bytes: [UInt8]) throws(JSONError) -> SavedSession {
    var fields = try JSONFields(bytes, schema: schema, earlier: ["headway.session/1"])
    let engine = try fields.string("engine")
    var graph = try JSONFields(fields.value("graph"))
    let file = try graph.string("file")
    let text = try graph.string("text")
    let paths = try graph.optional("paths") == nil ? [] : graph.strings("paths")
    try graph.finish()
    var place = try JSONFields(fields.value("at"))
    let point = try point(&place)
    let state = try place.hash("state")
    try place.finish()
    let branches = try fields.objects("branches", branch)
    guard !branches.isEmpty else { throw fields.object.error("a session needs at least one branch") }
    var session = SavedSession(
      engine: engine, file: file, graphText: text, seed: try fields.integer("seed", in: 0...UInt64.max),
      logs: try fields.word("logs", of: LogChoice.self), branches: branches, point: point, stateHash: state,
      bookmarks: try fields.strings("bookmarks"), done: try fields.strings("done"),
      undone: try fields.strings("undone"), screen: try fields.strings("screen"))
    (session.designPaths, session.moments) = (paths, try fields.objects("moments", moment))
    try fields.finish()
    return session
  }

  private static func point(_ fields: inout JSONFields) throws(JSONError) -> LabPoint {
    LabPoint(
      branch: try fields.integer("branch", in: 0...Int.max), step: try fields.integer("step", in: 0...Int.max))
  }

  private static func moment(_ fields: inout JSONFields) throws(JSONError) -> SavedSession.Moment {
    SavedSession.Moment(point: try point(&fields), anchor: try fields.value("when").object(InterventionJSON.anchor))
  }

  private static func outcome(_ fields: inout JSONFields) throws(JSONError) -> RunOutcome {
    RunOutcome(
      engine: try fields.string("engine"), outcome: try fields.optional("outcome")?.string(),
      steps: try fields.integer("steps", in: 0...Int.max))
  }

  private static func branch(_ fields: inout JSONFields) throws(JSONError) -> SavedSession.Branch {
    let beginning: SavedSession.Beginning
    if let run = fields.optional("run") {
      var run = try JSONFields(run)
      beginning = .run(
        try run.value("load").object(RunFileJSON.load), faults: try run.strings("faults"),
        choices: try RunFileJSON.choices(&run))
      try run.finish()
    } else {
      beginning = .fork(try fields.value("from").object(point), try InterventionJSON.intervention(&fields))
    }
    var branch = SavedSession.Branch(
      name: try fields.string("name"), isDeleted: try fields.flag("deleted"), beginning: beginning,
      tip: try fields.integer("tip", in: 0...Int.max), stateHash: try fields.hash("state"))
    branch.outcome = try fields.optional("outcome")?.string()
    branch.earlier = try fields.objects("earlier", outcome)
    return branch
  }
}
