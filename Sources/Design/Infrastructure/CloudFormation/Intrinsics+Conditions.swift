import Documents
import GraphFile

/// Evaluates conditions and mappings for one `Deployment`.
extension Intrinsics {
  var deployment: Deployment { stack.deployment }

  /// This evaluator, with the deployment's value for each parameter that has none.
  var deciding: Intrinsics {
    var copy = self
    copy.isDeciding = true
    return copy
  }

  /// Evaluates a CloudFormation condition; nil if there is none, or if it is malformed or not declared.
  func holds(_ condition: Item?, _ depth: Int = 0) -> Bool? {
    guard let condition, stack.files.spend(depth: depth, at: condition) else { return nil }
    if condition.isTrueOrFalse { return condition.isOn }
    if let name = condition.text { return holds(named: bound(name), depth + 1) }
    guard let call = condition.pairs?.first else { return nil }
    switch call.name {
    case "Condition": return holds(call.value, depth + 1)
    case "Fn::Not": return holds(call.value.all().first, depth + 1).map { !$0 }
    case "Fn::And", "Fn::Or":
      let (parts, decisive) = (call.value.children.map { holds($0, depth + 1) }, call.name == "Fn::Or")
      return parts.contains(decisive) ? decisive : parts.contains(nil) ? nil : !decisive
    case "Fn::Equals":
      let sides = call.value.children.map { operand($0, depth + 1) }
      guard sides.count == 2 else { return nil }
      // YAML reads an unquoted `True` as `true`, also as the default of a parameter.
      let isSwitch = call.value.children.contains { $0.plainText != nil && $0.isTrueOrFalse }
      return isSwitch ? sides[0].lowercased() == sides[1].lowercased() : sides[0] == sides[1]
    default: return nil
    }
  }

  /// The branch that nested `Fn::If` calls select, not yet evaluated; nil for `AWS::NoValue`.
  func branch(_ item: Item?) -> Item? {
    guard let parts = item?["Fn::If"]?.elements, parts.count == 3 else {
      return item?["Ref"]?.text == "AWS::NoValue" ? nil : item
    }
    return branch(parts[holds(parts[0]) == false ? 2 : 1])
  }

  func findInMap(_ parts: [Item], at argument: Item, _ depth: Int) -> Item? {
    func lookUp(by evaluator: Intrinsics) -> Item?? {
      let keys = parts.prefix(3).compactMap { evaluator.value($0, depth).text }.filter { !$0.contains("${") }
      guard keys.count == 3 else { return nil }
      let found = template.at("Mappings", keys[0], keys[1], keys[2]).map { value($0.placed(at: argument), depth) }
      return .some(found ?? parts.dropFirst(3).first.flatMap { value($0, depth)["DefaultValue"] })
    }
    if let found = lookUp(by: self) { return found }
    // Take only settings from an assumed key: the name of a queue in another stack must not depend on the assumption.
    guard !isDeciding, let found = lookUp(by: deciding) ?? nil else { return nil }
    return found.wholeNumber != nil || found.isOn || Self.isSwitchedOff(found) || found.text == "ENABLED" ? found : nil
  }

  static func isSwitchedOff(_ setting: Item) -> Bool {
    setting.isOff || ["DISABLED", "STOPPED"].contains(setting.text)
  }

  /// Tells the deployment which values the template's conditions and mappings distinguish.
  func offerCandidates() {
    var seen: Set<String> = []
    for (pair, inner) in expanded(template.entries("Conditions")) {
      for sides in pair.value.everything(named: "Fn::Equals").map(\.children) where sides.count == 2 {
        let operands = sides.map { side in deployment.recording { inner.operand(side, 0) } }
        for (own, other) in [(operands[0], operands[1]), (operands[1], operands[0])] where other.reads.isEmpty {
          if let name = input(of: own) { deployment.offer([other.value], for: name) }
        }
      }
    }
    for parts in template.everything(named: "Fn::FindInMap").map(\.children) where parts.count >= 3 {
      guard let mapping = parts[0].text.flatMap({ template.at("Mappings", $0) }) else { continue }
      for level in [1, 2] where parts[level].text == nil {
        guard seen.insert("\(level) \(parts[0].texts) \(parts[level].texts)").inserted,
          let name = input(of: deployment.recording { deciding.value(parts[level]).text ?? "" })
        else { continue }
        let entries = (level == 1 ? [mapping] : mapping.children).flatMap { $0.entries() }
        // Where the keys are account ids, an entry such as `environment: production` tells which one to prefer.
        let preferred = entries.filter { $0.value.texts.contains(where: Deployment.productionWords.contains) }
        let keys = (preferred + entries).map(\.name)
        deployment.offer(keys, for: name, asMappingKeys: parts.count == 3)
      }
    }
  }

  /// The input whose plain value an expression is.
  private func input(of result: (value: String, reads: [String])) -> String? {
    result.reads.count == 1 ? result.reads.first { deployment.value(of: $0) == result.value } : nil
  }

  private func holds(named name: String, _ depth: Int) -> Bool? {
    deployment.verdict(on: stack.scope + name) {
      if let condition = template.at("Conditions", name) { return holds(condition, depth) }
      let looped = expanded(template.entries("Conditions").filter(isLoop), depth).first { $0.0.name == name }
      return looped.flatMap { $1.holds($0.value, depth) }
    }
  }

  /// One side of `Fn::Equals`. A side that stays unknown is an input of its own, so that it has one value everywhere.
  private func operand(_ side: Item, _ depth: Int) -> String {
    let result = deciding.value(side, depth)
    if result.isTrueOrFalse, let plain = side.plainText { return plain.lowercased() }
    if let text = result.text, !text.contains("${") { return text }
    if result.isEmpty || result.elements != nil { return result.texts.joined(separator: ",") }
    let name = result.typed ?? result.text ?? side.texts.joined(separator: ".")
    return deployment.read(name.isEmpty ? "line \(stack.files.line(of: side))" : name, at: side)
  }
}
