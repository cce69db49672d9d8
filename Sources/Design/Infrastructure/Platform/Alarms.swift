import Documents
import GraphFile

/// What the alarms and monitors of the infrastructure files watch.
struct Alarms {
  /// How an alarm relates to a resource, from the least useful to the most.
  enum Watch: Comparable {
    /// It has an `AlarmFlaw`.
    case blind
    /// Its metric math is not understood, so it may never fire.
    case unverified
    /// Its dimension or metric is not known, so it may watch something else; or only some deployments have it.
    case possible
    /// It has no action, or its actions are off. That is no flaw: often only production turns them on.
    case silent
    case certain
  }

  typealias Watcher = (alarm: Resource, watch: Watch, flaw: AlarmFlaw?)

  /// Words in the types of other vendors' monitors.
  private static let monitors = ["monitor", "alert", "alarm", "grafana_rule", "detector"]

  private let catalog: Catalog
  /// The metrics that name each resource, by its id.
  private var named: [String: [AlarmMetric]] = [:]
  /// The metrics that name no resource of the files for certain.
  private var vague: [AlarmMetric] = []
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
    let alarms = (catalog.resources + catalog.optionalAlarms).filter { $0.kind == .other && Self.isAlarm($0.type) }
    for metric in alarms.flatMap(AlarmMetric.all) {
      let dimensions = metric.alarm.key.list(metric.dimensions.map(\.value))
      let scope =
        dimensions.children.isEmpty ? metric.values.without("AlarmActions", "OKActions", "OkActions") : dimensions
      let watched = [.queue, .topic, .stream, .function].flatMap { kind in
        catalog.declared(scope, kind).filter { $0.kind == kind }
      }
      for resource in watched { named[resource.id, default: []].append(metric) }
      if watched.isEmpty, dimensions.children.isEmpty || dimensions.hasUnknowns { vague.append(metric) }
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
      for function in functions(loggingTo: filter.values["LogGroupName"])
      where AlarmMetric.all(of: alarm).contains(where: { $0.thresholdFlaw(for: function) == nil }) {
        logAlarms[function.id] = alarm
      }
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
  func watch(onDeadLettersIn channel: Resource, isRedriven: Bool) -> Watcher? {
    func watcher(_ metric: AlarmMetric, isSure: Bool) -> Watcher {
      let flaw =
        metric.dataFlaw(for: channel.kind, in: catalog) ?? metric.countingFlaw(
          for: channel.kind, isRedriven: isRedriven)
        ?? metric.thresholdFlaw(for: channel)
      let watch: Watch = notifies(metric.alarm) ? .certain : .silent
      return (metric.alarm, flaw != nil ? .blind : isSure ? watch : .possible, flaw)
    }
    let own = (named[channel.id] ?? []).map { metric -> Watcher in
      let isOpen =
        metric.isCustom || metric.name == nil && metric.values["MetricName"] != nil
        || metric.dimensions.contains { !$0.value.textAroundReferences.isEmpty }
      let isSure = metric.alarm.key.origin != .guess && !(isOpen && metric.alarm.isCloudWatchAlarm)
      var found = watcher(metric, isSure: isSure)
      if found.flaw == nil, metric.isUnverified { found.watch = metric.isSelected ? .possible : .unverified }
      return found
    }
    let others = (channel.kind == .queue ? vague : []).compactMap { metric -> Watcher? in
      let isOnQueue =
        metric.values["Namespace"]?.text == "AWS/SQS"
        || metric.namespace == nil && metric.dimensions.contains { $0.name == "QueueName" }
      let isOpen = metric.name == nil && isOnQueue
      guard isOpen || metric.isOne(of: AlarmMetric.depths + ["aws.sqs."]) else { return nil }
      let found = watcher(metric, isSure: false)
      // With an unknown dimension, it may be a sound alarm on another queue.
      return found.flaw == nil || metric.dimensions.isEmpty ? found : nil
    }
    return (own + others).max { $0.watch < $1.watch }
  }

  /// True if an alarm names the function, or may cover it: one on all functions, or on a metric of its own making.
  func mayWatch(_ function: Resource) -> Bool {
    let all = vague.filter { $0.values["Namespace"]?.text.map { $0 == "AWS/Lambda" || !$0.hasPrefix("AWS/") } == true }
    return ((named[function.id] ?? []) + all).contains { $0.dataFlaw(for: .function, in: catalog) == nil }
  }

  /// An alarm that fires when the function fails: its own, or one that may be on all functions.
  func onErrors(of function: Resource) -> Resource? {
    let all = vague.filter { $0.namespace == "AWS/Lambda" || $0.isOne(of: ["AWS/Lambda", "aws.lambda."]) }
    return working(["Errors", "AsyncEventsDropped", "aws.lambda.errors"], of: function, or: all).map(\.alarm)
      .first(where: notifies)
  }

  /// As `onErrors`, but only with the metric that counts each failed invocation.
  func onEachError(of function: Resource) -> Resource? {
    working(["Errors", "aws.lambda.errors"], of: function, or: vague).first {
      notifies($0.alarm) && ($0.namespace == "AWS/Lambda" || $0.isOne(of: ["aws.lambda.errors"]))
    }?.alarm
  }

  /// An alarm on the metric of a filter that counts the errors in the function's log.
  func onLoggedErrors(of function: Resource) -> Resource? { logAlarms[function.id] }

  /// An alarm that fires when a message stays in the queue.
  func onAge(of queue: Resource) -> Resource? {
    working([AlarmMetric.age, AlarmMetric.age + "InQuietGroups"], of: queue).map(\.alarm).first(where: notifies)
  }

  /// True if an alarm tells when the reader of a stream falls behind. `resource` is either of the two.
  func watchesLag(of resource: Resource) -> Bool {
    let ofStream = ["GetRecords.IteratorAgeMilliseconds", "GetRecords.IteratorAge", "IteratorAgeMilliseconds"]
    return !working(resource.kind == .stream ? ofStream : ["IteratorAge", "OffsetLag"], of: resource).isEmpty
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
    isRelayed || !alarm.isCloudWatchAlarm
      || !alarm.values.all("AlarmActions").isEmpty && alarm.values["ActionsEnabled"]?.isOff != true
  }

  /// The metrics with these names, of the resource or among `others`, whose alarm fires when they rise.
  private func working(_ names: [String], of resource: Resource, or others: [AlarmMetric] = []) -> [AlarmMetric] {
    ((named[resource.id] ?? []) + others).filter {
      $0.isOne(of: names) && $0.dataFlaw(for: resource.kind, in: catalog) ?? $0.thresholdFlaw(for: resource) == nil
    }
  }
}

extension Item {
  /// True if a part of this value is known only at deploy time.
  var hasUnknowns: Bool { isFaulty || text?.contains("${") == true || children.contains(where: \.hasUnknowns) }
}
