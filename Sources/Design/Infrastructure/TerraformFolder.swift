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
        for block in try parser.file().blocks { add(block, overrides: isOverride(name)) }
      } catch {
        files.error(error.code, at: Item(content: .faulty, place: error.place), error.message)
      }
    }
    for name in names where name.hasSuffix(".tf.json") {
      guard let (source, offset) = FileBundle.path(name, from: path + "/.").flatMap(files.text),
        ["\"resource\"", "\"module\""].contains(where: { source.text.contains($0) })
      else { continue }
      files.unread(
        "`\(source.file)` is not read: it has Terraform's JSON syntax",
        at: Item(content: .faulty, place: Place(line: UInt32(offset + 1), column: 1)), hint: TerraformNotes.planAdvice)
    }
  }

  subscript(address: String) -> HCLBlock? { positions[address].map { blocks[$0] } }

  private mutating func add(_ block: HCLBlock, overrides: Bool) {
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
        return
      }
      positions[block.address] = blocks.count
      blocks.append(block)
      if block.type == "module" { callCounts[block.source, default: 0] += 1 }
    default: break
    }
  }
}

extension HCLBlock {
  /// The Terraform address within its module, without an instance key.
  var address: String { ((type == "resource" ? [] : [type]) + labels).joined(separator: ".") }

  /// The attribute of the enclosing block that this block adds to.
  var nestedName: String { type == "dynamic" ? labels.first ?? type : type }

  var source: String { self["source"]?.literalText ?? "" }
}
