import Documents
import GraphFile

/// Replaces each `AWS::Include` of a template by the file that it names, and reports the macros that cannot be run.
struct Includes {
  /// The transforms of AWS that are read, or that add nothing to a design.
  private static let known = """
    Serverless LanguageExtensions SecretsManager CodeDeployBlueGreen ServiceCatalog Include
    """.pieces(" ").map { "AWS::" + $0 }
  /// The keys below which no function, queue or trigger can be declared.
  private static let harmless = """
    Outputs Metadata Rules Tags Policies PolicyDocument Environment VpcConfig DashboardBody UserData
    """.pieces(" ")
  /// The keys below which the author chooses the names, so that `Rules` or `Outputs` can be a resource or a state.
  private static let naming = ["Resources", "Events", "States"]
  static let processedHint =
    "check the result instead: `aws cloudformation get-template --template-stage Processed --query TemplateBody`"

  let intrinsics: Intrinsics

  private var files: TemplateFiles { intrinsics.stack.files }

  var template: Item {
    var root = intrinsics.template
    for transform in root.all("Transform") {
      if transform["Name"]?.text == "AWS::Include" {
        root = root.merged(over: content(of: transform, under: "", matters: true, around: []))
      } else {
        noteMacro(transform["Name"] ?? transform)
      }
    }
    return expand(root)
  }

  func expand(_ item: Item) -> Item {
    item.everything(named: "Fn::Transform").isEmpty ? item : expand(item, under: "", matters: true, around: [])
  }

  /// - Parameters:
  ///   - key: the key whose value `item` is.
  ///   - around: the included files that contain `item`.
  private func expand(_ item: Item, under key: String, matters: Bool, around: [String]) -> Item {
    guard around.isEmpty || files.spend(depth: around.count * 10, at: item) else { return item.unknown }
    guard let pairs = item.pairs else {
      return item.mapChildren { expand($0, under: key, matters: matters, around: around) }
    }
    let type = item["Type"]?.text ?? ""
    let matters = matters && !["AWS::IAM::", "AWS::EC2::", "AWS::Route53::"].contains(where: type.hasPrefix)
    let own = pairs.filter { $0.name != "Fn::Transform" }.map { pair in
      let isHarmless = Self.harmless.contains(pair.name) && !Self.naming.contains(key)
      let value = expand(pair.value, under: pair.name, matters: matters && !isHarmless, around: around)
      return Pair(key: pair.key, value: value)
    }
    guard let calls = item["Fn::Transform"]?.all() else { return item.map(pairs: own) }
    let contents = calls.compactMap { content(of: $0, under: key, matters: matters, around: around) }
    if own.isEmpty, contents.count < 2 { return contents.first ?? item.unknown }
    if matters, let stray = contents.first(where: { $0.pairs == nil && !$0.isEmpty }) {
      files.unread(
        "this included file is not read: it is no map, so it cannot be merged with the keys beside `Fn::Transform`",
        at: stray, hint: "write its entries as `Name: value`")
    }
    return contents.reduce(item.map(pairs: own)) { $0.merged(over: $1) }
  }

  private func content(of call: Item, under key: String, matters: Bool, around: [String]) -> Item? {
    guard call["Name"]?.text == "AWS::Include" else {
      if matters { noteMacro(call["Name"] ?? call) }
      return nil
    }
    guard let location = call.at("Parameters", "Location") else {
      if matters {
        files.unread(
          "this `AWS::Include` is not read: it has no `Location`", at: call,
          hint: "give it `Parameters: {Location: PATH}`")
      }
      return nil
    }
    let path = intrinsics.value(location)
    let name = path.text?.pieces("/").last ?? path.typed ?? "Location"
    guard let document = intrinsics.stack.document(at: path, suppliedAs: name) else {
      if matters {
        files.unread(
          "the included \(path.text == nil ? "`\(name)`" : path.kindText) is not read: it is no file of the repository",
          at: location, hint: StackReading.hint(toSupply: name))
      }
      return nil
    }
    guard !around.contains(files.name(of: document)) else {
      files.error(.tooDeep, at: location, "\(path.kindText) includes itself")
      return nil
    }
    return expand(document, under: key, matters: matters, around: around + [files.name(of: document)])
  }

  private func noteMacro(_ name: Item) {
    guard !Self.known.contains(where: { name.text?.hasPrefix($0) == true }) else { return }
    files.unread("what the macro \(name.kindText) adds or changes is not read", at: name, hint: Self.processedHint)
  }
}
