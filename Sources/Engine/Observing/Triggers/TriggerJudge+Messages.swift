import Primitives
import ProgressGraph
import Properties
import Results

/// Follows each message of a trigger to its readers: too many deliveries, PARKED, STUCK, and LOST by its offset.
extension TriggerJudge {
  struct Messages {
    /// True if a reader may still finish one.
    var isOpen = false
    /// True if the work on one cannot be tied to this trigger.
    var isHidden = false
    fileprivate var hiddenReaders: [HandlerID] = []
    /// The last delivery of each message that will not come again.
    var acknowledged: [Fact] = []
    fileprivate var parked: [ChannelID] = []
    /// Each is counted once for a trigger.
    fileprivate var reported: [Deviation] = []
  }

  func judgeMessages(_ effects: StandingEffects) -> Messages {
    var messages = Messages()
    let all = facts.filter { $0.channel != nil }
    guard !all.isEmpty else { return messages }
    findParked(in: all, &messages)
    // A broker that deduplicates makes one message of two sends with the same id.
    lazy var deliveredIDs = Set(all.lazy.filter { $0.kind == .delivery && $0.value != 0 }.map(\.value))
    for message in all.groups(by: \.sender) {
      let deliveries = message.filter { $0.kind == .delivery }
      var finished: [HandlerID] = []
      for own in deliveries.groups(by: { UInt64($0.handler?.raw ?? .max) }) {
        if let handler = own[0].handler, judge(own, of: message, &messages) { finished.append(handler) }
      }
      guard let send = message.first(where: { $0.kind == .send }), let channel = send.channel else {
        if finished.isEmpty, !deliveries.isEmpty { messages.isOpen = true }
        continue
      }
      if deliveries.isEmpty, deliveredIDs.contains(send.value) { continue }
      for queue in [channel] + design.index.subscribers(of: channel) {
        let readers = design.index.consumers(of: queue)
        let isShared = design.graph[queue].kind == .queue
        if messages.parked.contains(queue) || isShared && readers.contains(where: finished.contains) { continue }
        for reader in readers.prefix(isShared ? 1 : .max) where !finished.contains(reader) {
          let isDelivered = deliveries.contains { $0.handler == reader }
          judge(unfinished: send, in: queue, at: reader, isDelivered: isDelivered, &messages)
        }
      }
    }
    // The business key may have brought the work to the trigger. That accounts for one message.
    messages.isHidden = messages.hiddenReaders.contains {
      !effects.hasAll(of: $0) || hasSeveralMessages(for: $0, in: all)
    }
    return messages
  }

  private func hasSeveralMessages(for reader: HandlerID, in all: [Fact]) -> Bool {
    let sends = all.filter { $0.kind == .send && $0.channel.map(design.index.recipients)?.contains(reader) == true }
    return sends.count > 1 || sends.contains { $0.flags.contains(.batch) }
  }

  private func addOnce(_ deviation: Deviation, _ certainty: Certainty, _ fact: Fact, _ messages: inout Messages) {
    guard !messages.reported.contains(deviation) else { return }
    messages.reported.append(deviation)
    add(deviation, certainty, fact)
  }

  private func findParked(in all: [Fact], _ messages: inout Messages) {
    for fact in all {
      guard let channel = fact.channel else { continue }
      // A dead-letter queue may also be an ordinary destination.
      let isOrdinary = fact.kind == .send ? fact.step != nil : !design.index.publishers(to: channel).isEmpty
      let sources = fact.kind == .parked ? [channel] : isOrdinary ? [] : design.index.channels(parkingIn: channel)
      guard let source = sources.first else { continue }
      messages.parked = eachOnce(messages.parked + sources)
      let subject = AnomalySubject.channel(sources.count == 1 ? source : channel)
      let reader = design.index.consumers(of: source).first
      addOnce(.anomaly(.parked, subject, reader, nil), fact.root.certainty, fact, &messages)
    }
  }

  /// Judges the deliveries of one message to one handler, and returns true if it will not come again.
  private func judge(_ deliveries: [Fact], of message: [Fact], _ messages: inout Messages) -> Bool {
    let losesContext = deliveries[0].node.map { tally.nodes[$0.index].losesContext } ?? false
    let worked = deliveries.filter { $0.flags.isDisjoint(with: losesContext ? [.poll, .empty] : .poll) }
    guard let last = (worked.isEmpty ? deliveries : worked).max(by: { $0.time < $1.time }), let handler = last.handler,
      let channel = last.channel, let node = last.node
    else { return false }
    // A `receive` and a `process` span may both stand for one delivery.
    let spans = deliveries.groups { mixed(UInt64($0.source), $0.value) }.reduce(0) { max($0, $1.count) }
    let count = deliveries.reduce(spans) { max($0, Int($1.deliveryNumber)) }
    // A durable run and a stream job resume without another delivery.
    let resumes = design.graph[node].work == .durable || design.graph[node].kind == .stream
    let reader = design.graph.reader(handler, of: channel)
    let limit = resumes ? nil : reader.limit(at: design.graph[node])
    if let limit, count > limit.deliveries {
      let failures = worked.count { $0.result == .failed }
      let counted = [.all, .calls].contains(design.graph[channel].counts) ? count : 0
      let seen = design.graph[channel].counts == .failures ? failures : counted
      if seen > limit.deliveries {
        add(.tooManyDeliveries(node, channel), last.root.certainty, last, seen: seen, allowed: limit.deliveries)
      }
    }
    if worked.isEmpty || worked.contains(where: { $0.flags.contains(.batch) }) {
      messages.hiddenReaders.append(handler)
      return deliveries.contains { $0.result == .succeeded }
    }
    if messages.parked.contains(channel) { return true }
    let isExhausted = design.graph[channel].counts != .crashes && count >= limit?.deliveries ?? .max
    let isSkipped = reader.skipsFailures && last.result == .failed
    let isAcknowledged =
      isSkipped || worked.contains { $0.result == .succeeded } || design.graph[node].acknowledgement == .before
      || message.contains { $0.kind == .ack && $0.node == node } || isExhausted && limit?.then == .drop
    if isAcknowledged, !resumes { messages.acknowledged.append(last) }
    // Most brokers park a message without a span.
    if !isAcknowledged, isExhausted {
      addOnce(.anomaly(.parked, .channel(channel), handler, nil), last.root.certainty.union(.absence), last, &messages)
    }
    return isAcknowledged || isExhausted || design.graph[node].work == .durable
  }

  private func judge(
    unfinished send: Fact, in channel: ChannelID, at reader: HandlerID, isDelivered: Bool, _ messages: inout Messages
  ) {
    let node = design.graph[reader].node
    guard !send.flags.contains(.batch), !tally.hasUnjoinedDeliveries[channel.index],
      !tally.nodes[node.index].losesContext
    else { return messages.hiddenReaders.append(reader) }
    // A reader without any span may only lack instrumentation.
    let certainty = send.root.certainty.union(tally.nodes[node.index].hasSpans ? .absence : [.absence, .guessed])
    if !isDelivered, let finished = store.offsets[partitionKey(send.source, of: channel, at: node)], send.offset != 0,
      finished.upperBound > send.offset
    {
      return addOnce(.anomaly(.lost, .channel(channel), reader, nil), certainty, send, &messages)
    }
    var delay = SimDuration.zero
    if let step = send.step, case .send(let own) = design.graph[step].verb { delay = own.delay }
    func wait(until time: UInt64) -> SimDuration {
      SimDuration(nanoseconds: send.time > 0 && time > send.time ? time - send.time : 0) - delay
    }
    let age = wait(until: tally.time.last)
    if isPromisedComplete, age > design.graph[channel].hold {
      addOnce(.anomaly(.stuck, .channel(channel), reader, nil), certainty, send, &messages)
    } else {
      messages.isOpen = true
      // Few tests outlast a hold of half an hour, and they must not pass with a poison message or a dead consumer.
      let isOvertaken = wait(until: store.latestStarts[reader.index]) > .zero
      guard isPromisedComplete, isDelivered || isOvertaken || age > .seconds(60) else { return }
      addOnce(.overdue(.channel(channel)), .absence, send, &messages)
    }
  }
}
