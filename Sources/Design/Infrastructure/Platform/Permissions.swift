import Documents
import GraphFile

/// The IAM permissions of each function and service. Shared roles and policies are ignored as too unspecific.
struct Permissions {
  /// One allowed action, in lower case, with the declared resources that it applies to.
  struct Grant {
    var action: String
    var targets: [Resource]
    var item: Item
    /// True if the policy allows this action only as one of all of its service, or of all services.
    var isBlanket = false
  }

  /// The IAM actions that change something, each with the kind of resource that it applies to.
  static let actions: KeyValuePairs<String, Resource.Kind> = [
    "sqs:sendmessage": .queue, "sns:publish": .topic, "events:putevents": .bus, "kinesis:putrecord": .stream,
    "dynamodb:putitem": .table, "dynamodb:updateitem": .table, "dynamodb:batchwriteitem": .table,
    "dynamodb:transactwriteitems": .table, "s3:putobject": .bucket, "states:startexecution": .machine,
    "states:startsyncexecution": .machine, "lambda:invokefunction": .function,
  ]
  private static let templates = [
    "SQSSendMessagePolicy": "sqs:sendmessage", "SNSPublishMessagePolicy": "sns:publish", "SNSCrudPolicy": "sns:publish",
    "EventBridgePutEventsPolicy": "events:putevents", "KinesisCrudPolicy": "kinesis:putrecord",
    "DynamoDBWritePolicy": "dynamodb:putitem", "DynamoDBCrudPolicy": "dynamodb:putitem",
    "S3WritePolicy": "s3:putobject", "S3CrudPolicy": "s3:putobject", "LambdaInvokePolicy": "lambda:invokefunction",
    "StepFunctionsExecutionPolicy": "states:startexecution", "StepFunctionsCallbackPolicy": "states:sendtasksuccess",
    "SESCrudPolicy": "ses:sendemail", "SESBulkTemplatedCrudPolicy": "ses:sendemail",
    "SESBulkTemplatedCrudPolicy_v2": "ses:sendemail", "StepFunctionsExecutionPolicy_v2": "states:startexecution",
    "S3FullAccessPolicy": "s3:putobject",
  ]
  private static let polling = ["sqs:receivemessage", "sqs:deletemessage"]
  /// The other actions that imply a step, a trigger or an owner of dead letters.
  private static let otherActions = [
    "ses:sendemail", "states:sendtasksuccess", "sqs:receivemessage", "sqs:deletemessage", "sqs:startmessagemovetask",
  ]
  private static let variants = [
    "sqs:sendmessage": ["sqs:sendmessagebatch"], "sqs:deletemessage": ["sqs:deletemessagebatch"],
    "kinesis:putrecord": ["kinesis:putrecords"],
    "ses:sendemail": ["raw", "templated", "bulk", "bulktemplated"].map { "ses:send\($0)email" },
  ]

  private let catalog: Catalog
  private let files: TemplateFiles
  /// The policies attached to each role, by role id.
  private var attached: [String: [Resource]] = [:]
  /// The number of nodes that use each role or policy, by its id.
  private var users: [String: Int] = [:]

  init(_ catalog: Catalog, _ files: TemplateFiles) {
    (self.catalog, self.files) = (catalog, files)
    for policy in catalog.all("AWS::IAM::Policy", "AWS::IAM::ManagedPolicy", "AWS::IAM::RolePolicy") {
      for role in roles(policy.values["Roles"] ?? policy.values["Role"] ?? policy.values["RoleName"]) {
        attached[role.id, default: []] += [policy] + catalog.declared(policy.values["PolicyArn"])
      }
    }
    for worker in catalog.resources where worker.kind.isNode {
      for id in Set(policies(of: worker).map(\.id)).sorted() { users[id, default: 0] += 1 }
    }
  }

  /// True if the infrastructure files do not show the permissions of a function's IAM role.
  func isHidden(for worker: Resource) -> Bool {
    guard worker.values["Role"] != nil else {
      return worker.values[ServerlessFile.commonKey] != nil
    }
    let policies = policies(of: worker)
    // In a Terraform plan, a policy that refers to a resource not yet created is entirely unknown.
    return policies.isEmpty || policies.contains { $0.values["PolicyDocument"]?.text?.contains("{") == false }
  }

  /// False if the role that all functions of a serverless.yml share allows no change to resources of this kind.
  func mayChange(_ kind: Resource.Kind, _ worker: Resource) -> Bool {
    worker.values[ServerlessFile.commonKey]?.elements?.contains { $0.text == kind.rawValue } ?? true
  }

  func grants(of worker: Resource) -> [Grant] {
    let own = policies(of: worker).filter { users[$0.id] == 1 }.map(\.values)
    let documents = own.flatMap { $0.everything(named: "PolicyDocument") }.flatMap { document in
      let sources = document.text == nil ? [] : catalog.declared(document).map(\.values)
      return sources + [files.object(document)].compactMap { $0 }
    }
    let inline = worker.values.all("Policies")
    let statements = (documents + inline).flatMap { $0.all("Statement") }.map(PolicyStatement.init)
    let stated = statements.filter(\.allows).flatMap(grants(in:))
    let templated = inline.flatMap { $0.entries() }.flatMap { pair in
      let actions = pair.name == "SQSPollerPolicy" ? Self.polling : Self.templates[pair.name].map { [$0] } ?? []
      return actions.map { grant($0, on: pair.value, at: pair.key) }
    }
    return statements.filter(\.alwaysDenies).reduce(stated + templated + connectors(of: worker)) { grants, denial in
      grants.compactMap { remainder(of: $0, after: denial) }
    }
  }

  private func grants(in statement: PolicyStatement) -> [Grant] {
    let found = (Self.actions.map(\.key) + Self.otherActions).compactMap { action -> Grant? in
      guard let entry = ([action] + (Self.variants[action] ?? [])).lazy.compactMap(statement.entry(covering:)).first
      else { return nil }
      // An index or a stream has the ARN of its table as a prefix, but takes no writes.
      let resources = statement.item.all("Resource").filter { resource in
        !["/index/", "/stream/"].contains { resource.text?.contains($0) == true }
      }
      var grant = grant(action, on: entry.list(resources), at: entry)
      grant.isBlanket = entry.text == "*" || entry.text?.hasSuffix(":*") == true
      // A pattern such as `states:Start*` allows both ways to start a state machine, which is still one step.
      let isImplied =
        action == "states:startsyncexecution" && entry.text?.lowercased() != action
        && statement.entry(covering: "states:startexecution") != nil
      return isImplied || entry.text == "*" && Self.otherActions.prefix(2).contains(action) ? nil : grant
    }
    return found.sorted { $0.item.place < $1.item.place }
  }

  private func remainder(of grant: Grant, after denial: PolicyStatement) -> Grant? {
    guard denial.entry(covering: grant.action) != nil else { return grant }
    if denial.item["Resource"]?.texts.contains("*") == true { return nil }
    let named = catalog.declared(denial.item["Resource"] ?? denial.item["NotResource"]).map(\.id)
    var rest = grant
    rest.targets.removeAll { named.contains($0.id) == (denial.item["Resource"] != nil) }
    return rest
  }

  private func grant(_ action: String, on resources: Item?, at item: Item) -> Grant {
    let kind = Self.actions.first { action.hasPrefix($0.key) }?.value
    var targets = catalog.declared(resources, kind).filter { $0.kind == kind ?? $0.kind }
    if kind == .bus, resources?.texts.contains(where: { $0.pieces("/").last == "default" }) == true {
      targets.append(Resource(mentioned: "default", .bus, at: item))
    }
    return Grant(action: action, targets: targets, item: item)
  }

  private func connectors(of worker: Resource) -> [Grant] {
    let scope = worker.id.pieces("/").dropLast().map { $0 + "/" }.joined()
    func ends(_ end: Item) -> [Resource] {
      catalog.declared(end["Id"]?.text.map { end.word(Resource.reference(to: scope + $0)) } ?? end["Arn"])
    }
    let apart = catalog.all("AWS::Serverless::Connector").map(\.values).filter {
      $0.all("Source").flatMap(ends).first?.id == worker.id
    }
    return (worker.values.entries("Connectors").compactMap { $0.value["Properties"] } + apart)
      .filter { $0["Permissions"]?.texts.contains("Write") == true }.flatMap { $0.all("Destination") }
      .flatMap { end in ends(end).compactMap { Self.grant(toChange: $0, at: end) } }
  }

  static func grant(toChange target: Resource, at item: Item) -> Grant? {
    actions.first { $0.value == target.kind }.map { Grant(action: $0.key, targets: [target], item: item) }
  }

  private func roles(_ item: Item?) -> [Resource] {
    let named = catalog.declared(item, .other).filter { $0.type == "AWS::IAM::Role" }
    guard named.isEmpty, let name = item?.text else { return named }
    return catalog.all("AWS::IAM::Role").filter { $0.values["Name"]?.text == name }
  }

  private func policies(of worker: Resource) -> [Resource] {
    let task = catalog.declared(worker.values["TaskDefinition"]).first
    let managed = worker.values.all("Policies").filter { $0.text != nil }.flatMap { catalog.declared($0) }
    return managed
      + roles(worker.values["Role"] ?? task?.values["TaskRoleArn"]).flatMap {
        [$0] + (attached[$0.id] ?? []) + catalog.declared($0.values["ManagedPolicyArns"])
      }
  }
}
