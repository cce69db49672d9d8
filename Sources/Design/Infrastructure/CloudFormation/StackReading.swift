import Documents
import GraphFile
import Primitives

/// Reads the resources of a CloudFormation or SAM template and of its nested stacks.
struct StackReading {
  /// The properties that an error can rest on.
  private static let deciding = """
    Timeout VisibilityTimeout Events EventSourceArn Enabled DeploymentMode Definition DefinitionString FilterCriteria \
    RawMessageDelivery Subscription
    """.pieces(" ")

  let files: TemplateFiles
  /// The prefix that makes the ids of this stack's resources unique among all stacks.
  let scope: String
  let parameters: Item?
  let deployment: Deployment
  /// The prefix of the node and channel names made from this stack's resources.
  private(set) var prefix = ""
  /// The files of the enclosing stacks.
  private var ancestors: [String] = []
  /// Evaluates a parameter in the enclosing stack, for a condition of this one; nil for a root stack.
  private(set) var passed: ((String) -> Item?)?
  /// The inputs on which the existence of this stack depends.
  private var premises: [String] = []

  init(files: TemplateFiles, scope: String, parameters: Item?, deployment: Deployment? = nil) {
    (self.files, self.scope, self.parameters) = (files, scope, parameters)
    self.deployment = deployment ?? Deployment(given: parameters)
  }

  func read(_ written: Item, into catalog: inout Catalog) {
    let template = Includes(intrinsics: Intrinsics(template: written, stack: self)).template
    let intrinsics = Intrinsics(template: template, stack: self)
    let entries = intrinsics.expanded(template.entries("Resources"))
    var choice = StageChoice(entries, intrinsics)
    choice.choose()
    choice.findLeftOut()
    let globals = intrinsics.value(template["Globals"] ?? .nothing)
    let isCDK = template.isFromCDK
    var uses: [String: Int] = [:]
    for (pair, _) in entries where isCDK { uses[withoutHash(pair.name), default: 0] += 1 }
    for (pair, intrinsics) in entries where files.spend(20, at: pair.key) {
      guard let type = pair.value["Type"]?.text else {
        // The reader of serverless.yml has reported this include.
        if pair.name == "$ref", files.formats.last?.format == .serverless { continue }
        files.unread(
          "\(pair.key.kindText) is not read: it has no `Type`", at: pair.key,
          hint: "each entry of `Resources` needs a `Type`, such as `AWS::SQS::Queue`")
        continue
      }
      let short = uses[withoutHash(pair.name)] == 1 ? withoutHash(pair.name) : pair.name
      let name = pair.value.at("Metadata", ServerlessFile.nameKey)?.text ?? short
      guard intrinsics.holds(pair.value["Condition"]) != false else {
        files.switchedOff.formUnion([prefix + name, prefix + name.asyncQueue])
        if Alarms.isAlarm(type), !premises(of: pair.value, intrinsics).isEmpty {
          let values = intrinsics.value(pair.value.at("Properties") ?? .nothing)
          catalog.optionalAlarms.append(
            Resource(id: scope + pair.name, name: prefix + name, type: type, key: pair.key.guessed, values: values))
        }
        continue
      }
      var values = intrinsics.value(pair.value.at("Properties") ?? pair.key.map([:]))
      values = values.merged(over: type.after("AWS::Serverless::").flatMap { globals[$0] })
      values.set("Connectors", pair.value["Connectors"].map { intrinsics.value($0) })
      var resource = Resource(id: scope + pair.name, name: prefix + name, type: type, key: pair.key, values: values)
      if ["AWS::CloudFormation::Stack", "AWS::Serverless::Application"].contains(type) {
        read(nested: resource, written: pair.value, intrinsics, into: &catalog)
      } else if type.hasSuffix("::MODULE") {
        files.unread("the module `\(resource.name)` (\(type)) is not read", at: pair.key, hint: Includes.processedHint)
      } else {
        resource.values.set("Definition", definition(of: resource, intrinsics))
        resource.premises = premises(of: pair.value, intrinsics).compactMap(deployment.premise)
        if resource.premises.contains(where: { $0.input.usual == nil }) {
          // A broker is no node or channel, so its one setting that can cause an error carries the mark itself.
          resource.values.set("DeploymentMode", values["DeploymentMode"]?.guessed)
        }
        catalog.add(resource)
      }
    }
    for (output, intrinsics) in intrinsics.expanded(template.entries("Outputs")) {
      guard intrinsics.holds(output.value["Condition"]) != false else { continue }
      let resolved = intrinsics.value(output.value)
      catalog.outputs[scope + "Outputs/" + output.name] = resolved["Value"]
      if let name = resolved.at("Export", "Name")?.text { catalog.outputs["export/" + name] = resolved["Value"] }
    }
    if passed == nil { deployment.noteLeftOut(in: files) }
  }

  // MARK: Other files

  /// The document that the overlay supplies under `name`, or else the one at `path`.
  func document(at path: Item?, suppliedAs name: String) -> Item? {
    (deployment.given?.at(name).flatMap(files.document(at:))) ?? path.flatMap(files.document(at:))
  }

  static func hint(toSupply name: String) -> String {
    "put the file in the repository, and add to headway.yaml \(Deployment.line(for: [(name, "PATH")]))"
  }

  /// The definition of a state machine or an API that stands in a file of its own.
  private func definition(of resource: Resource, _ intrinsics: Intrinsics) -> Item? {
    let locations = ["DefinitionUri", "DefinitionS3Location", "BodyS3Location"].compactMap { resource.values[$0] }
    guard resource.kind == .machine || resource.type.hasSuffix("Api") && !resource.type.contains("GraphQL") else {
      return nil
    }
    // The CDK copies a file to `asset.HASH.json` beside the template, and uploads it as `HASH.json`.
    let path = locations.first.map { place in place["Key"]?.text.map { place.word("asset." + $0) } ?? place }
    if resource.kind == .machine { return path.flatMap(files.document(at:)) }
    let found = document(at: path, suppliedAs: resource.name)
    if found == nil, let location = locations.first {
      files.unread(
        "the routes of `\(resource.name)` are not read: its OpenAPI definition is no file of the repository",
        at: location, hint: Self.hint(toSupply: resource.name))
    }
    return found.map { intrinsics.value(Includes(intrinsics: intrinsics).expand($0)) }
  }

  private func read(nested stack: Resource, written: Item, _ intrinsics: Intrinsics, into catalog: inout Catalog) {
    let asset = written.at("Metadata", "aws:asset:path")
    let path = asset ?? stack.values["TemplateURL"] ?? stack.values["Location"] ?? stack.key.unknown
    guard let template = document(at: path, suppliedAs: stack.name) else {
      return files.unread(
        "`\(stack.name)` (\(stack.type)) is not read: its template is no file of the repository", at: stack.key,
        hint: Self.hint(toSupply: stack.name))
    }
    let around = ancestors + [files.name(of: stack.key)]
    guard !around.contains(files.name(of: template)) else {
      return files.error(.tooDeep, at: path, "the stack \(path.kindText) contains itself")
    }
    let end = asset == nil ? nil : stack.name.firstRange(of: "NestedStack")?.lowerBound
    var inner = StackReading(
      files: files, scope: stack.id + "/", parameters: stack.values["Parameters"], deployment: deployment)
    (inner.prefix, inner.ancestors) = (stack.name[..<(end ?? stack.name.endIndex)] + "-", around)
    inner.premises = premises(of: written, intrinsics)
    inner.passed = { name in
      let passed = intrinsics.branch(written.at("Properties", "Parameters"))?.at(name)
      return passed.map { intrinsics.deciding.value($0) }.flatMap { $0.isEmpty ? nil : $0 }
    }
    inner.read(template, into: &catalog)
  }

  // MARK: Assumptions

  /// The inputs that decide whether a resource exists, and the settings of it that an error can rest on.
  private func premises(of resource: Item, _ intrinsics: Intrinsics) -> [String] {
    let isFunction = resource["Type"]?.text == "AWS::Serverless::Function"
    let own = deployment.recording {
      _ = intrinsics.holds(resource["Condition"])
      let properties = intrinsics.branch(resource["Properties"])
      for name in Self.deciding {
        let global = isFunction ? intrinsics.template.at("Globals", "Function", name) : nil
        guard let value = properties?[name] ?? global, value.text == nil else { continue }
        for parts in value.everything(named: "Fn::If") { _ = intrinsics.holds(parts.children.first) }
        for key in value.everything(named: "Fn::FindInMap").flatMap({ $0.children.prefix(3) }) {
          _ = intrinsics.deciding.value(key)
        }
      }
    }
    return (premises + own.reads).withoutRepeats
  }

  private func withoutHash(_ id: String) -> String {
    id.count > 8 && id.suffix(8).allSatisfy { $0.isHexDigit && !$0.isLowercase } ? String(id.dropLast(8)) : id
  }
}
