import Documents
import GraphFile

/// Converts a folder's `*.tf` files to resources. Unlike a Terraform plan it needs no credentials, but is less precise.
struct TerraformSource {
  private static let advice = "check the plan instead: `terraform show -json plan.bin >plan.json`"

  private let files: TemplateFiles
  private let folder: String
  private let scope: String
  private let variables: Item?
  private let blocks: Item
  private let locals: Item

  init(folder: String, scope: String, variables: Item?, _ files: TemplateFiles) {
    (self.files, self.folder, self.scope, self.variables) = (files, folder, scope, variables)
    let pairs = files.list(folder).filter { $0.hasSuffix(".tf") }.sorted()
      .compactMap { FileBundle.path($0, from: folder + "/.") }.flatMap { HCLParser.body(of: $0, files) }
    blocks = Item.nothing.map(pairs: pairs)
    locals = blocks.map(pairs: pairs.filter { $0.name == "locals" }.flatMap(\.value.children).flatMap { $0.entries() })
  }

  func read(into catalog: inout Catalog, module: [String] = []) {
    for block in blocks.entries() where files.spend(20, depth: 10 * module.count, at: block.key) {
      let labels = block.name.pieces(".")
      guard let body = block.value.children.first, labels.count > 1, let name = labels.last else { continue }
      if labels[0] == "output" { catalog.outputs[scope + name] = body["value"].map { value($0) } }
      guard ["resource", "module"].contains(labels[0]) || labels[1] == "aws_iam_policy_document" else { continue }
      let values = value(body)
      guard values["count"]?.wholeNumber != 0 else { continue }
      if let loop = body["for_each"] ?? body["count"], values["count"]?.wholeNumber != 1,
        labels[0] == "module" || TerraformWords.types[labels[1]] != nil
      {
        files.note("guess: there is one \(block.key.kindText)", at: loop.guessed, hint: Self.advice)
      }
      if labels[0] == "module" {
        let source = values["source"]?.text ?? ""
        if source.hasPrefix("."), let path = FileBundle.path(source, from: folder + "/."), !files.list(path).isEmpty {
          TerraformSource(folder: path, scope: "\(scope)module.\(name).", variables: values, files)
            .read(into: &catalog, module: module + [name])
        } else if let known = TerraformModule(
          id: scope + block.name, name: (module + [name]).joined(separator: "-"), key: block.key, inputs: values)
        {
          for resource in known.resources { catalog.add(resource) }
          files.note(
            "guess: the module `\(name)` creates only the resources that its inputs describe", at: block.key.guessed,
            hint: Self.advice)
        } else {
          files.note("the module `\(name)` is not read: it is not below this folder", at: block.key, hint: Self.advice)
        }
        continue
      }
      catalog.add(
        Resource(
          id: scope + labels.drop { $0 == "resource" }.joined(separator: "."),
          name: (name == "this" && !module.isEmpty ? module : module + [name]).joined(separator: "-"),
          type: TerraformWords.types[labels[1]] ?? labels[1], key: block.key,
          values: TerraformWords.translated(withDynamicBlocks(values))))
    }
  }

  /// Replaces each Terraform `dynamic` block by its content, on the assumption that the block exists once.
  private func withDynamicBlocks(_ values: Item) -> Item {
    values.map(
      pairs: values.entries().map { pair in
        pair.name.after("dynamic.").map { Pair(key: pair.key.word($0), value: pair.value.at("content") ?? .nothing) }
          ?? pair
      })
  }

  private func value(_ item: Item, _ depth: Int = 0) -> Item {
    guard files.spend(depth: depth, at: item) else { return item.unknown }
    if let text = item.text {
      if text.hasPrefix("${"), text.firstIndex(of: "}") == text.indices.last {
        return named(String(text.dropFirst(2).dropLast()), at: item, depth + 1)
      }
      let result = text.substituting { named($0, at: item, depth + 1).text }
      return files.spend(result.utf8.count / 32, at: item) ? item.word(result) : item.unknown
    }
    let result = item.mapChildren { value($0, depth + 1) }
    guard let call = result.pairs?.first, call.name.hasSuffix("()") else { return result }
    let arguments = call.value.children
    if ["jsonencode()", "toset()", "tostring()", "tonumber()"].contains(call.name) {
      return arguments.first ?? item.unknown
    }
    guard ["file()", "templatefile()"].contains(call.name), let path = arguments.first?.text,
      path.contains(".json") || path.contains(".asl"),
      let text = FileBundle.path(path, from: folder + "/.").flatMap(files.text)?.source.text,
      files.spend(text.utf8.count / 32, at: item)
    else { return item.unknown }
    return item.word(text.substituting { arguments.last?[$0]?.text })
  }

  private func named(_ reference: String, at item: Item, _ depth: Int) -> Item {
    // Drop `[…]` indexes from the reference, because every resource is assumed to have one instance.
    let path = reference.pieces("]").map { $0.prefix { $0 != "[" } }.joined().pieces(".")
    let unknown = Item(content: .faulty, place: item.place, typed: path.dropFirst(path.first == "data" ? 2 : 1).first)
    guard path.count > 1, !reference.contains("(") else { return unknown }
    switch path[0] {
    case "var", "local":
      let whole =
        path[0] == "var"
        ? variables?[path[1]] ?? blocks.at("variable." + path[1], "default") : locals[path[1]].map { value($0, depth) }
      guard let found = path.dropFirst(2).reduce(whole, { $0?[$1] }), !reference.contains("["),
        files.spend(found.texts.count, at: item)
      else { return unknown }
      return found.text == nil ? found : found.placed(at: item)
    case "path": return item.word(".")
    case "each", "count", "terraform": return unknown
    case "data" where path[1] == "template_file":
      guard let block = blocks[path.prefix(3).joined(separator: ".")].map({ value($0, depth) }),
        let text = block.at("template")?.text?.substituting({ block.at("vars", $0)?.text }),
        files.spend(text.utf8.count / 32, at: item)
      else { return unknown }
      return item.word(text)
    case "data" where path[1] != "aws_iam_policy_document": return unknown
    case "module":
      let (call, output) = ("module." + path[1], path.dropFirst(2).first ?? "")
      let part = blocks.all(call).first.flatMap { TerraformModule.part(behind: output, of: $0) }
      return item.word(Resource.reference(to: scope + call + (part ?? "." + output)))
    default:
      let length = path[0] == "data" ? 3 : 2
      return item.word(Resource.reference(to: scope + path.prefix(length).joined(separator: ".")))
    }
  }
}
