import Checking
import DesignDiff
public import Documents
import Results

/// A baseline as JSON, and back: what is needed to recognise a problem, and what a reviewer wants to read of it.
extension Baseline {
  /// Larger ones are refused unread.
  public static let sizeLimit = 64 << 20

  private static let schema = "headway.baseline/1"

  public var bytes: [UInt8] {
    JSONWriter.document(schema: Self.schema) { writer in
      writer.list("known", entries) { writer, entry in
        writer.field("code", entry.code)
        writer.field("file", entry.file)
        writer.field("subject", entry.subject)
        writer.field("message", entry.message)
        writer.field("foundBy", entry.part.rawValue)
        writer.field("faults", entry.faults)
        writer.field("fingerprint", entry.fingerprint)
      }
      // Apart from the entries, in which earlier releases refuse unknown fields.
      if let options = writtenWith {
        writer.rows("digests", designs.map { [$0.file, $0.digest] })
        writer.words("rules", options.rules)
        writer.words("search", options.search)
      }
      if !parts.isEmpty {
        writer.list("parts", parts) { writer, design in
          writer.field("file", design.file)
          writer.rows("facts", design.parts.facts)
        }
      }
      let failures = entries.compactMap { entry in entry.ways.map { (entry: entry, known: $0) } }
      guard !failures.isEmpty else { return }
      writer.list("causes", failures) { writer, failure in
        let depth: SearchDepth = failure.known.lastRound == SearchDepth.full.lastRound ? .full : .faults
        writer.field("of", "\(failure.entry.code) \(failure.entry.subject)")
        writer.field("fingerprint", failure.entry.fingerprint)
        writer.field("depth", depth.rawValue)
        writer.rows("ways", failure.known.ways.map { [$0.cause.rawValue, $0.kind.rawValue, $0.variant] + $0.places })
        let windows = failure.known.safeWindows
        if !windows.isEmpty { writer.rows("survivesCrashAfter", windows.map { [$0.node, $0.change] }) }
        if let witness = failure.entry.witness { writer.object("run") { Self.write(witness, to: &$0) } }
      }
    }
  }

  /// - Parameter file: its own name, as it is to be printed.
  public static func read(_ bytes: [UInt8], file: String) throws(JSONError) -> Baseline {
    var fields = try JSONFields(bytes, schema: schema)
    // Other fields are passed over: a team shares this file across versions.
    let lines = bytes.replacing([0x0D, 0x0A], with: [0x0A]).split(omittingEmptySubsequences: false) {
      $0 == 0x0A || $0 == 0x0D
    }
    var entries: [Entry] = []
    for value in try fields.list("known") { entries.append(try entry(value, lines)) }
    var causes: [String: KnownWays] = [:]
    var witnesses: [String: RandomWitness] = [:]
    for value in fields.optional("causes") == nil ? [] : try fields.list("causes") {
      var failure = try JSONFields(value)
      let depth = try failure.word("depth", of: SearchDepth.self)
      let windows = failure.optional("survivesCrashAfter") == nil ? [] : try failure.list("survivesCrashAfter")
      causes[try failure.string("fingerprint")] = KnownWays(
        try failure.list("ways").map(way), through: depth.lastRound, safeWindows: try windows.map(window))
      witnesses[try failure.string("fingerprint")] = try failure.optional("run").map(witness)
    }
    for index in entries.indices {
      entries[index].ways = causes[entries[index].fingerprint]
      entries[index].witness = witnesses[entries[index].fingerprint]
    }
    var baseline = Baseline(file: file, entries: entries)
    if fields.optional("digests") != nil {
      baseline.designs = try fields.list("digests").map(design)
      baseline.writtenWith = Options(rules: try fields.strings("rules"), search: try fields.strings("search"))
    }
    if fields.optional("parts") != nil { baseline.parts = try fields.list("parts").map(parts(_:)) }
    let engine = fields.optional("engine")?.text ?? "0.1.0"
    baseline.engine = engine
    baseline.hasMergedLosses = ["0.1.0", "0.2.0", "0.3.0"].contains(engine)
    baseline.hasFewestFaults = !baseline.hasMergedLosses && engine != "0.4.0"
    return baseline
  }

  private static func write(_ witness: RandomWitness, to writer: inout JSONWriter) {
    writer.words("faults", witness.faults)
    if let load = witness.run.load { writer.field("load", load) }
    if let same = witness.run.same { writer.words("same", same) }
    if let starts = witness.run.starts { writer.words("starts", starts) }
    RunFileJSON.write(witness.run.choices, to: &writer)
    if let seed = witness.run.seed { writer.field("seed", seed) }
  }

  private static func witness(_ value: Item) throws(JSONError) -> RandomWitness {
    var fields = try JSONFields(value)
    var run = RunSpecification(faults: [])
    if fields.optional("load") != nil { run.load = try fields.string("load") }
    if fields.optional("same") != nil { run.same = try fields.strings("same") }
    if fields.optional("starts") != nil { run.starts = try fields.strings("starts") }
    run.choices = try RunFileJSON.choices(&fields)
    if fields.optional("seed") != nil { run.seed = try fields.integer("seed", in: 0...UInt64.max) }
    return RandomWitness(faults: try fields.strings("faults"), run: run)
  }

  private static func way(_ value: Item) throws(JSONError) -> FailureWay {
    let words = try (value.elements ?? []).map { word throws(JSONError) in try word.string() }
    guard words.count >= 3, let cause = Cause(rawValue: words[0]), let kind = FailureWay.Kind(rawValue: words[1]) else {
      throw value.expected("a list of a cause, a kind of fault, a variant and places")
    }
    return FailureWay(kind, cause: cause, variant: words[2], places: Array(words[3...]))
  }

  private static func window(_ value: Item) throws(JSONError) -> CrashWindow {
    guard let words = value.elements, words.count == 2 else { throw value.expected("a list of a node and a change") }
    return CrashWindow(node: try words[0].string(), change: try words[1].string())
  }

  private static func parts(_ value: Item) throws(JSONError) -> Parts {
    var fields = try JSONFields(value)
    let facts = try fields.list("facts").map { fact throws(JSONError) in
      guard let words = fact.elements, !words.isEmpty else { throw fact.expected("a list of a relation and parts") }
      return try words.map { word throws(JSONError) in try word.string() }
    }
    return Parts(file: try fields.string("file"), parts: DesignParts(facts: facts))
  }

  private static func design(_ value: Item) throws(JSONError) -> Design {
    guard let words = value.elements, words.count == 2 else { throw value.expected("a list of a file and a digest") }
    return Design(file: try words[0].string(), digest: try words[1].string())
  }

  private static func entry(_ value: Item, _ lines: [ArraySlice<UInt8>]) throws(JSONError) -> Entry {
    var fields = try JSONFields(value)
    let place = try fields.value("code")
    var entry = Entry(
      fingerprint: try fields.string("fingerprint"), file: try fields.string("file"), code: try fields.string("code"),
      subject: try fields.string("subject"), message: try fields.string("message"),
      part: try fields.word("foundBy", of: CheckPart.self), faults: try fields.integer("faults", in: 0...2))
    try fields.finish()
    let line = lines[place.line - 1]
    // Places count bytes, spans count characters.
    let column = String(decoding: line.prefix(place.column - 1), as: UTF8.self).count + 1
    entry.span = SourceSpan(
      line: place.line, column: column, endLine: place.line, endColumn: column + entry.code.count + 2,
      text: String(decoding: line, as: UTF8.self))
    return entry
  }
}
