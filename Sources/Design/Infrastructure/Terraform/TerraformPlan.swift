import Documents
import GraphFile

/// Converts the output of `terraform show -json` to resources.
///
/// Values that are known only after apply are absent from the plan, so their references come from the configuration.
struct TerraformPlan {
  /// One instance of a Terraform module in the plan.
  struct Module {
    /// The prefix of the Terraform addresses of the module's resources: empty, or ending in a dot.
    var address = ""
    var name = ""
    /// The label of its `module` block.
    var label = ""
    var index: String?
    var parent: Int?
    var call = Item.nothing
    var configuration: Item
    /// The configuration of each resource, by its address in the module.
    var written: [String: Item] = [:]
    /// The instances of the modules that it calls, by label.
    var called: [String: [Int]] = [:]
    /// The folder with the module's source; nil for a module outside the design's folder.
    var folder: String?
  }

  let files: TemplateFiles
  private let root: Item
  private let scope: String
  private(set) var modules: [Module] = []
  private(set) var entries: [(item: Item, module: Int)] = []
  /// The indices in `entries` of each resource's instances, by Terraform address without the `[…]` instance key.
  private(set) var instances: [String: [Int]] = [:]
  /// Which attributes of each instance are known only after apply, by its Terraform address.
  private(set) var unknowns: [String: Item] = [:]

  init(_ root: Item, scope: String, _ files: TemplateFiles) {
    (self.files, self.root, self.scope) = (files, root, scope)
    for change in root.all("resource_changes") where change["deposed"] == nil {
      unknowns[change["address"]?.text ?? ""] = change.at("change", "after_unknown")
    }
    let folder = FileBundle.path(".", from: files.name(of: root))
    let module = Module(configuration: root.at("configuration", "root_module") ?? .nothing, folder: folder)
    collect((root["planned_values"] ?? root["values"])?["root_module"] ?? .nothing, module)
  }

  private mutating func collect(_ values: Item, _ module: Module) {
    let position = modules.count
    modules.append(module)
    for block in module.configuration.all("resources") {
      modules[position].written[block["address"]?.text ?? ""] = block
    }
    if let parent = module.parent { modules[parent].called[module.label, default: []].append(position) }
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
          address: addresses[number] + ".", name: module.name.isEmpty ? own : "\(module.name)-\(own)", label: name,
          index: calls[number].dropFirst().first, parent: position, call: call,
          configuration: call["module"] ?? .nothing, folder: folder))
    }
  }

  func address(of item: Item) -> String {
    (item["mode"]?.text == "data" ? "data." : "") + "\(item["type"]?.text ?? "").\(item["name"]?.text ?? "")"
  }

  func id(of item: Item) -> String { scope + (item["address"]?.text ?? "") }

  func read(into catalog: inout Catalog) {
    var declarations: [String: [String: Item]] = [:]
    for folder in modules.compactMap(\.folder) where declarations[folder] == nil {
      declarations[folder] = self.declarations(in: folder)
    }
    func declaration(of address: String, in module: Module) -> Item? {
      if let own = module.folder.flatMap({ declarations[$0]?[address] }) { return own }
      // The source of a remote module is not at hand, so its resources stand at its call.
      return module.parent.flatMap { declaration(of: "module." + module.label, in: modules[$0]) }
    }
    var resources: [Resource] = []
    for (item, position) in entries where files.spend(20, at: item) {
      let (module, address) = (modules[position], address(of: item))
      guard let type = item["type"]?.text, let name = item["name"]?.text,
        !address.hasPrefix("data.") || type == "aws_iam_policy_document"
      else { continue }
      let key = declaration(of: address, in: module) ?? item["address"] ?? item
      let parts = [
        module.name, name == "this" && !module.name.isEmpty ? "" : name,
        instances[module.address + address]?.count == 1 ? "" : item["index"]?.text ?? "",
      ]
      resources.append(
        Resource(
          id: id(of: item), name: parts.filter { !$0.isEmpty }.joined(separator: "-"),
          type: TerraformWords.types[type] ?? type, key: key,
          values: TerraformWords.translated(values(of: item, in: position)).placed(at: key)))
    }
    let gaps = TerraformPlanGaps(plan: root, files)
    for resource in gaps.filled(resources) { catalog.add(resource) }
  }

  /// The locations of the `resource "TYPE" "NAME"` and `module "NAME"` lines in a folder, by address.
  private func declarations(in folder: String) -> [String: Item] {
    var found: [String: Item] = [:]
    for name in files.list(folder) where name.hasSuffix(".tf") {
      guard let (source, offset) = FileBundle.path(name, from: folder + "/.").flatMap(files.text) else { continue }
      for line in 1...source.lineCount {
        let words = source.line(line).pieces(" \t\"{")
        let labels = words.first == "resource" ? words.dropFirst().prefix(2) : words.prefix(2)
        guard labels.count == 2, words[0] == "resource" || words[0] == "module" && labels.last != "=" else { continue }
        found[labels.joined(separator: ".")] = Item(
          content: .faulty, place: Place(line: UInt32(offset + line), column: 1))
      }
    }
    return found
  }
}
