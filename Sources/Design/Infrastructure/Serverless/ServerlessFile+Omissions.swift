import Documents
import GraphFile

/// Reports the parts of a service that its serverless.yml does not show.
extension ServerlessFile {
  static let advice = "run `serverless package` and check `.serverless/cloudformation-template-update-stack.json`"

  /// Plugins whose configuration is read.
  private static let readPlugins = ["serverless-step-functions", "serverless-lift", "serverless-pseudo-parameters"]
  /// Words in the names of plugins that build, emulate, secure, observe or publish a service, and leave its functions,
  /// queues and events alone. Any other plugin may add some.
  private static let harmlessWords = Set(
    """
    offline local localstack online simulate webpack esbuild bundle parcel rollup babel typescript swc tsc optimize \
    requirements python ruby rust go golang dotnet java wsgi rack chrome layer layers package packaging excludes \
    dependencies monorepo jetpack prune dotenv env secrets credentials kms iam roles security termination vpc \
    domain certificate cors binary apigw caching throttling waf keys apikey documentation openapi swagger validator \
    tags tag tagging log logs logging retention tracing xray lumigo datadog sentry newrelic epsagon thundra dashbird \
    insights warmup canary concurrency autoscaling split scripts scriptable hooks output outputs manifest finch sync \
    cloudfront page skills jest mocha test seed git deployment bref
    """.pieces(" "))
  /// Words that outweigh a harmless one, unless the plugin is an emulator.
  private static let busyWords = Set("sqs queue queues dlq sns topic topics subscription stream streams".pieces(" "))
  private static let settings = [
    "Timeout", "VisibilityTimeout", "maxReceiveCount", "MessageRetentionPeriod", "BatchSize",
    "MaximumBatchingWindowInSeconds", "MaximumRetryAttempts",
  ]
  private static let productionStages = ["prod", "production", "prd", "live"]

  func noteUnreadIncludes() {
    let machines = root.all("stepFunctions") + root.all("stepFunctions", "stateMachines")
    let owners = functions.map(\.value) + root.entries("stepFunctions", "stateMachines").map(\.value)
    let resources = written.entries("Resources").map(\.value)
    let events = owners.flatMap { $0.all("events") }
    let sections =
      ["provider", "functions", "resources", "constructs", "plugins"].flatMap { root.all($0) } + machines
      + root.all("resources").flatMap { $0.all("Resources") } + root.entries("constructs").map(\.value)
    // The whole of an event's settings, as opposed to a single ARN or name.
    let settings = events.flatMap(\.children).filter { variables.unresolved[$0.place]?.hasPrefix("file(") == true }
    for item in sections + owners + events + settings + resources + resources.compactMap({ $0["Properties"] }) {
      let variable = item.pairs == nil && item.elements == nil ? variables.unresolved[item.place] : nil
      guard let source = variable.map({ "${\($0)}" }) ?? item["$ref"]?.text else { continue }
      stack.files.unread(
        "`\(shortened(source))` is not read, and may hold functions, events or resources", at: item,
        hint: "keep that part in a YAML or JSON file of the repository, or " + Self.advice)
    }
  }

  func noteUnreadPlugins() {
    for plugin in root["plugins"]?["modules"]?.children ?? root.all("plugins") {
      guard let name = plugin.text, !Self.readPlugins.contains(name), !Self.isHarmless(name) else { continue }
      // This plugin hides nothing if it only excludes parts, since all parts are read.
      let rules = root.all("custom", "serverlessIfElse")
      if name == "serverless-plugin-ifelse", rules.allSatisfy({ $0.pairs != nil && $0["Set"] ?? $0["ElseSet"] == nil })
      {
        continue
      }
      stack.files.unread(
        "the plugin \(plugin.kindText) is not run, and may add functions, queues or events", at: plugin,
        hint: Self.advice)
    }
    for construct in ServerlessConstructs(root, scope: stack.scope).unknown {
      stack.files.unread("the construct \(construct.kindText) is not read", at: construct, hint: Self.advice)
    }
  }

  private static func isHarmless(_ plugin: String) -> Bool {
    // The folder of a service's own plugin, such as `./scripts`, says nothing about it.
    let words = (plugin.hasPrefix(".") ? plugin.pieces("/").last ?? "" : plugin).lowercased().pieces("@/-_.")
    if words.contains(where: ["offline", "local", "localstack"].contains) { return true }
    return words.contains(where: harmlessWords.contains) && !words.contains(where: busyWords.contains)
  }

  /// Reports that the default stage chooses timeouts or the like, so that those of production are not read.
  func noteStageSettings(_ resources: [Pair]) {
    let parts = resources.filter { Self.isPartOfDesign($0.value["Type"]?.text ?? "") }
    let values = parts.flatMap { Self.settings.flatMap($0.value.everything) }
    guard let first = values.first(where: { variables.defaults[$0.place] == "stage" }),
      case let stage = variables.stage ?? "dev", !Self.productionStages.contains(stage)
    else { return }
    stack.files.openParameters.insert("stage")
    stack.files.unread(
      "only the settings for the default stage `\(shortened(stage))` are read", at: first,
      hint: "give production's value in headway.yaml: `parameters: {stage: …}`")
  }

  /// Reports what is off only because the stage, an option or an environment variable has its default.
  func noteSwitchedOff(_ resources: [Pair], in catalog: Catalog) {
    let present = Set(catalog.resources.map(\.id))
    var parts: [(name: String, place: Item, input: String)] = []
    for resource in resources where Self.isPartOfDesign(resource.value["Type"]?.text ?? "") {
      let name = resource.value.at("Metadata", Self.nameKey)?.text ?? resource.name
      if let condition = resource.value["Condition"], !present.contains(stack.scope + resource.name) {
        var seen: Set<String> = []
        if let input = defaultedInput(behind: condition, seen: &seen) { parts.append(("`\(name)`", condition, input)) }
        continue
      }
      guard let values = resource.value["Properties"] else { continue }
      if let (item, input) = switchedOff(values) { parts.append(("`\(name)`", item, input)) }
      for event in values.entries("Events") {
        guard let (item, input) = event.value["Properties"].flatMap(switchedOff) else { continue }
        parts.append(("the \(event.name) event of `\(name)`", item, input))
      }
    }
    let stage = variables.stage ?? "dev"
    for input in Set(parts.map(\.input)).sorted() where input != "stage" || !Self.productionStages.contains(stage) {
      let own = parts.filter { $0.input == input }
      let names =
        own.prefix(5).map(\.name).joined(separator: ", ") + (own.count > 5 ? " and \(own.count - 5) more" : "")
      stack.files.openParameters.insert(input)
      stack.files.unread(
        (input == "stage" ? "the default stage `\(shortened(stage))`" : "the default of `\(shortened(input))`")
          + " switches off \(names)",
        at: own[0].place, hint: "give production's value in headway.yaml: `parameters: {\(shortened(input)): …}`")
    }
  }

  private static func isPartOfDesign(_ type: String) -> Bool {
    Resource(id: "", name: "", type: type, key: .nothing, values: .nothing).kind != .other
      || ["EventSourceMapping", "Subscription", "Events::Rule", "Schedule", "Pipe", "Stack"].contains(
        where: type.hasSuffix)
  }

  private func switchedOff(_ values: Item) -> (Item, String)? {
    let switches = [("Enabled", "false"), ("State", "disabled"), ("ReservedConcurrentExecutions", "0")]
    for (property, off) in switches {
      if let item = values[property], item.text?.lowercased() == off, let input = variables.defaults[item.place] {
        return (item, input)
      }
    }
    return nil
  }

  /// The input whose default takes part in a condition or in the conditions that it names.
  private func defaultedInput(behind condition: Item, seen: inout Set<String>) -> String? {
    guard let text = condition.text else {
      return condition.children.compactMap { defaultedInput(behind: $0, seen: &seen) }.first
    }
    if let input = variables.defaults[condition.place] { return input }
    guard let named = written.at("Conditions", text), seen.count < TemplateFiles.deepest, seen.insert(text).inserted
    else { return nil }
    return defaultedInput(behind: named, seen: &seen)
  }
}
