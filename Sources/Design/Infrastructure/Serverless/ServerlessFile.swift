import Documents
import GraphFile
import Text

/// Reads a serverless.yml as the equivalent SAM template.
///
/// Logical ids and defaults are those of the framework, so that `resources` can refer to what it generates.
struct ServerlessFile {
  /// The metadata key under which a resource's display name is stored, if that name differs from its logical id.
  static let nameKey = "headway:name"
  /// The property of a function that has the framework's common role: the kinds of resource that this role may change,
  /// or unknown.
  static let commonKey = "headway:common"

  /// The file with its variables resolved.
  let root: Item
  let stack: StackReading
  let functions: [Pair]
  let variables: ServerlessVariables
  /// The file's `resources`, merged into one template.
  let written: Item
  private let functionNames: Set<String>
  /// What the framework puts before a function's key to name it in AWS.
  private let namePrefix: String
  /// The value for `commonKey`.
  private let changeableKinds: Item

  init(_ document: Item, _ stack: StackReading) {
    variables = ServerlessVariables(root: document, stack: stack)
    let root = variables.document()
    (self.root, self.stack) = (root, stack)
    functions = ServerlessConstructs(root, scope: stack.scope).addingWorkers(
      to: root.all("functions").flatMap { $0.entries() })
    functionNames = Set(functions.map(\.name))
    written = root.all("resources").filter { $0.pairs != nil }.reduce(root.map([:])) { $1.merged(over: $0) }
    let service = (root.at("service", "name") ?? root["service"])?.text ?? "${self-service}"
    namePrefix = "\(service)-\(variables.stage ?? "${sls-stage}")-"
    changeableKinds = Self.changeableKinds(in: root)
  }

  func read(into catalog: inout Catalog) {
    let provider = root.at("provider", "name") ?? root["provider"] ?? root
    guard provider.text == "aws" || provider.isFaulty else {
      let told = provider.text.map { ", and its provider is `\($0)`" } ?? ", and it names no provider"
      return stack.files.error(.wrongType, at: provider, "only AWS is read" + told)
    }
    var generated =
      functions.flatMap(resources(of:)) + machines + ServerlessConstructs(root, scope: stack.scope).resources
    generated += eventSources
    var template = written
    let resources = applyingOverrides(to: generated)
    template.set("Resources", root.map(pairs: resources))
    stack.read(template, into: &catalog)
    noteUnreadIncludes()
    noteUnreadPlugins()
    noteSwitchedOff(resources, in: catalog)
    noteStageSettings(resources)
  }

  static func resource(_ id: String, _ key: Item, _ type: String, _ values: Item, condition: Item? = nil) -> Pair {
    let metadata = key.map([nameKey: key])
    return Pair(
      key: key.word(id),
      value: key.map(["Type": key.word(type), "Properties": values, "Metadata": metadata, "Condition": condition]))
  }

  /// A name as the framework writes it in logical ids.
  static func normalized(_ name: String) -> String {
    name.capitalizedFirst.replacing("-", with: "Dash").replacing("_", with: "Underscore")
  }

  func reference(to id: String, at item: Item) -> Item { item.word(Resource.reference(to: stack.scope + id)) }

  /// A reference to the function whose key `item` is; any other value is returned unchanged.
  func function(_ item: Item) -> Item {
    guard let name = item.text, functionNames.contains(name) else { return item }
    return reference(to: Self.normalized(name) + "LambdaFunction", at: item)
  }

  // MARK: Functions and state machines

  private func resources(of function: Pair) -> [Pair] {
    let (key, id) = (function.key, Self.normalized(function.name) + "LambdaFunction")
    let condition = function.value.at("condition")
    var resources = [Self.resource(id, key, "AWS::Serverless::Function", values(of: function), condition: condition)]
    if root["stepFunctions"] != nil {
      // The Step Functions plugin lets a definition name a function by its key.
      let alias = key.map(["FunctionName": self.function(key)])
      resources.append(Self.resource(function.name, key, "AWS::Lambda::Alias", alias))
    }
    return resources
      + companions(of: function).enumerated().map { number, companion in
        Self.resource("\(id)Event\(number)", companion.key, companion.name, companion.value, condition: condition)
      }
  }

  private func values(of function: Pair) -> Item {
    let (key, own) = (function.key, function.value)
    // What `provider` gives to all functions does not tell which of them uses it, unless there is only one.
    let shared = functions.count == 1 ? root["provider"] : nil
    let (role, statements) = (role(of: own) ?? shared.flatMap(role), Self.statements(of: own))
    let environment = own.at("environment")?.merged(over: shared?.at("environment")) ?? shared?.at("environment")
    let hasCommonRole = role == nil && statements == nil
    return key.map([
      "FunctionName": own.at("name") ?? key.word(namePrefix + function.name),
      "Timeout": own.at("timeout") ?? root.at("provider", "timeout"), "DefaultTimeout": key.word("6"),
      "ReservedConcurrentExecutions": own["reservedConcurrency"], "DurableConfig": own.at("durableConfig"),
      "DeadLetterQueue": own.at("onError").map { $0.map(["Type": $0.word("SNS"), "TargetArn": $0]) },
      "FunctionUrlConfig": own.at("url").flatMap { $0.isOff ? nil : $0 } ?? patientCaller(of: own), "Role": role,
      "Environment": key.map(["Variables": environment]), "Events": events(of: function),
      "Policies": (statements ?? (hasCommonRole ? shared.flatMap(Self.statements) : nil)).map {
        $0.map(["Statement": $0])
      },
      Self.commonKey: hasCommonRole ? changeableKinds : nil,
      "EventInvokeConfig": key.map([
        "MaximumRetryAttempts": own["maximumRetryAttempts"], "MaximumEventAgeInSeconds": own["maximumEventAge"],
        "DestinationConfig": destinations(of: own),
      ]),
    ])
  }

  /// The existing role that a function or the provider names, by ARN, logical id or intrinsic function.
  private func role(of owner: Item) -> Item? {
    let modern = owner.at("iam", "role").flatMap { role in
      role.pairs == nil || role.entries().contains { $0.name.contains("::") } ? role : nil
    }
    guard let role = owner.at("role") ?? modern else { return nil }
    guard let id = role.text, written.at("Resources", id) != nil else { return role }
    return reference(to: id, at: role)
  }

  private static func changeableKinds(in root: Item) -> Item {
    let provider = root["provider"] ?? root
    let further =
      root["constructs"] ?? provider.at("iamManagedPolicies") ?? provider.at("iam", "role", "managedPolicies")
    guard further == nil, let statements = statements(of: provider)?.elements,
      statements.allSatisfy({ $0["Action"]?.all().allSatisfy { $0.text != nil } == true })
    else { return root.unknown }
    let allowing = statements.map(PolicyStatement.init).filter(\.allows)
    let actions = Permissions.actions.filter { action in allowing.contains { $0.entry(covering: action.key) != nil } }
    return root.list(actions.map { root.word($0.value.rawValue) })
  }

  private static func statements(of owner: Item) -> Item? {
    owner.at("iamRoleStatements") ?? owner.at("iam", "role", "statements")
  }

  func destinations(of item: Item) -> Item {
    func entry(_ target: Item?) -> Item? {
      guard let target else { return nil }
      let type = target["type"].map {
        $0.word(["function": "Lambda", "eventBus": "EventBridge"][$0.text] ?? $0.text ?? "")
      }
      return target.map(["Destination": function(target["arn"] ?? target), "Type": type])
    }
    return item.map([
      "OnSuccess": entry(item.at("destinations", "onSuccess")),
      "OnFailure": entry(item.at("destinations", "onFailure") ?? item.at("onFailureDestination")),
    ])
  }

  private var machines: [Pair] {
    root.entries("stepFunctions", "stateMachines").map { machine in
      let own = machine.value
      let values = own.map([
        "Definition": own["definition"], "Type": own["type"], "Name": own["name"], "Events": events(of: machine),
      ])
      let id = (own["id"] ?? own["name"])?.text ?? machine.name + "StepFunctionsStateMachine"
      return Self.resource(Self.normalized(id), machine.key, "AWS::Serverless::StateMachine", values)
    }
  }

  // MARK: Overrides

  /// The written and the generated resources. An entry of `resources` with a generated id changes that resource.
  private func applyingOverrides(to generated: [Pair]) -> [Pair] {
    var resources = PlatformDesign.Parts()
    var keys: [String: Item] = [:]
    let own = written.entries("Resources")
    let ids = Set(generated.map(\.name))
    for pair in own.filter({ !ids.contains($0.name) && !isOverride($0) }) + generated where keys[pair.name] == nil {
      (resources[pair.name], keys[pair.name]) = (pair.value, pair.key)
    }
    for change in own.filter({ ids.contains($0.name) || isOverride($0) }) + written.entries("extensions") {
      if let resource = resources[change.name] {
        resources[change.name] = change.value.without("Type").merged(over: resource)
      } else if let (id, changed) = function(changedBy: change, among: resources) {
        resources[id] = changed
      } else if change.name.contains("EventSourceMapping") {
        stack.files.unread(
          "\(change.key.kindText) is not read: it is unclear which event it changes", at: change.key,
          hint: "write its settings at the function's event, or " + Self.advice)
      }
    }
    return resources.pairs.map { Pair(key: keys[$0.name] ?? $0.key, value: $0.value) }
  }

  /// True for an entry of `resources` that is incomplete, because the framework merges it into one of its own.
  private func isOverride(_ resource: Pair) -> Bool {
    guard resource.value.pairs != nil, !resource.name.hasPrefix("Fn::") else { return false }
    guard let type = resource.value["Type"]?.text else { return true }
    return ["AWS::Lambda::EventSourceMapping", "AWS::Lambda::EventInvokeConfig"].contains(type)
      && resource.value.at("Properties", "FunctionName") == nil
  }

  /// The function whose asynchronous settings or only event source mapping `change` overrides, with that change.
  private func function(changedBy change: Pair, among resources: PlatformDesign.Parts) -> (String, Item)? {
    guard let mark = change.name.firstRange(of: "EventSourceMapping") ?? change.name.firstRange(of: "LambdaEvConf"),
      case let id = change.name[..<mark.lowerBound] + "LambdaFunction", let function = resources[String(id)],
      let values = change.value["Properties"], var properties = function["Properties"]
    else { return nil }
    if change.name.hasSuffix("LambdaEvConf") {
      properties.set("EventInvokeConfig", values.merged(over: properties["EventInvokeConfig"]))
    } else {
      var events = properties.entries("Events")
      let mappings = events.indices.filter { Self.mappingEvents.contains(events[$0].name) }
      guard mappings.count == 1, let position = mappings.first else { return nil }
      events[position].value = values.map(["Properties": values]).merged(over: events[position].value)
      properties.set("Events", values.map(pairs: events))
    }
    var changed = function
    changed.set("Properties", properties)
    return (String(id), changed)
  }
}
