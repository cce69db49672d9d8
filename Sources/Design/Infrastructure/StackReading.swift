import Documents
import GraphFile

/// Reads the resources of a CloudFormation or SAM template and of its nested stacks.
struct StackReading {
  let files: TemplateFiles
  /// The prefix that makes the ids of this stack's resources unique among all stacks.
  let scope: String
  let parameters: Item?
  /// The prefix of the node and channel names made from this stack's resources.
  var prefix = ""
  /// The files of the enclosing stacks.
  var ancestors: [String] = []

  func read(_ template: Item, into catalog: inout Catalog) {
    let intrinsics = Intrinsics(template: template, stack: self)
    let entries = intrinsics.expanded(template.entries("Resources"))
    let globals = intrinsics.value(template["Globals"] ?? .nothing)
    let isCDK = template.isFromCDK
    var uses: [String: Int] = [:]
    for (pair, _) in entries where isCDK { uses[withoutHash(pair.name), default: 0] += 1 }
    for (pair, intrinsics) in entries where files.spend(20, at: pair.key) {
      guard let type = pair.value["Type"]?.text else {
        files.note("\(pair.key.kindText) is not read: it has no `Type`", at: pair.key)
        continue
      }
      guard intrinsics.holds(pair.value["Condition"]) != false else { continue }
      var values = intrinsics.value(pair.value.at("Properties") ?? pair.key.map([:]))
      values = values.merged(over: type.after("AWS::Serverless::").flatMap { globals[$0] })
      values.set("Connectors", pair.value["Connectors"].map { intrinsics.value($0) })
      if let path = values["DefinitionUri"] ?? values["DefinitionS3Location"] {
        let document = files.document(at: path)
        values.set("Definition", type.hasSuffix("StateMachine") ? document : document.map { intrinsics.value($0) })
      }
      let short = uses[withoutHash(pair.name)] == 1 ? withoutHash(pair.name) : pair.name
      let name = pair.value.at("Metadata", ServerlessFile.nameKey)?.text ?? short
      let resource = Resource(id: scope + pair.name, name: prefix + name, type: type, key: pair.key, values: values)
      if ["AWS::CloudFormation::Stack", "AWS::Serverless::Application"].contains(type) {
        read(nested: resource, asset: pair.value.at("Metadata", "aws:asset:path"), into: &catalog)
      } else {
        catalog.add(resource)
      }
    }
    for (output, intrinsics) in intrinsics.expanded(template.entries("Outputs")) {
      let resolved = intrinsics.value(output.value)
      catalog.outputs[scope + "Outputs/" + output.name] = resolved["Value"]
      if let name = resolved.at("Export", "Name")?.text { catalog.outputs["export/" + name] = resolved["Value"] }
    }
  }

  private func read(nested stack: Resource, asset: Item?, into catalog: inout Catalog) {
    guard let path = asset ?? stack.values["TemplateURL"] ?? stack.values["Location"],
      let template = files.document(at: path)
    else {
      return files.note(
        "`\(stack.name)` (\(stack.type)) is not read: its template is not a file below this folder", at: stack.key)
    }
    let around = ancestors + [files.name(of: stack.key)]
    guard !around.contains(files.name(of: template)) else {
      return files.error(.tooDeep, at: path, "the stack \(path.kindText) contains itself")
    }
    let end = asset == nil ? nil : stack.name.firstRange(of: "NestedStack")?.lowerBound
    StackReading(
      files: files, scope: stack.id + "/", parameters: stack.values["Parameters"],
      prefix: stack.name[..<(end ?? stack.name.endIndex)] + "-", ancestors: around
    ).read(template, into: &catalog)
  }

  private func withoutHash(_ id: String) -> String {
    id.count > 8 && id.suffix(8).allSatisfy { $0.isHexDigit && !$0.isLowercase } ? String(id.dropLast(8)) : id
  }
}
