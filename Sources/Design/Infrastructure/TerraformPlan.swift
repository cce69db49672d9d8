import Documents
import GraphFile
import Primitives

/// Converts the output of `terraform show -json` to resources.
///
/// Values that are known only after apply are absent from the plan, so their references come from the configuration.
struct TerraformPlan {
  /// One instance of a Terraform module in the plan.
  private struct Module {
    /// The prefix of the Terraform addresses of the module's resources: empty, or ending in a dot.
    var address = ""
    var name = ""
    var index: String?
    var parent: Int?
    var call = Item.nothing
    var configuration: Item
    /// The folder with the module's source; nil for a module outside the design's folder.
    var folder: String?
  }

  private let files: TemplateFiles
  private let scope: String
  private var modules: [Module] = []
  private var entries: [(item: Item, module: Int)] = []
  /// The indices in `entries` of each resource's instances, by Terraform address without the `[…]` instance key.
  private var instances: [String: [Int]] = [:]

  init(_ root: Item, scope: String, _ files: TemplateFiles) {
    (self.files, self.scope) = (files, scope)
    let folder = FileBundle.path(".", from: files.name(of: root))
    let module = Module(configuration: root.at("configuration", "root_module") ?? .nothing, folder: folder)
    collect((root["planned_values"] ?? root["values"])?["root_module"] ?? .nothing, module)
  }

  private mutating func collect(_ values: Item, _ module: Module) {
    let position = modules.count
    modules.append(module)
    for item in values.all("resources") {
      instances[module.address + address(of: item), default: []].append(entries.count)
      entries.append((item, position))
    }
    let children = values.all("child_modules")
    let addresses = children.map { $0["address"]?.text ?? "" }
    let calls = addresses.map { String($0.dropFirst(module.address.count + "module.".count)).pieces("[\"]") }
    for (number, child) in children.enumerated() where files.spend(calls.count / 16, at: child) {
      guard let name = calls[number].first else { continue }
      let call = module.configuration.at("module_calls", name) ?? .nothing
      let own = calls.count { $0.first == name } > 1 ? calls[number].joined(separator: "-") : name
      let folder = module.folder.flatMap { base in
        call["source"]?.text.flatMap { FileBundle.path($0, from: base + "/.") }
      }
      collect(
        child,
        Module(
          address: addresses[number] + ".", name: module.name.isEmpty ? own : "\(module.name)-\(own)",
          index: calls[number].dropFirst().first, parent: position, call: call,
          configuration: call["module"] ?? .nothing, folder: folder))
    }
  }

  private func address(of item: Item) -> String {
    (item["mode"]?.text == "data" ? "data." : "") + "\(item["type"]?.text ?? "").\(item["name"]?.text ?? "")"
  }

  private func id(of item: Item) -> String { scope + (item["address"]?.text ?? "") }

  func read(into catalog: inout Catalog) {
    var declarations: [String: [String: Item]] = [:]
    for folder in modules.compactMap(\.folder) where declarations[folder] == nil {
      declarations[folder] = self.declarations(in: folder)
    }
    for (item, position) in entries where files.spend(20, at: item) {
      let (module, address) = (modules[position], address(of: item))
      guard let type = item["type"]?.text, let name = item["name"]?.text,
        !address.hasPrefix("data.") || type == "aws_iam_policy_document"
      else { continue }
      let key = module.folder.flatMap { declarations[$0]?[address] } ?? item["address"] ?? item
      let written = module.configuration.all("resources").first { $0["address"]?.text == address }
      let index = item["index"]?.text
      let expressions = looped(written?["expressions"] ?? .nothing, over: written?["for_each_expression"])
      let values = completed(item["values"], by: expressions, position, index) ?? .nothing
      let parts = [
        module.name, name == "this" && !module.name.isEmpty ? "" : name,
        instances[module.address + address]?.count == 1 ? "" : index ?? "",
      ]
      catalog.add(
        Resource(
          id: id(of: item), name: parts.filter { !$0.isEmpty }.joined(separator: "-"),
          type: TerraformWords.types[type] ?? type, key: key, values: TerraformWords.translated(values).placed(at: key))
      )
    }
  }

  /// The locations of the `resource "TYPE" "NAME"` lines in a folder, by address.
  private func declarations(in folder: String) -> [String: Item] {
    var found: [String: Item] = [:]
    for name in files.list(folder) where name.hasSuffix(".tf") {
      guard let (source, offset) = FileBundle.path(name, from: folder + "/.").flatMap(files.text) else { continue }
      for line in 1...source.lineCount {
        let words = source.line(line).pieces(" \t\"{")
        guard words.count >= 3, words[0] == "resource" else { continue }
        found["\(words[1]).\(words[2])"] = Item(content: .faulty, place: Place(line: UInt32(offset + line), column: 1))
      }
    }
    return found
  }

  /// Adds the references of `for_each` to each expression that uses `each.value`.
  private func looped(_ expression: Item, over collection: Item?) -> Item {
    guard let collection else { return expression }
    guard let own = expression["references"] else { return expression.mapChildren { looped($0, over: collection) } }
    return own.texts.contains { $0.hasPrefix("each.value") } ? collection.merged(over: expression) : expression
  }

  private func completed(_ known: Item?, by expression: Item, _ module: Int, _ index: String?) -> Item? {
    if expression["references"] != nil {
      guard known?.text == nil, known?.isEmpty != true else { return known }
      let targets = referred(by: expression, module, index, depth: 0)
      guard !targets.isEmpty else { return known ?? expression.unknown }
      let text = expression.word(targets.map(Resource.reference).joined())
      // A Terraform plan omits the unknown entries of a partly known map or list, so add their references to it.
      if let elements = known?.elements { return text.list(elements + [text]) }
      return known.map { $0.merged(over: text.map(["unknown": text])) } ?? text
    }
    if let constant = expression["constant_value"] { return known ?? constant }
    if let blocks = expression.elements {
      let values = known?.elements ?? []
      let own = blocks.enumerated().compactMap { completed(values.dropFirst($0).first, by: $1, module, index) }
      return expression.list(own + values.dropFirst(blocks.count))
    }
    guard !expression.children.isEmpty else { return known }
    var result = known ?? expression.map([:])
    for pair in expression.entries() {
      result.set(pair.name, completed(known?[pair.name], by: pair.value, module, index))
    }
    return result
  }

  /// The ids of the resources that a Terraform expression refers to, following variables and outputs.
  private func referred(by expression: Item?, _ position: Int, _ index: String?, depth: Int) -> [String] {
    guard let expression, files.spend(4, depth: depth, at: expression) else { return [] }
    let (module, references) = (modules[position], expression.all("references").compactMap(\.text))
    var found: [String] = []
    // A Terraform plan lists the prefixes of a reference after it (`a.b.arn`, then `a.b`); skip the prefixes.
    for (before, reference) in zip([""] + references, references)
    where !before.hasPrefix(reference + ".") && !before.hasPrefix(reference + "[") {
      let path = reference.pieces(".")
      let length = path.first == "data" ? 3 : 2
      guard path.count >= length, let name = path[length - 1].pieces("[").first else { continue }
      let key = path[length - 1].pieces("[\"]").dropFirst().first ?? index ?? module.index
      if path[0] == "var", let parent = module.parent {
        let given = module.call.at("expressions", name).map { looped($0, over: module.call["for_each_expression"]) }
        found += referred(by: given, parent, module.index ?? index, depth: depth + 1)
      } else if path[0] == "module" {
        let start = module.address + "module." + name
        let called = modules.indices.filter {
          modules[$0].parent == position
            && [".", "["].map { start + $0 }.contains(where: modules[$0].address.hasPrefix)
        }
        for child in called.first(where: { modules[$0].index == key }).map({ [$0] }) ?? called {
          for output in modules[child].configuration.entries("outputs") where path.count < 3 || output.name == path[2] {
            found += referred(by: output.value["expression"], child, nil, depth: depth + 1)
          }
        }
      } else {
        let address = module.address + (path.prefix(length - 1) + [name]).joined(separator: ".")
        let all = (instances[address] ?? []).map { entries[$0].item }
        found += (all.first { $0["index"]?.text == key }.map { [$0] } ?? all).map(id)
      }
    }
    return found.withoutRepeats
  }
}
