import Documents
import GraphFile
import Primitives

/// The cloud resources declared in a design's infrastructure files, with the lookup of references to them.
struct Catalog {
  private static let services: [String: Resource.Kind] = [
    "sqs": .queue, "sns": .topic, "lambda": .function, "states": .machine, "events": .bus, "kinesis": .stream,
    "dynamodb": .table, "s3": .bucket,
  ]
  /// Resource types that are aliases for another resource, each with the property that names that resource.
  private static let aliases = [
    "AWS::Lambda::Version": "FunctionName", "AWS::Lambda::Alias": "FunctionName",
    "AWS::Kinesis::StreamConsumer": "StreamARN",
  ]
  private static let nameProperties = [
    "QueueName", "TopicName", "FunctionName", "TableName", "BucketName", "StateMachineName", "Name", "Arn", "Id",
  ]

  private(set) var resources: [Resource] = []
  /// The file being read.
  var file = ""
  /// The values of CloudFormation exports and nested stack outputs, by the id that references use for them.
  var outputs: [String: Item] = [:]
  var groups = TerraformGroups()
  /// The values that a Terraform root passes to what is not read: the inputs of such modules, and names in its outputs.
  var handedOver: [Item] = []
  /// The alarms that a default or an assumed stage switches off. Production usually has them.
  var optionalAlarms: [Resource] = []
  private var positions: [String: Int] = [:]
  private var deployedNames: [String: [Int]] = [:]
  private var types: [String: [Int]] = [:]
  private var dynamicReferences = DynamicReferences()

  mutating func add(_ resource: Resource) {
    guard positions[resource.id] == nil else { return }
    positions[resource.id] = resources.count
    types[resource.type, default: []].append(resources.count)
    for property in resource.kind == .other ? ["Arn", "Id", "Name", "RoleName"] : Self.nameProperties {
      if let name = resource.values[property]?.text { deployedNames[name, default: []].append(resources.count) }
    }
    resources.append(resource)
    resources[resources.count - 1].file = file
  }

  /// Makes resource names unique by adding the file name, then the resource kind, then a number, as needed.
  mutating func settleNames() {
    rename(by: \.file) { "\(Infrastructure.stem(of: $0.file))-\($0.name)" }
    rename(by: \.file) { "\($0.file.pieces("/").dropLast().joined(separator: "-"))-\($0.name)" }
    rename(by: \.kind.rawValue) { "\($0.name)-\($0.kind.rawValue)" }
    rename(by: \.id) { [positions] in "\($0.name)-\(positions[$0.id] ?? 0)" }
    dynamicReferences = DynamicReferences(in: resources)
  }

  /// Gives state machines the definitions whose paths the overlay's `parameters` have under their names.
  mutating func supplyDefinitions(from parameters: Item?, _ files: TemplateFiles) {
    for index in resources.indices where resources[index].kind == .machine {
      let document = parameters?.at(resources[index].name).flatMap(files.document(at:))
      resources[index].values.set("Definition", document)
    }
  }

  /// Adds a note for each premise. For an assumed value, its `names` are the nodes and queues that rest on it.
  func noteAssumptions(in files: TemplateFiles) {
    var resting: [String: (premise: Resource.Premise, names: [String])] = [:]
    for resource in resources where !resource.premises.isEmpty {
      let ends = ["Lambda::EventSourceMapping": "FunctionName", "SNS::Subscription": "Endpoint"]
      let end = resource.type.after("AWS::").flatMap { ends[$0] }.map { declared(resource.values[$0]).first }
      guard let part = end ?? resource, [.function, .machine, .queue].contains(part.kind) else { continue }
      for premise in resource.premises { resting[premise.words, default: (premise, [])].names.append(part.name) }
    }
    for (premise, names) in resting.keys.sorted().compactMap({ resting[$0] }) {
      var note = Diagnostic(note: "guess: " + premise.words, topic: .guess, hint: "add to headway.yaml \(premise.line)")
      (note.isGuess, note.names) = (true, premise.input.usual == nil ? names.withoutRepeats : [])
      files.openParameters.insert(premise.input.name)
      files.remark(note, at: premise.input.key)
    }
  }

  private mutating func rename(by mark: (Resource) -> String, _ name: (Resource) -> String) {
    func slot(_ resource: Resource) -> String { "\(resource.kind.isNode) \(resource.name)" }
    let named = resources.indices.filter { resources[$0].kind != .other }
    var marks: [String: Set<String>] = [:]
    for index in named { marks[slot(resources[index]), default: []].insert(mark(resources[index])) }
    for index in named where marks[slot(resources[index])]?.count != 1 {
      resources[index].name = Resource.validName(name(resources[index]))
    }
  }

  func all(_ wanted: String...) -> [Resource] { wanted.flatMap { types[$0] ?? [] }.map { resources[$0] } }

  /// The declared resources that a value refers to or names.
  func declared(_ item: Item?, _ kind: Resource.Kind? = nil, depth: Int = 0) -> [Resource] {
    guard depth < 6 else { return [] }
    return (item?.texts ?? []).flatMap { text -> [Resource] in
      let ids = Resource.references(in: text)
      guard ids.isEmpty else {
        // Follow only one reference inside an alias or a stack output, which also keeps reference cycles cheap.
        return ids.prefix(depth == 0 ? .max : 1).flatMap { id in
          guard let found = positions[id].map({ resources[$0] }) else { return follow(outputs[id], kind, depth) }
          return Self.aliases[found.type].map { follow(found.values[$0], kind, depth) } ?? [found]
        }
      }
      let (name, told) = Self.parse(text)
      let named = ((deployedNames[text] ?? []) + (deployedNames[name] ?? [])).lazy.map { resources[$0] }
      return named.first { $0.kind == told ?? kind ?? $0.kind }.map { [$0] } ?? []
    }
  }

  /// True if a text is certainly the ARN or URL of a resource, and not its name.
  func isAddress(_ text: String, depth: Int = 0) -> Bool {
    if text.hasPrefix("arn:") || text.hasPrefix("https://") { return true }
    guard depth < 6, let id = Resource.references(in: text).first else { return false }
    guard let mark = text.last.flatMap(Resource.Mark.init) else {
      // Every attribute of a Terraform data source stands for a plain ARN, also its name.
      guard let output = outputs[id]?.text, !Resource.references(in: output).isEmpty else { return false }
      return isAddress(output, depth: depth + 1)
    }
    return mark == .address || [.queue, .topic].contains(positions[id].map { resources[$0].kind })
  }

  private func follow(_ item: Item?, _ kind: Resource.Kind?, _ depth: Int) -> [Resource] {
    item?.text == nil ? [] : declared(item, kind, depth: depth + 1)
  }

  /// The declared resource that a value refers to, or else a placeholder for an external one.
  func resolve(_ item: Item?, _ kind: Resource.Kind) -> Resource? {
    guard let item else { return nil }
    let found = declared(item, kind)
    if let best = found.first(where: { $0.kind == kind }) ?? found.first { return best }
    guard let text = item.text ?? item.typed, !text.isEmpty, !text.hasPrefix("{%") else { return nil }
    let (name, told) = Self.parse(dynamicReferences.naming(text))
    // A Terraform data source refers to an ARN, which tells the kind.
    let looked = Resource.references(in: text).first.flatMap { outputs[$0]?.text }.flatMap { Self.parse($0).kind }
    return Resource(mentioned: name, told ?? looked ?? kind, at: item)
  }

  /// The name in an ARN, a URL or a placeholder, and the resource kind if the text reveals it.
  private static func parse(_ whole: String) -> (name: String, kind: Resource.Kind?) {
    if let id = Resource.references(in: whole).first { return (id.after("/") ?? id, nil) }
    if whole.hasPrefix("${"), whole.firstIndex(of: "}") == whole.indices.last {
      return (String(whole.dropFirst(2).dropLast()).removing(suffix: "Arn"), nil)
    }
    // Credentials in the query, or before the host, must not become a name.
    let invoked = whole.hasPrefix("http") ? nil : whole.after("/functions/")
    let text = String((invoked ?? whole).prefix { $0 != "?" })
    if let address = text.after("://") {
      let authority = address.pieces("/").first ?? ""
      if address.pieces("/").count > 1, isQueueHost(authority) { return (address.pieces("/").last ?? address, .queue) }
      // A password may contain a slash that nobody escaped.
      return ((authority.contains(":") ? address : authority).pieces("@").last?.pieces("./:").first ?? "", nil)
    }
    let fields = text.split(separator: ":", maxSplits: 5, omittingEmptySubsequences: false).map(String.init)
    guard fields.count == 6, fields[0] == "arn" else { return (text.pieces("/").last?.pieces(":").first ?? text, nil) }
    let path = fields[5].pieces(":/")
    let kind = ["activity", "api-destination"].contains(path.first) ? .other : services[fields[2]] ?? .other
    return (path.dropFirst(kind == .bucket ? 0 : 1).first ?? path.first ?? text, kind)
  }

  /// SQS also has FIPS and VPC endpoints, and the older `REGION.queue.amazonaws.com`.
  private static func isQueueHost(_ host: String) -> Bool {
    let labels = host.pieces(".")
    guard !labels.contains("s3") else { return false }
    guard let domain = labels.firstIndex(of: "amazonaws") else { return labels.first == "sqs" }
    let own = labels[..<domain]
    return own.first == "sqs" || own.first == "sqs-fips" || own.last == "queue"
      || own.last == "vpce" && own.contains { $0.hasPrefix("sqs") }
  }
}
