import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// HW110: a message broker that silently drops a record at its delivery limit.
enum SilentDrop: Rule {
  static let guide = RuleGuide(
    code: "HW110", title: "product drops what keeps failing", grade: .warning,
    what: """
      A channel with a `product` has a delivery limit and no `dlq`. A node with `skip_poison: drop` is exempt, because \
      it drops records on purpose. So is a reader that does not ask for a failed record again, as with `on_error: \
      skip` or `skip_rest`.
      """,
    onPlatform: .init(
      what: """
        A warning with the code `LOST` if events are discarded at a retry limit, because there is no destination for \
        failures. A function that only schedules, logs or alarms start is exempt: it gets a note if it has no alarm, \
        unless it runs more than twice a day. Without `expect`, one that only buckets start gets a note if an alarm \
        watches its errors, and it has no `effect` without a key. With `expect`, the other channels are checked as in \
        a graph file.
        """,
      why: """
        S3, SNS and EventBridge invoke a function asynchronously. Lambda tries such an event 3 times within a few \
        minutes, and then discards it. The dead-letter queue of a rule or subscription does not get it.
        """,
      fix: """
        Give the function a destination for failures: \(PlatformSetting.onFailure.allNames). In \
        CloudFormation it belongs \
        in an `\(PlatformSetting.invokeConfig.rawValue)`, in SAM under `EventInvokeConfig`, and in Terraform in an \
        \(PlatformSetting.invokeConfig.name(in: .terraform)). For a stream, it belongs to the event source mapping.
        """),
    why: """
      The limit is a default that appears in no configuration. A database outage of a few minutes uses it up, and the \
      record is deleted. The queue is empty and looks healthy.
      """,
    failing: """
      name: mails
      channels:
        mails: {product: lambda_async}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {kind: function, trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    passing: """
      name: mails
      channels:
        mails: {product: lambda_async, dlq: true, redrive: messaging}
      nodes:
        web: {kind: client, do: [{send: mails}]}
        mailer: {kind: function, trigger: mails, do: [{effect: email, key: order_id}]}
      expect: {once: [email]}
      """,
    fix: "add `dlq: true` with a `redrive` owner; set `skip_poison: drop` if the loss is intended",
    references: [
      "AWS Lambda, Errors of asynchronous invocations: "
        + "https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html"
    ],
    cause: .failure, blame: .noDeadLetters,
    anomalies: [.lost], remedies: [.deadLetters])

  static func findings(in design: Design) -> [Finding] {
    design.graph.channelIDs.compactMap { id in
      let channel = design.graph[id]
      let dropping = design.index.consumptions(of: id).filter { consumption in
        consumption.limit?.then == .drop && consumption.node.poisonPolicy == nil && !consumption.reader.skipsFailures
          && (consumption.returnsAfterFailure || channel.counts == .calls)
      }
      guard let product = channel.product, let first = dropping.first, let limit = first.limit else { return nil }
      let deliveries = limit.deliveries == 1 ? "one delivery" : "\(limit.deliveries) deliveries"
      return Finding(
        channel.name, "`\(product)` silently drops a record of `\(channel.name)` after \(deliveries)",
        at: .channel(id, key: "product"), names: dropping.map(\.node.name),
        related: [.init(design.trigger(of: first.handler), "this consumer never receives it again")],
        fix: channel.deadLetterCode(for: first.node).map { "\(guide.fix). \($0)" })
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    let lost = imported.readersWithoutDeadLetters.compactMap { reading -> Finding? in
      guard let limit = reading.limit, reading.node.kind != .external else { return nil }
      guard !imported.carriesNoWork(reading.channel) else { return nil }
      let isGuess = imported.isGuess(imported.mapping(of: reading, "max_deliveries"))
      let times = isGuess ? "for too long" : limit.deliveries == 1 ? "once" : "\(limit.deliveries) times"
      return imported.finding(
        aboutFailuresOf: reading,
        "an event on which `\(reading.node.name)` fails \(times) is discarded: by default failures have no destination",
        code: AnomalyCode.lost.rawValue,
        fix: advice(for: reading, imported))
    }
    guard imported.hasGoals else { return lost }
    let known = Set(lost.map(\.subject) + imported.graph.channels.filter(imported.carriesNoWork).map(\.name))
    return lost + findings(in: imported.design).filter { !known.contains($0.subject) }
  }

  private static func advice(for reading: Consumption, _ imported: ImportedDesign) -> String {
    let channel = reading.channel
    if channel.kind == .queue {
      let format = imported.format(at: .channel(reading.reader.channel))
      return "give the function a destination for failures: \(PlatformSetting.failureDestination(in: format))"
    }
    guard channel.isOrdered || channel.product != nil else {
      return "let it retry, from a subscription with a dead-letter topic"
    }
    return "give the event source a destination for failures: "
      + imported.word(.onFailure, at: imported.mapping(of: reading))
  }
}
