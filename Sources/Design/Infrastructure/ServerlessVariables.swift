import Documents
import GraphFile

/// Resolves the `${…}` variables of a serverless.yml. It never reads the environment or runs JavaScript.
struct ServerlessVariables {
  let root: Item
  let parameters: Item?
  let files: TemplateFiles

  func value(_ item: Item, _ depth: Int = 0) -> Item {
    guard files.spend(depth: depth, at: item) else { return item.unknown }
    guard let text = item.text else { return item.mapChildren { value($0, depth + 1) } }
    guard text.utf8.contains(UInt8(ascii: "$")) else { return item }
    var (result, rest) = ("", text[...])
    while let open = rest.firstRange(of: "${"), let close = end(of: rest[open.upperBound...], at: "}") {
      let body = rest[open.upperBound..<close]
      // Resolve only Serverless variables. `${AWS::Region}` and `${Queue.Arn}` are left for CloudFormation's `Fn::Sub`.
      let isOurs = body.hasPrefix("file(") || body.contains(":") && !body.hasPrefix("AWS::")
      let found = isOurs ? firstKnown(of: body, at: item, depth + 2) : item.word("${\(body)}")
      if body.utf8.count + 3 == text.utf8.count {
        guard let found else { return Item(content: .faulty, place: item.place, typed: String(body).pieces(":.").last) }
        return found.text == nil ? found : found.placed(at: item)
      }
      result += rest[..<open.lowerBound] + (found?.text ?? "${\(Resource.validName(String(body)))}")
      rest = rest[close...].dropFirst()
      guard files.spend(1 + result.utf8.count / 32, at: item) else { return item.unknown }
    }
    return item.word(result + rest)
  }

  /// The index of the first `mark` character that is not inside a nested `${…}` variable.
  private func end(of text: Substring, at mark: Character) -> String.Index? {
    var level = 0
    return text.firstIndex { character in
      if level == 0, character == mark { return true }
      level += character == "{" ? 1 : character == "}" ? -1 : 0
      return false
    }
  }

  private func firstKnown(of choices: Substring, at item: Item, _ depth: Int) -> Item? {
    guard files.spend(1 + choices.utf8.count / 8, depth: depth, at: item) else { return nil }
    let comma = end(of: choices, at: ",")
    let first = String(choices[..<(comma ?? choices.endIndex)]).pieces(" ").joined(separator: " ")
    let resolved = value(item.word(first), depth)
    let found = first.hasPrefix("${") ? resolved : resolved.text.flatMap { variable($0, at: item, depth) }
    if let found, !found.isFaulty { return found }
    if let comma { return firstKnown(of: choices[comma...].dropFirst(), at: item, depth + 1) }
    return ["sls:stage", "opt:stage", "self:provider.stage"].contains(first) ? stage(at: item, depth) : nil
  }

  private func stage(at item: Item, _ depth: Int) -> Item {
    if let given = parameters?["stage"] { return given }
    guard let own = root.at("provider", "stage"), own.place != item.place else { return item.word("dev") }
    return value(own, depth)
  }

  private func variable(_ text: String, at item: Item, _ depth: Int) -> Item? {
    if text.first == "'" || text.first == "\"" { return item.word(String(text.dropFirst().dropLast())) }
    if text.hasPrefix("file(") {
      let path = String(text.dropFirst(5).prefix { $0 != ")" })
      let isData = [".yml", ".yaml", ".json"].contains(where: path.hasSuffix)
      guard isData, let document = files.document(at: root.word(path)) else {
        files.note("`\(shortened(path))` is not read: it is not a YAML or JSON file below this folder", at: item)
        return nil
      }
      return follow(text.after("):") ?? "", from: document, depth)
    }
    guard let name = text.after(":") else { return item.word(text) }
    switch text.prefix(while: { $0 != ":" }) {
    case "self": return follow(name, from: root, depth)
    case "opt", "sls": return parameters?[name]
    case "param":
      let paths = [stage(at: item, depth).text ?? "dev", "default"].flatMap { ["params.\($0)", "stages.\($0).params"] }
      return paths.reduce(parameters?[name]) { $0 ?? follow("\($1).\(name)", from: root, depth) }
    default: return nil
    }
  }

  private func follow(_ path: String, from start: Item, _ depth: Int) -> Item? {
    path.pieces(".").reduce(Optional(start)) { item, key in
      item.flatMap { ($0.text == nil ? $0 : value($0, depth)).at(key) }
    }.map { value($0, depth) }
  }
}
