import Documents
import GraphFile

/// Turns the evaluated instances of a Terraform root module into resources.
struct TerraformReading {
  private static let policyType = "aws_iam_policy_document"
  /// The arguments of wiring that name its two ends.
  private static let ends = ["function_name", "event_source_arn", "endpoint", "topic_arn", "arn", "source", "target"]
  /// The same within nested blocks.
  private static let nestedEnds = ["lambda_function_arn", "queue_arn", "topic_arn"]

  private let files: TemplateFiles
  private let prefix: String
  private(set) var items: TerraformItems
  private var resources: [Resource] = []

  init(files: TemplateFiles, prefix: String, items: TerraformItems) {
    (self.files, self.prefix, self.items) = (files, prefix, items)
  }

  static func isWellKnown(_ call: HCLBlock) -> Bool {
    TerraformModule.part(behind: "", of: call.key.words(["source": call.source])) != nil
  }

  /// True for a module call, without a source at hand, that is not known by its inputs either.
  static func isUnread(_ block: HCLBlock) -> Bool { block.type == "module" && !isWellKnown(block) }

  /// `download` is the call that downloaded the instance.
  mutating func add(_ instance: TerraformInstance, _ arguments: HCLValue, downloadedBy download: HCLBlock?) {
    let isModule = instance.block.type == "module"
    var unused = items
    let matters = isModule || TerraformRoles.matters(instance.type) || instance.type == "aws_cloudwatch_event_rule"
    var values = matters ? items.item(of: arguments) : unused.item(of: arguments)
    var key = instance.block.key
    if let download {
      // Nobody edits a downloaded module, so what it decides stands at its call.
      key = download.key
      values = values.moved {
        files.name(of: Item(content: .empty, place: $0)).contains(".terraform/") ? key.place : $0
      }
    }
    if arguments.isUnknown {
      files.unread("`\(instance.address)` is not read: it is too large", at: key, hint: TerraformNotes.planAdvice)
    } else if isModule {
      addModule(instance, values, at: key)
    } else {
      addResource(instance, values, at: key)
    }
  }

  private mutating func addModule(_ instance: TerraformInstance, _ inputs: Item, at key: Item) {
    guard let known = TerraformModule(id: prefix + instance.address, name: instance.name, key: key, inputs: inputs)
    else { return }
    let isUncertain = instance.isUncertain || ["create", "create_function"].contains { inputs[$0]?.isFaulty == true }
    resources += known.resources.map { own in
      guard isUncertain, own.kind == .other else { return own }
      return Resource(id: own.id, name: own.name, type: own.type, key: own.key.guessed, values: own.values)
    }
    for input in known.unknownWiring {
      files.unread(
        "the `\(input.name)` of `\(instance.block.address)` is not read: it is computed at deploy time", at: key,
        hint: TerraformNotes.planAdvice)
    }
    files.note(
      "guess: the module `\(instance.block.labels[0])` creates only the resources that its inputs describe",
      at: key.guessed, hint: TerraformNotes.planAdvice)
  }

  private mutating func addResource(_ instance: TerraformInstance, _ arguments: Item, at key: Item) {
    var (values, isGuess) = (arguments, false)
    // A rule's target can be of any kind, and would otherwise be taken for a function.
    if instance.type == "aws_cloudwatch_event_target", let target = values["arn"] {
      values.set("arn", target.typed.flatMap(TerraformRoles.arn).map(target.guessed.word))
    }
    if TerraformRoles.isWiring(instance.type) {
      let open = (Self.ends + ["enabled"]).compactMap { values[$0] }
      isGuess = instance.isUncertain || values["enabled"]?.isFaulty == true || open.contains { $0.origin == .guess }
      let isForPeople = ["email", "email-json", "sms"].contains(values["protocol"]?.text)
      let end =
        Self.ends.first { values[$0]?.isNamelessUnknown == true }
        ?? Self.nestedEnds.first { values.everything(named: $0).contains(where: \.isNamelessUnknown) }
      if !isForPeople, let end {
        files.unread(
          "the `\(end)` of `\(instance.block.address)` is not read: it is computed at deploy time",
          at: values[end] ?? key, hint: TerraformNotes.planAdvice)
      }
    }
    resources.append(
      Resource(
        id: prefix + instance.address, name: instance.name, type: TerraformWords.types[instance.type] ?? instance.type,
        key: isGuess ? key.guessed : key, values: TerraformWords.translated(values)))
  }

  /// The resources, with the statements that each policy document takes from other documents.
  func finished() -> [Resource] {
    let documents = resources.filter { $0.type == Self.policyType }
    let byID = Dictionary(documents.map { ($0.id.filter { $0 != "\"" }, $0.values) }) { first, _ in first }
    return resources.map { resource in
      guard resource.type == Self.policyType else { return resource }
      var (open, seen, statements): ([Item], Set<String>, [Item]) = ([resource.values], [], [])
      while let document = open.popLast(), seen.count < TemplateFiles.deepest {
        statements += document.all("Statement")
        for source in document.all("SourcePolicyDocuments") + document.all("OverridePolicyDocuments") {
          let ids = Resource.references(in: source.text ?? "").filter { byID[$0] != nil }
          open += ids.filter { seen.insert($0).inserted }.compactMap { byID[$0] }
          if ids.isEmpty { statements += files.object(source)?.all("Statement") ?? [] }
        }
      }
      var merged = resource
      merged.values.set("Statement", resource.key.list(statements))
      return merged
    }
  }
}

extension Item {
  /// True for an unknown value without a name, after which a placeholder could be called.
  var isNamelessUnknown: Bool { isFaulty && typed == nil }
}
