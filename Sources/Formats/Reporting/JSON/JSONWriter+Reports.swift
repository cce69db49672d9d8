package import Documents
import LabEngine
import Tracing

extension JSONWriter {
  /// A document that consists of one object.
  ///
  /// - Parameter schema: if given, the object starts with the fields `schema` and `engine` (the program version).
  package static func document(schema: String? = nil, _ fields: (inout JSONWriter) -> Void) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      if let schema { writer.header(schema: schema) }
      fields(&writer)
    }
    return writer.finish()
  }

  /// An object with the fields of a value, or `null` if there is no value.
  mutating func object<Value>(_ key: String, of value: Value?, _ fields: (inout JSONWriter, Value) -> Void) {
    guard let value else { return null(key) }
    object(key) { fields(&$0, value) }
  }

  /// The first two fields of a report: its format, and the version of the program that wrote it.
  mutating func header(schema: String) {
    field("schema", schema)
    field("engine", RunFile.engineVersion)
  }
}
