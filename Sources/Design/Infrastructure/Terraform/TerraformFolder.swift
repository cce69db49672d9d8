import Documents
import GraphFile

/// The declarations in the `*.tf` files of one folder, which make one Terraform module.
struct TerraformFolder {
  /// The `resource`, `data` and `module` blocks, in the order of the files.
  private(set) var blocks: [HCLBlock] = []
  private(set) var variables: [String: HCLBlock] = [:]
  private(set) var locals: [String: HCLExpression] = [:]
  private(set) var outputs: [String: HCLBlock] = [:]
  /// The number of `module` blocks for each `source`.
  private(set) var callCounts: [String: Int] = [:]
  private(set) var isEmpty = true
  /// The index in `blocks` of each address.
  private var positions: [String: Int] = [:]

  init(_ path: String, _ files: TemplateFiles) {
    func isOverride(_ name: String) -> Bool { name == "override.tf" || name.hasSuffix("_override.tf") }
    // Terraform skips hidden files, such as the locks of editors.
    let names = files.list(path).filter { !$0.contains("/") && !$0.hasPrefix(".") }.sorted()
    let sources = names.filter { $0.hasSuffix(".tf") }
    for name in sources.filter({ !isOverride($0) }) + sources.filter(isOverride) where !files.hasError {
      guard let (source, offset) = FileBundle.path(name, from: path + "/.").flatMap(files.text) else { continue }
      isEmpty = false
      var parser = HCLParser(source, lineOffset: offset)
      do {
        for block in try parser.file().blocks {
          guard let reason = add(block, overrides: isOverride(name)) else { continue }
          files.unread(
            "\(block.key.kindText) is not read: \(reason)", at: block.key, hint: "run `terraform validate`")
        }
      } catch {
        files.error(error.code, at: Item(content: .faulty, place: error.place), error.message)
      }
    }
    for name in names where name.hasSuffix(".tf.json") || name.hasSuffix(".tofu") {
      let isJSON = name.hasSuffix(".json")
      let keywords = isJSON ? ["\"resource\"", "\"module\""] : ["resource", "module"]
      // One with only variables or providers stays out of the bundle, since it may hold credentials.
      guard let file = FileBundle.path(name, from: path + "/."),
        let text = files.read(file).map({ TextGuard.clean($0, file: file, isForeign: true).0.text }),
        keywords.contains(where: { text.contains($0) }), let (source, offset) = files.text(file)
      else { continue }
      files.unread(
        "`\(source.file)` is not read: " + (isJSON ? "it has Terraform's JSON syntax" : "it is a file of OpenTofu"),
        at: Item(content: .faulty, place: Place(line: UInt32(offset + 1), column: 1)), hint: TerraformNotes.planAdvice)
    }
  }

  subscript(address: String) -> HCLBlock? { positions[address].map { blocks[$0] } }

  /// Returns the reason if it leaves out a block that may be a part of the system.
  private mutating func add(_ block: HCLBlock, overrides: Bool) -> String? {
    func merged(over base: HCLBlock?) -> HCLBlock {
      guard var base else { return block }
      guard overrides else { return base }
      let replaced = Set(block.blocks.map(\.nestedName))
      base.attributes = base.attributes.filter { block[$0.name] == nil } + block.attributes
      base.blocks = base.blocks.filter { !replaced.contains($0.nestedName) } + block.blocks
      return base
    }
    switch (block.type, block.labels.count) {
    case ("locals", _): for attribute in block.attributes { locals[attribute.name] = attribute.value }
    case ("variable", 1): variables[block.labels[0]] = merged(over: variables[block.labels[0]])
    case ("output", 1): outputs[block.labels[0]] = merged(over: outputs[block.labels[0]])
    case ("resource", 2), ("data", 2), ("module", 1):
      if let position = positions[block.address] {
        blocks[position] = merged(over: blocks[position])
        let matters = block.type == "module" || block.type == "resource" && TerraformRoles.matters(block.labels[0])
        return matters && !overrides ? "it is declared twice" : nil
      }
      positions[block.address] = blocks.count
      blocks.append(block)
      if block.type == "module" { callCounts[block.source, default: 0] += 1 }
    case ("resource", _): return "it needs a type and a name"
    case ("module", _): return "it needs one name"
    case ("data", _), ("list", _), ("action", _), ("ephemeral", _): break
    default: if block.labels.first.map(TerraformRoles.matters) == true { return "it does not start with `resource`" }
    }
    return nil
  }
}

extension HCLBlock {
  /// The Terraform address within its module, without an instance key.
  var address: String { ((type == "resource" ? [] : [type]) + labels).joined(separator: ".") }

  /// The attribute of the enclosing block that this block adds to.
  var nestedName: String { type == "dynamic" ? labels.first ?? type : type }

  var source: String { self["source"]?.literalText ?? "" }
}
