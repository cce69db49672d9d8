import Documents
import GraphFile

/// What the alarms and monitors of the infrastructure files watch.
struct Alarms {
  /// How an alarm relates to a resource, from the least useful to the most.
  enum Watch: Comparable {
    /// Its metric does not count dead letters.
    case blind
    /// Its dimension is not known, so it may watch this resource or another; or only some deployments have it.
    case possible
    /// It has no action, or its actions are off.
    case silent
    case certain
  }

  private static let depthMetrics = ["ApproximateNumberOfMessagesVisible", "ApproximateAgeOfOldestMessage"]
  private static let trafficMetrics = ["NumberOfMessages", "SentMessageSize", "NumberOfEmptyReceives"]
  /// Words in the types of other vendors' monitors.
  private static let monitors = ["monitor", "alert", "alarm", "grafana_rule", "detector"]

  private let catalog: Catalog
  /// The alarms that name each resource, by its id.
  private var named: [String: [Resource]] = [:]
  /// The alarms that name no resource of the files for certain.
  private var vague: [Resource] = []
  /// The alarms on logged errors, by the function's id.
  private var logAlarms: [String: Resource] = [:]
  /// True if something reacts to the state of alarms, which then need no actions of their own.
  private let isRelayed: Bool

  init(_ catalog: Catalog, _ files: TemplateFiles) {
    self.catalog = catalog
    isRelayed =
      !catalog.all("AWS::CloudWatch::CompositeAlarm", "aws_cloudwatch_composite_alarm").isEmpty
      || catalog.all("AWS::Events::Rule").contains {
        files.object($0.values["EventPattern"])?.texts.contains("aws.cloudwatch") == true
      }
    for alarm in catalog.resources + catalog.optionalAlarms where alarm.kind == .other && Self.isAlarm(alarm.type) {
      let dimensions = alarm.key.list(alarm.values.everything(named: "Dimensions"))
      let scope =
        dimensions.children.isEmpty ? alarm.values.without("AlarmActions", "OKActions", "OkActions") : dimensions
      let watched = [.queue, .topic, .stream, .function].flatMap { kind in
        catalog.declared(scope, kind).filter { $0.kind == kind }
      }
      for resource in watched { named[resource.id, default: []].append(alarm) }
      if watched.isEmpty, dimensions.children.isEmpty || dimensions.hasUnknowns { vague.append(alarm) }
    }
    findLogAlarms()
  }

  private mutating func findLogAlarms() {
    let alarms = catalog.all("AWS::CloudWatch::Alarm").filter(notifies)
    for filter in catalog.all("AWS::Logs::MetricFilter", "aws_cloudwatch_log_metric_filter") {
      let pattern = (filter.values["FilterPattern"] ?? filter.values["Pattern"])?.text?.lowercased() ?? ""
      let metrics = (filter.values["MetricTransformations"] ?? filter.values["MetricTransformation"])?.all() ?? []
      let names = metrics.compactMap { ($0["MetricName"] ?? $0["Name"])?.text }
      let spaces = metrics.compactMap { ($0["MetricNamespace"] ?? $0["Namespace"])?.text }
      // A minus excludes a term.
      let terms = pattern.pieces(" ").filter { !$0.hasPrefix("-") }
      guard
        terms.contains(where: { term in ["error", "exception", "fatal", "critical"].contains(where: term.contains) }),
        let alarm = alarms.first(where: { alarm in
          let isInSpace =
            spaces.isEmpty
            || alarm.values.everything(named: "Namespace").flatMap(\.texts).contains(where: spaces.contains)
          return alarm.values.everything(named: "MetricName").contains { metric in
            isInSpace && names.contains(metric.text ?? "") || catalog.declared(metric).contains { $0.id == filter.id }
          }
        })
      else { continue }
      for function in functions(loggingTo: filter.values["LogGroupName"]) { logAlarms[function.id] = alarm }
    }
  }

  /// A log group is named after its function, directly or in a resource of its own.
  private func functions(loggingTo group: Item?) -> [Resource] {
    let names = [group] + catalog.declared(group).map { $0.values["LogGroupName"] ?? $0.values["Name"] }
    return names.compactMap { $0 }.flatMap { name in
      catalog.declared(name, .function) + catalog.declared(name.text?.pieces("/").last.map(name.word), .function)
    }.filter { $0.kind == .function }
  }

  static func isAlarm(_ type: String) -> Bool {
    type == "AWS::CloudWatch::Alarm"
      || !type.hasPrefix("AWS::") && !type.hasPrefix("aws_") && monitors.contains { type.lowercased().contains($0) }
  }

  /// The most useful alarm on a queue or topic that takes dead letters.
  ///
  /// - Parameter isRedriven: true if SQS moves messages into it, which its metrics do not count as sent.
  func watch(onDeadLettersIn channel: Resource, isRedriven: Bool) -> (alarm: Resource, watch: Watch)? {
    let own = (named[channel.id] ?? []).map { alarm -> (alarm: Resource, watch: Watch) in
      let isBlind = isRedriven && mentions(alarm, Self.trafficMetrics) && !mentions(alarm, Self.depthMetrics)
      return (alarm, isBlind ? .blind : alarm.key.origin == .guess ? .possible : notifies(alarm) ? .certain : .silent)
    }
    let other = vague.first { channel.kind == .queue && mentions($0, Self.depthMetrics + ["aws.sqs."]) }
    return (own + [other].compactMap { $0.map { ($0, .possible) } }).max { $0.watch < $1.watch }
  }

  /// True if an alarm names the function, or may cover it: one on all functions, or on a metric of its own making.
  func mayWatch(_ function: Resource) -> Bool {
    named[function.id] != nil
      || vague.contains { alarm in
        let spaces = alarm.values.everything(named: "Namespace").flatMap(\.texts)
        return spaces.contains { $0 == "AWS/Lambda" || !$0.hasPrefix("AWS/") }
      }
  }

  /// An alarm that fires when the function fails: its own, or one that may be on all functions.
  func onErrors(of function: Resource) -> Resource? {
    let all = vague.filter { mentions($0, ["AWS/Lambda", "aws.lambda."]) }
    return ((named[function.id] ?? []) + all).first {
      notifies($0) && mentions($0, ["Errors", "AsyncEventsDropped", "aws.lambda.errors"])
    }
  }

  /// As `onErrors`, but only with the metric that counts each failed invocation.
  func onEachError(of function: Resource) -> Resource? {
    ((named[function.id] ?? []) + vague).first { alarm in
      let spaces = alarm.values.everything(named: "Namespace").flatMap(\.texts)
      let metrics = alarm.values.everything(named: "MetricName").flatMap(\.texts)
      return notifies(alarm)
        && (spaces.contains("AWS/Lambda") && metrics.contains("Errors") || mentions(alarm, ["aws.lambda.errors"]))
    }
  }

  /// An alarm on the metric of a filter that counts the errors in the function's log.
  func onLoggedErrors(of function: Resource) -> Resource? { logAlarms[function.id] }

  /// An alarm that fires when a message stays in the queue.
  func onAge(of queue: Resource) -> Resource? {
    named[queue.id]?.first { notifies($0) && mentions($0, ["ApproximateAgeOfOldestMessage"]) }
  }

  /// True if an alarm tells when the reader of a stream falls behind. `resource` is either of the two.
  func watchesLag(of resource: Resource) -> Bool {
    named[resource.id]?.contains { mentions($0, ["IteratorAge", "OffsetLag"]) } == true
  }

  /// The ids of the topics to which alarms and other monitoring services publish.
  var topics: Set<String> {
    let notifiers = ["CloudWatch::", "Budgets::", "CodeStarNotifications::", "EventSubscription", "aws_budgets_"]
    let senders = catalog.resources.filter { resource in
      Self.isAlarm(resource.type) || (notifiers + ["_event_subscription"]).contains { resource.type.contains($0) }
    }
    let values = senders.map { $0.values.without("Dimensions", "Metrics", "MetricQuery", "DashboardBody") }
    return Set(values.flatMap { catalog.declared($0, .topic) }.filter { $0.kind == .topic }.map(\.id))
  }

  private func notifies(_ alarm: Resource) -> Bool {
    isRelayed || alarm.type != "AWS::CloudWatch::Alarm"
      || !alarm.values.all("AlarmActions").isEmpty && alarm.values["ActionsEnabled"]?.isOff != true
  }

  private func mentions(_ alarm: Resource, _ metrics: [String]) -> Bool {
    let prose = ["AlarmName", "AlarmDescription", "Tags"]
    let texts = alarm.values.entries().filter { !prose.contains($0.name) }.flatMap(\.value.texts)
    return texts.contains { text in metrics.contains { text.contains($0) } }
  }
}

extension Item {
  /// True if a part of this value is known only at deploy time.
  var hasUnknowns: Bool { isFaulty || text?.contains("${") == true || children.contains(where: \.hasUnknowns) }
}
