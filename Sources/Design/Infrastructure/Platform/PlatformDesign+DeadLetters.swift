import Documents
import GraphFile

/// Finds out who looks after dead letters, and which subscribed queues can get no messages at all.
extension PlatformDesign {
  /// Notes a function's own failure destination if it is unused, or if it may be mistaken for that of an event source.
  func noteIdleDestinations() {
    for function in workers {
      let sources = nodes[function.name]?.entries("trigger").filter { $0.name != function.name.asyncQueue } ?? []
      guard !sources.isEmpty, let own = ownDestination(of: function) else { continue }
      var note = Diagnostic(
        note: "the \(own.noun) of `\(function.name)` gets nothing from the queue or stream that it reads: it is for "
          + "asynchronous calls", topic: .caution, hint: nil)
      // The settings of a channel outside the files are not known.
      let known = sources.filter { !isQueue($0.name) || channels[$0.name]?.origin != .guess }
      if let open = known.first(where: { $0.value["dlq"] ?? channels[$0.name]?["dlq"] == nil }) {
        let setting = word(isQueue(open.name) ? .redrivePolicy : .onFailure, at: own.key)
        note.hint = "set \(setting) at \(isQueue(open.name) ? "`\(open.name)`" : "the event source") instead"
        note.isMinor = false
        note.names = [function.name]
      } else if channels[function.name.asyncQueue] != nil {
        continue
      }
      files.remark(note, at: own.key)
    }
  }

  /// What takes the failures of a function's asynchronous invocations.
  func ownDestination(of function: Resource) -> (noun: String, key: Item, value: Item)? {
    if let own = function.values.pair("DeadLetterQueue") ?? function.values.pair("DeadLetterConfig") {
      return ("dead-letter queue", own.key, own.value)
    }
    return invokeConfig(of: function)?.all("DestinationConfig").first?.pair("OnFailure").map {
      ("failure destination", $0.key, $0.value)
    }
  }

  /// Records the queue that takes what a rule or subscription cannot deliver. The design has no such edge.
  func keepUndelivered(in destination: Item?) {
    undelivered += catalog.declared(destination, .queue).filter { $0.kind == .queue }
  }

  /// Gives a `redrive` owner to each dead-letter queue that has an alarm, or a worker that may read it.
  func findOwners(_ alarms: Alarms) {
    let parked = Set((nodes.pairs + channels.pairs).flatMap { $0.value.everything(named: "dlq") }.flatMap(\.texts))
    let redriven = Set(
      channels.pairs.filter { $0.value["product"]?.text == "sqs" || $0.value["product"]?.text == "sqs_fifo" }.compactMap
      { $0.value["dlq"]?.text })
    let rejected = Set(undelivered.map(\.name))
    let read = Set(
      (nodes.pairs.map(\.value) + overlay.root.all("nodes")).flatMap { $0.everything(named: "trigger") }
        .flatMap { $0.all() }.flatMap { $0.pairs?.map(\.name) ?? $0.texts })
    let idle = workers.compactMap(ownDestination).flatMap { catalog.declared($0.value, .queue) }.map(\.name)
    let polled = checkPolledQueues(besides: parked.union(rejected).union(idle), read: read)
    let polledOut = Set(polled.compactMap { channels[$0]?["dlq"]?.text })
    let readers = parked.isEmpty && rejected.isEmpty ? [:] : occasionalReaders()
    let names = catalog.outputs.keys.sorted().filter { $0.pieces("/").last?.lowercased().contains("name") == true }
    let stored = catalog.all("AWS::SSM::Parameter", "aws_ssm_parameter").filter {
      ($0.name + " " + ($0.values["Name"]?.text?.pieces("/").last ?? "")).nameWords.contains("name")
    }
    let passed =
      catalog.handedOver + names.compactMap { catalog.outputs[$0] } + stored.compactMap { $0.values["Value"] }
    let handedOver = Set(catalog.declared(Item.nothing.list(passed), .queue).map(\.id))
    for channel in catalog.resources where channel.kind == .queue || channel.kind == .topic {
      let name = channel.name
      let found = alarms.watch(onDeadLettersIn: channel, isRedriven: redriven.contains(name))
      // An alarm on a queue says nothing about its dead letters, but a `redrive` would.
      if let found, found.watch == .certain, parked.contains(name) || channels[name]?["dlq"] == nil {
        change(name, ["redrive": found.alarm.key.word("the alarm \(found.alarm.name)")])
      }
      guard parked.contains(name) || rejected.contains(name), !read.contains(name),
        channels[name]?["redrive"] ?? overlay.entry("channels", channel)?["redrive"] == nil
      else { continue }
      if let found { note(found, on: name) }
      if let found, found.watch >= .possible {
        change(name, ["redrive": found.alarm.key.word("the alarm \(found.alarm.name)").guessed])
      } else if let reader = readers[channel.id] {
        change(name, ["redrive": reader.key.word(reader.name).guessed])
        files.note("guess: `\(reader.name)` handles the dead letters in `\(name)`", at: reader.key.guessed)
      } else if found == nil, handedOver.contains(channel.id) {
        change(name, ["redrive": channel.key.word("the stack that gets its name").guessed])
        files.caution(
          "the dead letters in `\(name)` have no consumer and no alarm here, but another stack or module gets its name",
          at: channel.key, hint: "make sure that it has an alarm there")
      } else if !parked.contains(name) {
        reportUnwatched(channel)
      } else if polledOut.contains(name), !overlay.hasGoals {
        // The rule sees no consumer of the source, and would take it to be in other files.
        reportUnwatched(channel)
      }
    }
  }

  private func note(_ watcher: Alarms.Watcher, on queue: String) {
    let alarm = watcher.alarm
    func discount(_ message: String, hint: String) {
      var note = Diagnostic(note: message, topic: .caution, hint: hint)
      // The subject ties the note to the queue's HW104.
      (note.subject, note.isMinor) = (queue, false)
      files.remark(note, at: alarm.key)
    }
    switch watcher.watch {
    case .certain: break
    case .possible:
      files.note("guess: the alarm `\(alarm.name)` watches the dead letters in `\(queue)`", at: alarm.key.guessed)
    case .unverified:
      discount(
        "the alarm `\(alarm.name)` on the dead letters in `\(queue)` has metric math that was not verified",
        hint: "let the alarm `\(alarm.name)` watch the metric itself; or, if it fires when a dead letter arrives, "
          + "give `\(queue)` a `redrive` in the overlay")
    case .silent:
      files.caution("the alarm `\(alarm.name)` on the dead letters in `\(queue)` notifies nobody", at: alarm.key)
    case .blind:
      guard let flaw = watcher.flaw else { preconditionFailure("a blind alarm has a flaw") }
      discount(
        "the alarm `\(alarm.name)` cannot report the dead letters in `\(queue)`: \(flaw.reason)",
        hint: "correct the alarm `\(alarm.name)`: \(flaw.fix)")
    }
  }

  /// The workers that may empty a queue without being triggered by it, by the queue's id.
  private func occasionalReaders() -> [String: Resource] {
    let permissions = Permissions(catalog, files)
    var readers: [String: Resource] = [:]
    for worker in workers {
      // A policy often lists the dead-letter queue beside the queue that the worker reads, or allows everything.
      let own = (nodes[worker.name]?.entries("trigger") ?? []).compactMap { channels[$0.name]?["dlq"]?.text }
      for grant in permissions.grants(of: worker) where grant.item.text?.contains("*") != true {
        let moves = grant.action == "sqs:startmessagemovetask"
        guard moves || grant.action == "sqs:receivemessage" else { continue }
        for queue in grant.targets where moves || !own.contains(queue.name) { readers[queue.id] = worker }
      }
    }
    return readers
  }

  private func reportUnwatched(_ queue: Resource) {
    let remark = Diagnostic(
      code: "HW104", severity: .warning, subject: queue.name,
      message: "the dead letters in `\(queue.name)` have no consumer and no alarm",
      hint: PlatformSetting.alarmAdvice(on: queue.name, in: format(of: queue.key)))
    files.remark(remark, at: queue.key)
  }

  /// Gives a guessed `redrive` to a stream whose consumers all have an alarm on their lag, which pages an operator.
  /// Retrying without a limit is how a team keeps the order and loses nothing.
  func excuseWatchedStreams(_ alarms: Alarms) {
    let watched = Set(catalog.resources.filter { $0.kind == .stream && alarms.watchesLag(of: $0) }.map(\.name))
    var (excused, open): ([String], Set<String>) = ([], [])
    for worker in workers {
      for read in nodes[worker.name]?.entries("trigger") ?? [] where !isQueue(read.name) {
        let isWatched = watched.contains(read.name) || alarms.watchesLag(of: worker)
        // A `redrive` on the stream would also count for a reader's dead letters.
        if read.value["dlq"] != nil || read.value["max_deliveries"] == nil && !isWatched { open.insert(read.name) }
        if isWatched { excused.append(read.name) }
      }
    }
    for stream in excused where !open.contains(stream) {
      change(stream, ["redrive": channels[stream]?.word("the alarm on its lag").guessed])
    }
  }

  // MARK: Queue policies

  /// Reports the queues that a topic or rule sends to, although no queue policy allows anybody to.
  func checkQueuePolicies() {
    let policies = catalog.all("AWS::SQS::QueuePolicy", "AWS::SQS::QueueInlinePolicy", "aws_sqs_queue_policy")
    let named = policies.flatMap { $0.values.all("Queues") + $0.values.all("Queue") + $0.values.all("QueueUrl") }
    let covered = Set(named.flatMap { catalog.declared($0, .queue) }.map(\.id))
    // A connector generates a policy, and one whose queue is not known may belong to any.
    let isUncertain =
      named.count < policies.count || named.contains { $0.hasUnknowns && catalog.declared($0, .queue).isEmpty }
      || catalog.resources.contains { $0.type == "AWS::Serverless::Connector" || $0.values["Connectors"] != nil }
    guard !isUncertain else { return }
    for (queue, sender, item) in deliveries where queue.type == "AWS::SQS::Queue" && !covered.contains(queue.id) {
      guard queue.values["PolicyDocument"] == nil else { continue }
      let message = "`\(queue.name)` has no queue policy that lets \(sender) send to it: every message is dropped"
      let hint = "allow it `sqs:SendMessage` in a queue policy (\(word(.queuePolicy, at: item)))"
      guard !files.hasUnreadParts else {
        files.caution(message + ", unless the policy is in a part that was not read", at: item, hint: hint)
        continue
      }
      var remark = Diagnostic(code: "LOST", severity: .warning, subject: queue.name, message: message, hint: hint)
      remark.isMinor = false
      files.remark(remark, at: item)
    }
  }
}
