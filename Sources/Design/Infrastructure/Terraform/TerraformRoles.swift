import Documents
import GraphFile

/// Which Terraform resources and modules can hold functions, queues or their wiring.
enum TerraformRoles {
  private static let wiring = """
    _event_source_mapping _topic_subscription _event_target _bucket_notification _pipes_pipe _scheduler_schedule \
    _event_invoke_config _redrive_policy _gateway_integration _apigatewayv2_integration _function_url _topic_rule
    """.pieces(" ")
  private static let harmlessWords = Set(
    """
    vpc vpn network subnet subnets nat label labels tags naming dns route53 acm certificate cert iam oidc role roles \
    policy kms secret secrets vault group firewall waf allow allowlist cloudfront cdn website rds aurora postgres \
    mysql redis elasticache ecr autoscaling alarm alarms alert alerts insights action dashboard budget budgets backup \
    athena bastion s3 bucket
    """.pieces(" "))
  private static let busyWords = Set(
    """
    lambda lambdas function functions sqs queue queues sns topic topics event events eventbridge notification \
    notifications notify sfn stream kinesis pubsub servicebus worker service pipeline forwarder
    """.pieces(" "))

  static func kind(of type: String) -> Resource.Kind {
    Resource(id: "", name: "", type: TerraformWords.types[type] ?? type, key: .nothing, values: .nothing).kind
  }

  static func isWiring(_ type: String) -> Bool { wiring.contains(where: type.hasSuffix) }

  static func matters(_ type: String) -> Bool { isWiring(type) || ![.other, .table, .bucket].contains(kind(of: type)) }

  /// An ARN for something that is known only by a name such as `alerts_topic_arn`; nil if that tells no channel.
  static func arn(forChannel name: String) -> String? {
    let prefixes = [
      "queue": "sqs:::", "sqs": "sqs:::", "topic": "sns:::", "sns": "sns:::", "bus": "events:::event-bus/",
      "kinesis": "kinesis:::stream/", "lambda": "", "function": "",
    ]
    let prefix = name.pieces(".").flatMap(\.nameWords).compactMap { prefixes[$0] }.last ?? ""
    return prefix.isEmpty ? nil : "arn:aws:\(prefix)\(Resource.validName(name))"
  }

  static func isLocal(_ source: String) -> Bool { source.hasPrefix("./") || source.hasPrefix("../") || source == ".." }

  /// True if the name of a remote module, and of no folder in it, tells that it is about networks, access or the like.
  static func isHarmless(_ source: String) -> Bool {
    let whole = String((source.after("://") ?? source).prefix { $0 != "?" })
    let package = whole.split(separator: "//").first.map(String.init) ?? whole
    let steps = package.removing(suffix: ".git").pieces("/:")
    // The address of a registry module ends in its provider.
    let isRegistry = ["aws", "google", "azurerm", "azure", "null"].contains(steps.last)
    let name = whole.after("//")?.pieces("/").last ?? steps.dropLast(isRegistry ? 1 : 0).last ?? ""
    let words = name.lowercased().pieces("-_.")
    return words.contains(where: harmlessWords.contains) && !words.contains(where: busyWords.contains)
  }
}
