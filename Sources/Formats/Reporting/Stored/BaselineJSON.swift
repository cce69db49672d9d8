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
    var baseline = Baseline(file: file, entries: entries)
    baseline.hasMergedLosses = ["0.1.0", "0.2.0", "0.3.0"].contains(fields.optional("engine")?.text ?? "0.1.0")
    return baseline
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
