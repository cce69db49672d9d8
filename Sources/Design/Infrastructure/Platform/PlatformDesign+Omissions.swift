import Documents
import GraphFile

/// Notes on the resources that the design leaves out. Most types cannot matter, and get none.
extension PlatformDesign {
  /// Words in the types that can hold functions, queues or their wiring.
  private static let hidingTypes = """
    cloudformation_stack google_cloudfunctions_function google_cloud_tasks_queue google_eventarc_trigger \
    google_workflows_workflow function_app azurerm_storage_queue azurerm_eventgrid_event_subscription \
    azurerm_eventgrid_system_topic_event_subscription azurerm_eventhub_consumer_group ::MODULE
    """.pieces(" ")
  /// Words in the types that run code or carry records, but not as a queue does. In lower case, without punctuation.
  private static let activeTypes = """
    graphqlapi appsyncapi firehosedeliverystream kinesisanalytics batchjobqueue gluejob dmsreplicationtask mwaa \
    apprunnerservice elasticbeanstalkenvironment cloudrunservice cloudrunv2 kubernetesdeployment
    """.pieces(" ")
  /// Words in the types that may name a function or channel, and yet neither invoke, feed nor read it.
  private static let passiveTypes = """
    iam policy permission logs cloudwatch kms ssm secret output lambda sqs sns s3 apigateway scheduler events ecs \
    autoscaling codedeploy codebuild codepipeline codestar budgets backup eventsubscription cloudtrail \
    cloudfront custom \
    cloudformation connector null terraformdata local monitor alert dashboard grafana github \
    resourcegroups kinesisstream
    """.pieces(" ")

  /// - Parameter resources: those that declare no node, channel or trigger that the design has.
  func noteOmissions(_ resources: [Resource]) {
    var types = Parts()
    for resource in resources where matters(resource) {
      types[resource.type] = resource.key.list((types[resource.type]?.children ?? []) + [resource.key])
    }
    for type in types.pairs {
      let lines = type.value.children.map { String(files.line(of: $0)) }
      let message =
        "the type \(type.key.kindText) is not read (line\(lines.count == 1 ? "" : "s") "
        + "\(lines.joined(separator: ", ")))"
      if Self.hidingTypes.contains(where: { type.name.contains($0) }) {
        files.unread(
          message, at: type.key, hint: "add its functions and queues to headway.yaml, under `nodes` and `channels`")
      } else {
        files.note(message, at: type.key)
      }
    }
  }

  private func matters(_ resource: Resource) -> Bool {
    let type = resource.type.lowercased().filter { $0.isLetter || $0.isNumber }
    if Self.hidingTypes.contains(where: { resource.type.contains($0) }) { return true }
    if Self.activeTypes.contains(where: { type.contains($0) }) { return true }
    guard !Self.passiveTypes.contains(where: { type.contains($0) }) else { return false }
    // Only references count: a mere name often equals that of a function by convention.
    let references = resource.values.texts.filter { !Resource.references(in: $0).isEmpty }.map(resource.key.word)
    return catalog.declared(resource.key.list(references)).contains { ![.other, .table, .bucket].contains($0.kind) }
  }

  /// Notes an event source of an unknown type. Only one that queues its events can hide a loss or a repeat.
  func noteOmission(ofEvent type: String, at key: Item) {
    let message = "events of the type `\(shortened(type))` are not read"
    let awaited = ["cloudfront", "alexa", "cognito", "authorizer", "appsync", "alb", "http", "api", "websocket"]
    guard !awaited.contains(where: type.lowercased().hasPrefix) else { return files.note(message, at: key) }
    files.unread(
      message, at: key, hint: "add the source to headway.yaml under `channels`, and as the function's `trigger`")
  }
}
