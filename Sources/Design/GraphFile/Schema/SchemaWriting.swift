import Documents
import ProgressGraph

/// The format as a JSON Schema (draft 7), written from the tables that the reader checks files against.
extension GraphReader {
  /// Deterministic text: the same bytes in every process. Ends with a line feed.
  public static func jsonSchema() -> String {
    let writer = SchemaWriter()
    let head: YamlValue = ["$schema": "http://json-schema.org/draft-07/schema#", "title": "Headway graph file"]
    let definitions: YamlValue = [
      "step": writer.schema(of: StepTables.steps),
      "steps": ["type": "array", "items": writer.reference("step")],
      "log": writer.schema(of: LogTables.protocols),
      "fault": writer.schema(of: StepTables.faults),
      "duration": writer.spelled(SpellingPatterns.duration),
      "latency": writer.spelled(SpellingPatterns.latency),
    ]
    // An overlay has its nodes from the files that it names.
    let tail: YamlValue = ["anyOf": [["required": ["nodes"]], ["required": ["from"]]], "definitions": definitions]
    let table = writer.schema(of: Tables.graph).fields.filter { $0.key != "required" }
    let bytes = JSONWriter.bytes(of: .map(head.fields + table + tail.fields), isCompact: false)
    return String(decoding: bytes, as: UTF8.self) + "\n"
  }
}

/// Translates the shapes of values into schemas.
private struct SchemaWriter {
  func schema(of table: Table) -> YamlValue {
    let properties = table.keys.map { key in
      let (description, shape): (YamlValue, _) = (["description": .word(key.summary)], schema(of: key.shape))
      // A `$ref` hides its neighbours in draft 7, so it goes into a list of its own.
      let fields = shape.fields.contains { $0.key == "$ref" } ? ["allOf": [shape]] : shape
      return YamlValue.Entry(key: key.name, value: description.adding(fields))
    }
    let object: YamlValue = ["type": "object", "properties": .map(properties), "additionalProperties": .literal(false)]
    let required = table.keys.filter(\.isRequired).map { YamlValue.word($0.name) }
    return object.adding(["required": .list(required)], if: !required.isEmpty)
  }

  func schema(of variants: Variants) -> YamlValue {
    let tables: YamlValue = ["anyOf": .list(variants.tables.map { schema(of: $0.table) })]
    guard case .value(let key) = variants.discriminator, let substitute = variants.substitute else { return tables }
    return ["allOf": [tables, ["anyOf": [["required": [.word(key)]], ["required": [.word(substitute.key)]]]]]]
  }

  func schema(of shape: Shape) -> YamlValue {
    switch shape {
    case .scalar(let forms): return schema(of: forms)
    case .list(let element, let minimum, let maximum):
      let list: YamlValue = ["type": "array", "items": schema(of: element)]
      return list.adding(["minItems": .literal(minimum)], if: minimum > 0)
        .adding(["maxItems": .literal(maximum)], if: maximum < .max)
    case .names(_, let value, let minimum):
      // An empty `channels:` is no mistake.
      let type: YamlValue = minimum == 0 ? ["object", "null"] : "object"
      let map: YamlValue = ["type": type, "additionalProperties": schema(of: value)]
      return map.adding(["minProperties": .literal(minimum)], if: minimum > 0)
    case .table(let table): return schema(of: table)
    case .variants(let variants):
      if variants.noun == LogTables.protocols.noun { return reference("log") }
      if variants.noun == StepTables.faults.noun { return reference("fault") }
      return schema(of: variants)
    case .mixed(let scalar, let list, let map):
      let forms = [scalar.map { schema(of: $0) }, list.map { schema(of: $0) }, map.map { schema(of: $0) }]
      return ["anyOf": .list(forms.compactMap { $0 })]
    case .step: return reference("step")
    case .steps: return reference("steps")
    }
  }

  func reference(_ name: String) -> YamlValue { ["$ref": .word("#/definitions/\(name)")] }

  private func schema(of forms: [Shape.Scalar]) -> YamlValue {
    forms.count == 1 ? schema(form: forms[0]) : ["anyOf": .list(forms.map(schema(form:)))]
  }

  private func pattern(_ pattern: String) -> YamlValue { ["type": "string", "pattern": .word(pattern)] }

  func spelled(_ spelling: String) -> YamlValue { pattern("^\\s*\(spelling)\\s*$") }

  /// The canonical values come first: they are what editors complete.
  private func either(_ canonical: YamlValue, or spelling: String) -> YamlValue {
    ["anyOf": [canonical, spelled(spelling)]]
  }

  private func schema(form: Shape.Scalar) -> YamlValue {
    switch form {
    // A plain `no` or `7` is a name here, whatever type a YAML library gives it.
    case .name, .text: return ["type": ["string", "boolean", "number"]]
    case .reason: return schema(form: .text).adding(["pattern": "\\S"])
    case .flag: return either(["type": "boolean"], or: SpellingPatterns.flag)
    case .count(let range):
      let integer: YamlValue = ["type": "integer", "minimum": .literal(range.lowerBound)]
      let bounded = integer.adding(["maximum": .literal(range.upperBound)], if: range.upperBound < .max)
      return either(bounded, or: SpellingPatterns.number)
    case .number: return either(["type": "number", "minimum": .literal(0)], or: SpellingPatterns.number)
    case .duration: return reference("duration")
    case .latency: return reference("latency")
    case .percentage: return spelled(SpellingPatterns.percentage)
    case .word(let words):
      let spellings = words + words.compactMap { Shape.Scalar.shortNames[$0] }
      return either(["enum": .list(words.map(YamlValue.word))], or: SpellingPatterns.anyCase(spellings))
    // YAML 1.1 libraries make a date of it, which is no JSON type.
    case .date: return [:]
    case .rate: return spelled(SpellingPatterns.rate)
    case .load: return spelled(SpellingPatterns.load)
    case .anomaly: return schema(form: .word(AnomalyCode.allCases.map(\.rawValue)))
    case .rule: return pattern("^[hH][wW][1-7][0-9][0-9]$")
    case .timer: return spelled(SpellingPatterns.timer)
    case .link: return pattern("->")
    }
  }
}

extension YamlValue {
  fileprivate var fields: [Entry] { if case .map(let entries) = self { entries } else { [] } }

  fileprivate func adding(_ other: YamlValue, if condition: Bool = true) -> YamlValue {
    condition ? .map(fields + other.fields) : self
  }
}
