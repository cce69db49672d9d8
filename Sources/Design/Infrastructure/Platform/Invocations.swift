import Documents
import GraphFile

/// Why a function is invoked asynchronously, which decides whether anything is lost with a failed event.
enum Invocation: Equatable {
  /// The event is work: nothing else has its content.
  case work
  /// The event names an object, which stays in its bucket.
  case object
  /// A schedule. A rare one fires at most twice a day, or is not known.
  case tick(isRare: Bool)
  /// Logs, or a notification about the system itself. `topic` is set if others could publish work there too.
  case monitoring(topic: String?)

  /// The EventBridge sources that report on builds, deployments, security and health.
  private static let monitoringSources = """
    cloudwatch health codepipeline codebuild codedeploy cloudformation config securityhub guardduty inspector2 \
    trustedadvisor budgets ce backup signin access-analyzer macie ecr acm
    """.pieces(" ").map { "aws." + $0 }

  /// For a `rate(…)`, `cron(…)` or `at(…)` expression.
  init(schedule: Item?) {
    let fields = (schedule?.texts.first ?? "").lowercased().pieces("() ")
    if fields.first == "at" {
      self = .work
    } else if fields.first == "rate", fields.count == 3, let count = Int(fields[1]) {
      let isOften = fields[2].hasPrefix("minute") && count < 720 || fields[2].hasPrefix("hour") && count < 12
      self = .tick(isRare: !isOften)
    } else if fields.first == "cron", fields.count > 2 {
      self = .tick(isRare: !fields[2].contains(where: "*/-".contains) && fields[2].pieces(",").count <= 2)
    } else {
      self = .tick(isRare: true)
    }
  }

  /// For an EventBridge event pattern.
  init(pattern: Item) {
    let sources = pattern["source"]?.texts ?? []
    guard sources != ["aws.s3"] || pattern["detail-type"]?.texts != ["Object Created"] else {
      self = .object
      return
    }
    self = !sources.isEmpty && sources.allSatisfy(Self.monitoringSources.contains) ? .monitoring(topic: nil) : .work
  }
}

extension PlatformDesign {
  /// Marks the functions whose asynchronous events are no work, so that discarding one is not reported as a loss.
  ///
  /// The mark is a guessed `redrive` on the queue of events. Where a failure may still go unnoticed, a note says so.
  func excuseHousekeeping(_ alarms: Alarms) {
    let all = Item.nothing.list((nodes.pairs + channels.pairs).map(\.value) + overlay.root.all("nodes"))
    let written = Set(["send", "publish", "dlq"].flatMap(all.everything).flatMap(\.texts) + forwards.map(\.to))
    let tokens = catalog.resources.flatMap { catalog.declared($0.values["ServiceToken"]) }.map(\.id)
    let alarmTopics = alarms.topics.union(tokens)
    let quiet = Set(catalog.resources.filter { alarmTopics.contains($0.id) }.map(\.name))
    func isWork(_ invocation: Invocation) -> Bool {
      guard case .monitoring(let topic?) = invocation else { return invocation == .work || invocation == .object }
      let isNamedSo = topic.nameWords.contains { ["alarm", "alarms", "alert", "alerts"].contains($0) }
      // Whatever a function publishes to the topic of the alarms is an alarm too.
      return !quiet.contains(topic) && (!isNamedSo || written.contains(topic))
    }
    for function in workers where function.kind == .function {
      let queue = function.name.asyncQueue
      guard let causes = invocations[function.name], !written.contains(queue), let own = channels[queue],
        own["dlq"] == nil
      else { continue }
      guard !causes.contains(where: isWork) else {
        if causes.allSatisfy({ $0 == .object || !isWork($0) }) { excuseWatchedObjects(of: function, alarms) }
        continue
      }
      let isScheduled = causes.allSatisfy { if case .tick = $0 { true } else { false } }
      change(queue, ["redrive": function.key.word(isScheduled ? "its next run" : "nobody, for monitoring").guessed])
      guard !isScheduled || !causes.contains(.tick(isRare: false)), !alarms.mayWatch(function) else { continue }
      files.caution(
        isScheduled
          ? "`\(function.name)` runs on a rare schedule and has no alarm: a failed run goes unnoticed until the next"
          : "`\(function.name)` gets logs or notifications and has no alarm: those on which it fails are discarded",
        at: function.key, hint: "add an alarm (\(word(.alarm, at: function.key))) on its `Errors`")
    }
  }

  /// A discarded event of a bucket is not lost for good if an alarm tells of the failure: its object is still there.
  private func excuseWatchedObjects(of function: Resource, _ alarms: Alarms) {
    // The mark would also excuse a guessed effect that can happen twice.
    let hasEffect = nodes[function.name]?.all("do").contains { $0["effect"] != nil && $0["key"] == nil } == true
    guard !overlay.hasGoals, !hasEffect, let alarm = alarms.onErrors(of: function) else { return }
    change(function.name.asyncQueue, ["redrive": alarm.key.word("the alarm \(alarm.name)").guessed])
    files.caution(
      "an event on which `\(function.name)` keeps failing is discarded: an alarm may fire, but an operator has "
        + "to find its object in the bucket",
      at: function.key,
      hint: "give the function a destination for failures: "
        + PlatformSetting.failureDestination(in: format(of: function.key)))
  }
}
