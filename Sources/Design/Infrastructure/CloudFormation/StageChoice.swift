import Documents
import GraphFile
import Primitives

/// Chooses a value for each parameter that conditions need, and finds what defaults and choices switch off.
struct StageChoice {
  private typealias Change = Deployment.Change

  /// A resource of the design whose existence or wiring depends on parameters.
  private struct Switch {
    let resource: Item
    let intrinsics: Intrinsics
    let reads: [String]
    /// The resource's name, and those of the others that depend on nothing but the same condition.
    var names: [String]
  }

  private static let toggles = ["Enabled", "State", "DesiredState", "ActionsEnabled"]
  private static let wiring = """
    Subscription Targets RedrivePolicy AlarmActions DeadLetterQueue DeadLetterConfig EventInvokeConfig
    """.pieces(" ")
  private static let wiringTypes = """
    Lambda::EventSourceMapping Lambda::EventInvokeConfig Events::Rule Pipes::Pipe IoT::TopicRule \
    Scheduler::Schedule CloudFormation::Stack Serverless::Application
    """.pieces(" ").map { "AWS::" + $0 }
  /// The types that are wiring only with one of these values. A mail subscription or a mock route starts no work.
  private static let wiringValues = [
    "AWS::CloudWatch::Alarm": ["ApproximateNumberOfMessagesVisible", "ApproximateAgeOfOldestMessage"],
    "AWS::SNS::Topic": ["sqs", "lambda"], "AWS::ApiGateway::Method": ["AWS", "AWS_PROXY"],
    "AWS::ApiGatewayV2::Integration": ["AWS", "AWS_PROXY"],
  ]
  private static let personalProtocols = ["email", "email-json", "sms"]
  private static let trialWords = ["dev", "development", "test", "sandbox", "local", "demo"]

  private let intrinsics: Intrinsics
  private var switches: [Switch] = []
  private var conditions: [(pair: Pair, intrinsics: Intrinsics, reads: [String])] = []
  /// The evaluations still allowed for other deployments than the chosen one.
  private var trials = 4_000

  private var deployment: Deployment { intrinsics.deployment }
  private var files: TemplateFiles { intrinsics.stack.files }

  init(_ resources: [(Pair, Intrinsics)], _ intrinsics: Intrinsics) {
    self.intrinsics = intrinsics
    intrinsics.offerCandidates()
    for (pair, inner) in intrinsics.expanded(intrinsics.template.entries("Conditions")) {
      conditions.append((pair, inner, deployment.recording { inner.holds(pair.key) }.reads))
    }
    var positions: [String: Int] = [:]
    for (pair, inner) in resources where Self.matters(pair.value) {
      let own = deployment.recording { Self.liveParts(of: pair.value.without("Condition"), inner) }
      let reads = (deployment.recording { inner.holds(pair.value["Condition"]) }.reads + own.reads).withoutRepeats
      guard !reads.isEmpty, !own.value.isEmpty || !own.reads.isEmpty else { continue }
      let condition = own.reads.isEmpty ? pair.value["Condition"]?.text.map(inner.bound) : nil
      if let position = condition.flatMap({ positions[$0] }) {
        switches[position].names.append(pair.name)
        continue
      }
      if let condition { positions[condition] = switches.count }
      switches.append(Switch(resource: pair.value, intrinsics: inner, reads: reads, names: [pair.name]))
    }
  }

  /// True for a resource without which the design, or a finding, would be another.
  private static func matters(_ resource: Item) -> Bool {
    guard let type = resource["Type"]?.text else { return false }
    if let values = wiringValues[type] { return resource.texts.contains(where: values.contains) }
    if type == "AWS::SNS::Subscription" { return !isPersonal(resource["Properties"]) }
    if resource.at("Properties", "NotificationConfiguration") != nil { return true }
    let kind = Resource.kind(ofType: type)
    return wiringTypes.contains(type) || kind.isNode || [.queue, .stream].contains(kind)
  }

  private static func isPersonal(_ subscription: Item?) -> Bool {
    subscription?["Protocol"]?.text.map(personalProtocols.contains) ?? false
  }

  /// Names a resource and its triggers and targets, as far as they are switched on.
  private static func liveParts(of resource: Item, _ intrinsics: Intrinsics) -> Set<String> {
    func isOn(_ properties: Item?) -> Bool {
      let settings = toggles.compactMap { properties?[$0] }.map { intrinsics.deciding.value($0) }
      return !settings.contains(where: Intrinsics.isSwitchedOff)
    }
    let properties = intrinsics.branch(resource["Properties"])
    let limit = properties?["ReservedConcurrentExecutions"].map { intrinsics.deciding.value($0) }
    let events = (intrinsics.branch(properties?["Events"])?.entries() ?? []).filter { event in
      intrinsics.branch(event.value).map { isOn(intrinsics.branch($0["Properties"])) } ?? false
    }
    let notifications = intrinsics.branch(properties?["NotificationConfiguration"])?.entries() ?? []
    let lists = wiring.map { ($0, properties?[$0]) } + notifications.map { ($0.name, Optional($0.value)) }
    let targets = lists.flatMap { name, list in
      let live = (intrinsics.branch(list)?.all() ?? []).compactMap(intrinsics.branch).filter { !isPersonal($0) }
      return live.indices.map { "\(name) \($0)" }
    }
    let needs = [intrinsics.holds(resource["Condition"]) != false, isOn(properties), limit?.wholeNumber != 0]
    return needs.contains(false) ? [] : Set(["resource"] + events.map { "event \($0.name)" } + targets)
  }

  // MARK: Choice

  /// Assumes the deployment that looks most like production, and among those the one with the most resources.
  mutating func choose() {
    let read = (conditions.flatMap(\.reads) + switches.flatMap(\.reads)).withoutRepeats.compactMap { deployment[$0] }
    files.openParameters.formUnion(read.filter(\.isStage).map(\.name))
    let open = read.filter { $0.usual == nil && deployment.assumed[$0.name] == nil }
    for input in open.filter(\.isStage) + open.filter({ !$0.isStage }) {
      var best: (score: [Int], value: String)?
      for value in input.candidates where trials > 0 {
        let score = score(of: (input.name, value))
        if best?.score.lexicographicallyPrecedes(score) ?? true { best = (score, value) }
      }
      deployment.assumed[input.name] = best?.value ?? deployment.value(of: input.name)
    }
  }

  private mutating func score(of change: Change) -> [Int] {
    let affected = switches.filter { $0.reads.contains(change.name) }
    let named = conditions.filter { $0.reads.contains(change.name) }
    trials -= affected.count + named.count
    return deployment.trying([change]) {
      [
        Deployment.isProduction(change.value) ? 1 : 0,
        named.filter { $0.intrinsics.holds($0.pair.key) == true }.map { Self.leaning(of: $0.pair.name) }.reduce(0, +),
        affected.map { Self.liveParts(of: $0.resource, $0.intrinsics).count * $0.names.count }.reduce(0, +),
      ]
    }
  }

  /// 1 if a condition's name speaks for production (`IsProd`, `IsNotDev`), -1 if against it, or else 0.
  private static func leaning(of condition: String) -> Int {
    let words = condition.nameWords
    let sign = words.contains(where: ["not", "non", "pre"].contains) ? -1 : 1
    return words.contains(where: Deployment.productionWords.contains)
      ? sign : words.contains(where: trialWords.contains) ? -sign : 0
  }

  // MARK: What is left out

  /// Tells the deployment which parts of the design other values would switch on.
  mutating func findLeftOut() {
    for entry in switches {
      let present = Self.liveParts(of: entry.resource, entry.intrinsics)
      guard let changes = changes(thatAddTo: entry, present: present), let first = changes.first else { continue }
      files.switchedOff.formUnion(entry.names.map { intrinsics.stack.prefix + $0.asyncQueue })
      deployment.leftOut[first.name, default: []] += entry.names.map { name in
        (
          (present.isEmpty ? "" : "a trigger or destination of ") + "`\(intrinsics.stack.prefix)\(shortened(name))`",
          changes
        )
      }
    }
  }

  /// The fewest other values with which a resource has another part switched on; nil if there are none.
  private mutating func changes(thatAddTo entry: Switch, present: Set<String>) -> [Change]? {
    let inputs = entry.reads.compactMap { deployment[$0] }
    let options = (inputs.filter(\.isStage) + inputs.filter { !$0.isStage }).map { input in
      (input.candidates + (input.usual == "false" && input.allowed.isEmpty ? ["true"] : []))
        .filter { $0 != deployment.value(of: input.name) && ($0 != Deployment.other || input.usual != "false") }
        .map { Change(input.name, $0) }
    }
    var sets: [(changes: [Change], next: Int)] = [([], 0)]
    var position = 0
    while position < sets.count {
      let (changes, next) = sets[position]
      position += 1
      for index in next..<options.count {
        for change in options[index] {
          // When the search gives up, report what is missing rather than trust that no deployment has it.
          guard trials > 0, sets.count < 128 else { return present.isEmpty ? options.joined().first.map { [$0] } : nil }
          trials -= 1
          let parts = deployment.trying(changes + [change]) {
            Self.liveParts(of: entry.resource, entry.intrinsics)
          }
          if !parts.isSubset(of: present) { return changes + [change] }
          if present.isEmpty { sets.append((changes + [change], index + 1)) }
        }
      }
    }
    return nil
  }
}
