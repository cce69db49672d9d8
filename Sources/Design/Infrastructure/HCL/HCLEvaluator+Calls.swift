import Documents
import GraphFile

/// Evaluates calls of Terraform's functions. Any function that is not listed here gives an unknown value.
extension HCLEvaluator {
  func call(_ name: String, _ expressions: [HCLExpression], expandsLast: Bool, at place: Place) -> HCLValue {
    if name == "try" { return firstSuccess(of: expressions[...], at: place) }
    let written = expressions.map(value)
    if name == "can", let tried = written.first {
      return tried.eachAlternative { $0.with($0.isUnknown ? HCLValue.unknown(name, of: [$0]) : .bool(!$0.isFailure)) }
    }
    return computed(written, at: place) { given in
      var arguments = given
      if expandsLast, let last = arguments.popLast() {
        guard let elements = last.elements else { return HCLValue(.unknown(nil), at: place) }
        arguments += elements
      }
      return computed(arguments, at: place) { apply(name, to: $0, at: place) }
    }
  }

  private func firstSuccess(of expressions: ArraySlice<HCLExpression>, at place: Place) -> HCLValue {
    var result = HCLValue(.failure, at: place)
    for expression in expressions where result.alternatives.contains(where: \.isFailure) {
      let next = value(of: expression)
      result = result.eachAlternative { $0.isFailure ? next.depending(on: $0) : $0 }
    }
    return result
  }

  private func apply(_ name: String, to arguments: [HCLValue], at place: Place) -> HCLValue {
    guard let first = arguments.first else {
      return HCLValue(name == "merge" ? .object(HCLFields()) : .unknown(nil), at: place)
    }
    let call = HCLCall(name: name, arguments: arguments, first: first, place: place)
    if let result = call.selection ?? call.template { return result }
    let content = call.collection ?? call.mapping ?? call.arithmetic ?? call.text ?? encoding(call)
    var result = HCLValue(content ?? HCLValue.unknown(name, of: arguments), at: place)
    if !result.isCollection { result = (first.elements ?? []).reduce(result) { $0.depending(on: $1) } }
    if call.restsOnOpenElements { result = result.assumed }
    return budget.spend(result.size / 4) ? result : result.with(.unknown(nil))
  }

  private func encoding(_ call: HCLCall) -> HCLValue.Content? {
    switch call.name {
    case "jsonencode": return .encoded(call.first)
    case "jsondecode", "yamldecode":
      if case .encoded(let inner) = call.first.content { return inner.content }
      guard let text = call.first.text ?? call.first.partialText else { return nil }
      guard let item = TemplateFiles.parse(Array(HCLText.quotingPlaceholders(text).utf8)) else { return nil }
      let decoded = HCLValue(item.placed(at: Item(content: .empty, place: call.place)))
      return call.first.isKnown ? decoded.content : reopened(decoded).content
    case "file": return call.first.text.flatMap(file).map { .string($0) }
    case "fileset":
      return call.first.text.flatMap { folder in call[1]?.text.flatMap { paths(in: folder, matching: $0) } }
        .map { HCLValue.set(of: $0.map { call.made(.string($0)) }) }
    case "templatefile", "templatestring":
      guard let text = call.name == "templatefile" ? call.first.text.flatMap(file) : call.first.text else { return nil }
      return rendered(text, with: call.arguments[call.arguments.count - 1]).content
    default: return nil
    }
  }

  /// Supports one `*` in the name of a document. The documents are opened, so that the bundle has them too.
  private func paths(in base: String, matching pattern: String) -> [String]? {
    let ends = pattern.split(separator: "*", omittingEmptySubsequences: false)
    guard ends.count == 2, !ends[1].contains("/"), !pattern.contains(where: "?[{".contains) else { return nil }
    let folder = String(ends[0].dropLast(ends[0].reversed().prefix { $0 != "/" }.count))
    let paths = entries("\(base)/\(folder)").map { folder + $0 }.sorted()
      .filter { $0.hasPrefix(ends[0]) && $0.dropFirst(ends[0].count).hasSuffix(ends[1]) }
    // No match may also mean that the files are generated, or were left out of the bundle.
    return (1...100).contains(paths.count) && paths.allSatisfy { file("\(base)/\($0)") != nil } ? paths : nil
  }

  /// Marks the strings with placeholders in a decoded document as partial again.
  private func reopened(_ value: HCLValue) -> HCLValue {
    if let elements = value.elements { return value.with(.list(elements.map(reopened))) }
    if let fields = value.fields { return value.with(.object(HCLFields(fields.pairs.map { ($0, reopened($1)) }))) }
    guard let text = value.text, text.contains("${") || !Resource.references(in: text).isEmpty else { return value }
    return value.with(.partial(text))
  }

  /// The text of a template with the given variables. Names of resources in it become references.
  func rendered(_ text: String, with variables: HCLValue) -> HCLValue {
    var parser = HCLParser(SourceText(file: "", bytes: Array(text.utf8)), lineOffset: 0)
    guard budget.spend(text.utf8.count / 16), let template = try? parser.templateFile() else {
      return variables.with(.unknown(nil))
    }
    var inner = HCLEvaluator(budget: budget, global: { .unknown($0) }, file: file)
    for (name, value) in variables.fields?.pairs ?? [] { inner.bindings[name] = value }
    // The lines of the template are not those of the bundle, so nothing may keep them.
    return inner.value(of: template).eachAlternative { result in
      let text = HCLText.joined([result], at: variables.place)
      return text.wired.map { text.with(.partial($0)) } ?? text
    }
  }
}
