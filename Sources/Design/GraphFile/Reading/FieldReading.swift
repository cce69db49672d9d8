import Documents
import Primitives
package import ProgressGraph

/// Reads fields and owners by what they mean. Releases up to 0.5.0 took any text for a name, and their files must still
/// load.
extension GraphAssembly {
  /// True if the value says that there is no such field, owner or contract.
  mutating func isNone(_ item: Item?) -> Bool {
    guard !readsFieldsLiterally, let text = item?.text, FieldSpelling.meansNone(text) else { return false }
    sources.reinterpretedFields.insert(text)
    return true
  }

  /// A field that may be left out, such as a `key`.
  mutating func optionalField(_ item: Item?) -> NameID? { isNone(item) ? nil : requiredField(item) }

  mutating func requiredField(_ item: Item?) -> NameID? {
    guard let item, let text = item.text else { return nil }
    let field = intern(text, at: item)
    guard !readsFieldsLiterally, item.validName != nil else { return field }
    switch FieldSpelling(text) {
    case .field: break
    case .generated:
      guard !graph.isFresh(field) else { break }
      graph.generatedKeys.insert(field)
      sources.reinterpretedFields.insert(text)
    case .absent:
      findings.warning(
        .unclearField, at: item, "a field is needed here, so `\(text)` is read as the name of one",
        hint: "name a field of the request, such as `order_id`")
    case .expression: warnAboutStableReading(of: text, at: item)
    }
    return field
  }

  /// The `key` of a step whose receiver may deduplicate by it.
  mutating func idempotencyKey(of step: Item) -> NameID? {
    guard let item = step["key"] else { return nil }
    if let text = item.text, FieldSpelling.isDoubtfulKey(text) { warnAboutStableReading(of: text, at: item) }
    return optionalField(item)
  }

  private mutating func warnAboutStableReading(of text: String, at item: Item) {
    findings.warning(
      .unclearField, at: item, "`\(shortened(text))` is read as one field, which is the same in every attempt",
      hint: "if that is right, name it like `order_id`; if a retry has another value, write `uuid`; for no key, `none`")
  }

  /// True for `serial: true`, and for a map without `by`.
  mutating func isOneLock(_ serial: Item?) -> Bool {
    guard let text = serial?.text else { return serial?.pairs != nil && serial?["by"] == nil }
    guard !readsFieldsLiterally, Spelling.flag(text) == true else { return false }
    sources.reinterpretedFields.insert(text)
    return true
  }

  /// The field of a lock. A lock on a value that each attempt makes anew excludes nobody.
  mutating func lockField(_ serial: Item?) -> NameID? {
    guard let item = serial?["by"] ?? serial else { return nil }
    let field = serial?["by"] == nil ? optionalField(item) : requiredField(item)
    guard let field, graph.generatedKeys.contains(field) else { return field }
    reportFresh(field, at: item, so: "it locks nothing")
    return nil
  }

  /// A version that each attempt makes anew is always the latest, so the write is as repeatable as with such a key.
  /// The written key then only names the row. Kept without the version, it would deduplicate.
  mutating func write(_ effect: NameID, _ step: Item) -> Verb {
    let key = idempotencyKey(of: step)
    let version = optionalField(step["version"])
    guard !readsFieldsLiterally, let version, graph.isFresh(version) else {
      return .write(effect: effect, key: key, version: version)
    }
    sources.reinterpretedFields.insert(graph[key ?? version])
    return .write(effect: effect, key: version, version: nil)
  }

  /// True if earlier releases read this text as a stable field, and this one may not.
  func isReinterpreted(_ item: Item?) -> Bool { item?.text.map(sources.reinterpretedFields.contains) ?? false }

  /// Reports a value that is new each time where a stable one is needed.
  mutating func reportFresh(_ field: NameID, at item: Item, so consequence: String = "it names no row") {
    reportConflict(
      with: item, at: item, "`\(graph[field])` is new each time, so \(consequence)",
      hint: "use a field of the trigger, such as `order_id`")
  }

  /// An error, or a warning if earlier releases accepted the field.
  mutating func reportConflict(with field: Item?, at place: Item, _ message: String, hint: String) {
    if isReinterpreted(field) {
      findings.warning(.conflictingKeys, at: place, message, hint: hint)
    } else {
      findings.error(.conflictingKeys, at: place, message, hint: hint)
    }
  }
}

extension Decoded {
  /// The graph as releases up to 0.5.0 read it, for the replay of their saved runs. Nil if that is the same graph.
  package var graphWithLiteralFields: Graph? {
    guard let graph, !sources.reinterpretedFields.isEmpty else { return nil }
    var assembly = GraphAssembly(findings: Findings(source: source), root: sources.root)
    assembly.readsFieldsLiterally = true
    assembly.readGraph()
    assembly.graph.isOnPlatform = graph.isOnPlatform
    return assembly.findings.hasError ? nil : assembly.graph
  }
}
