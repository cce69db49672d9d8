import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Text

extension Graph {
  /// What every run takes for granted, although a common set-up of the real system does not give it
  /// (docs/pass.md#what-a-pass-assumes).
  var assumptions: [String] {
    let ofKeys = [uniqueAssumption, ownerAssumption, keyAssumption, secondStartAssumption]
    let others = [
      answerAssumption, isolationAssumption, freshReadAssumption, delayAssumption,
      relayAssumption, markerAssumption, turnAssumption, updateAssumption, promptnessAssumption,
    ]
    return (ofKeys + others).compactMap(\.self) + senderAssumptions + assumptionsAboutNodes
  }

  private var keyAssumption: String? {
    let keys = keysTakenForUnique.map { self[$0] }
    return keys.isEmpty ? nil : "two requests always differ in \(list(keys)), or the second is skipped as a repeat"
  }

  private var secondStartAssumption: String? {
    let keys = keysOfSecondStarts.map { self[$0] }
    return keys.isEmpty ? nil : "requests with the same \(list(keys)) ask for the same work"
  }

  private var answerAssumption: String? {
    let waits = stepIDs.filter { self[$0].verb.waitsForOutside && timeLimit(ofWait: $0) == nil }
    return waits.isEmpty ? nil : "somebody answers at \(list(waits.map(FaultText(graph: self).path)))"
  }

  /// Only `by` makes each turn need its own signal.
  private var turnAssumption: String? {
    let signals = expectations.implies.filter { !$0.isNegated && $0.consequence.isSignal }.filter { implication in
      stepIDs.contains { step in
        self[step].effect == name(in: implication.condition)
          && nesting(of: step).contains {
            self[$0].verb.isDecision && self[$0].verb.iterations != nil && self[$0].itemField == nil
          }
      }
    }
    let names = signals.map { self[name(in: $0.consequence)] }
    return names.isEmpty ? nil : "one \(list(names)) covers every turn of a loop without `by`"
  }

  private var senderAssumptions: [String] {
    signalLinks.filter { !$0.dependents.isEmpty }.map { link in
      let senders = (link.senders.count > 1 ? "one of " : "") + list(names(ofStarts: link.senders))
      return "\(senders) signals each run that waits at \(list([FaultText(graph: self).path(of: link.wait)]))"
    }
  }

  /// No key describes a relay that does not wait, so no trial can decide this.
  private var relayAssumption: String? {
    guard !isOnPlatform else { return nil }
    let senders = stepIDs.compactMap { step -> String? in
      guard let channel = self[step].verb.output, self[channel].isUnconfirmedByDefault else { return nil }
      let node = self[self[self[step].handler].node]
      let usesOutbox = node.kind != .stream && isRelayed(step)
      return usesOutbox ? node.name : nil
    }
    return senders.isEmpty ? nil : "the outbox relay of \(list(senders)) waits for the broker to confirm a send"
  }

  /// A search repeats work by faults only. A person or a replay can repeat it at any later time.
  private var markerAssumption: String? {
    guard rows.contains(where: { $0.expires != nil }) else { return nil }
    let protections = Protections(GraphIndex(self))
    let markers = stepIDs.compactMap { step -> String? in
      guard let row = protections.guards.expiringRow(guarding: step), self[step].row?.declared != row else {
        return nil
      }
      let verb = self[step].verb
      let acts = verb.ownEffect != nil || verb.callee != nil || verb.output != nil
      let hasOnlyMarker = !protections[step].subtracting(.rowGuard).survivesNewID
      return acts && hasOnlyMarker ? self[rows[row].name] : nil
    }
    return markers.isEmpty ? nil : "a repeat comes within the `expires` of \(list(markers))"
  }

  private var delayAssumption: String? {
    guard !isOnPlatform else { return nil }
    let queues = steps.compactMap { step -> String? in
      guard case .send(let send) = step.verb, send.delay > .zero, self[send.channel].hasOneDelay else { return nil }
      return self[send.channel].name
    }
    guard !queues.isEmpty else { return nil }
    return "the `delay` of sends to \(list(queues)) is the queue's `DelaySeconds` (a FIFO message has none of its own)"
  }

  private var uniqueAssumption: String? {
    guard !workflow.unique.isEmpty else { return nil }
    return "two requests of one entry point always differ in \(list(workflow.unique.map { self[$0] }))"
  }

  private var ownerAssumption: String? {
    let links = workflow.belongsTo.map { "`\(clipped(self[$0.field]))` has one `\(clipped(self[$0.owner]))`" }
    return links.isEmpty ? nil : "each \(enumerated(links, limit: 4))"
  }

  private var isolationAssumption: String? {
    let used = stepIDs.filter { step in
      rowStorage(at: step) == .database
        && (isInTransaction(step) || self[self[self[step].handler].node].work == .transactional)
    }.compactMap(isolation(around:))
    let levels = Isolation.allCases.filter(used.contains)
    guard !levels.isEmpty else { return nil }
    let words = "transactions run at \(list(levels.map(\.rawValue))) in \((database ?? .postgresql).title)"
    guard database == nil else { return words }
    let difference = levels.contains(.repeatableRead) ? "does not abort the second writer" : "locks differently"
    return "\(words) (MySQL \(difference): for that, add `database: mysql`)"
  }

  /// Without a client, an `initial` row begins as its request arrives, so no hold can make that request late for it.
  private var promptnessAssumption: String? {
    let aging = steps.compactMap(\.row).filter { access in
      guard access.older != nil, let row = access.declared else { return false }
      return access.selects(rows[row].initial)
    }.compactMap(\.declared)
    guard !aging.isEmpty else { return nil }
    let index = GraphIndex(self)
    let starts = workflow.entryPoints.flatMap(index.handlers(of:)).filter {
      self[self[$0].node].kind != .client && !self[$0].isFiredByTimer
    }
    let reached = Set(index.flow().reached(from: starts.map(\.index)))
    let used = steps.filter { reached.contains($0.handler.index) }.compactMap(\.row?.declared)
    let names = aging.filter(used.contains).map { self[rows[$0].name] }
    guard !names.isEmpty else { return nil }
    return "a request without a client arrives before its \(list(names)) is old (add a client to try a late one)"
  }

  /// A write with `from` is never stale, even if it lists every state and so tests only that the row exists.
  private var updateAssumption: String? {
    let updates = steps.enumerated().filter { position, write in
      guard let access = write.row, case .set = access.change, !access.isConditional, let accepted = access.states,
        let states = access.declared.map({ rows[$0].values.filter { $0 != .missing } }), states.count > 1,
        states.allSatisfy(accepted.contains)
      else { return false }
      return steps[..<position].contains {
        $0.handler == write.handler && $0.readsRow && $0.rowName == write.rowName && $0.row?.locks == false
      }
    }
    let names = updates.compactMap(\.element.rowName).map { self[$0] }
    return names.isEmpty ? nil : "a lost update of \(list(names)) does no harm, since its `from` accepts every state"
  }

  private var freshReadAssumption: String? {
    // A lock, or a stated level, shows that the read goes to the primary.
    let reads = stepIDs.filter { step in
      self[step].readsRow && rowStorage(at: step) == .database && self[step].row?.locks == false
        && nesting(of: step).allSatisfy { self[$0].isolation == nil }
    }
    guard !reads.isEmpty else { return nil }
    let rows = list(reads.compactMap { self[$0].rowName }.map { self[$0] })
    guard database == nil else { return "reads of \(rows) go to the primary, not to a replica" }
    return "reads of \(rows) see the last commit (a replica or DynamoDB's default read may not)"
  }

  private var assumptionsAboutNodes: [String] {
    let all = handlerIDs.flatMap { handler in
      assumptions(about: handler).map { (words: $0, node: self[self[handler].node].name) }
    }
    return all.grouped(by: \.words).map { alike in
      let names = alike.map(\.node).withoutRepeats
      return "\(names.count > 1 ? "each of " : "")\(list(names)) \(alike[0].words)"
    }
  }

  private func assumptions(about handler: HandlerID) -> [String] {
    let (node, channels) = (self[self[handler].node], self[handler].channels)
    var all: [String] = []
    if channels.contains(where: { storesOwnOffset(handler, in: $0) }) {
      all.append("stores its own offset and resumes there")
    }
    for channel in channels where self[channel].productFacts.offsetKeeper == .reader && node.kind != .stream {
      if node.instances > 1 { all.append("has only one instance that reads at a time") }
      let limit = reader(handler, of: channel).limit(at: node)
      if limit?.deliveries != 1 || limit?.then == .park { all.append("retries or parks a failed record itself") }
    }
    return all + (node.kind == .stream ? channels.compactMap { repartitioning(of: $0, by: handler) } : [])
  }

  /// A job's rows are the same for all partitions here, while a real store has only the records of its own.
  private func repartitioning(of channel: ChannelID, by handler: HandlerID) -> String? {
    guard self[channel].partitions > 1, !rows.isEmpty else { return nil }
    let used = steps.filter { $0.handler == handler }.compactMap { $0.row?.declared }
    let written = steps.filter { $0.verb.output == channel }.map { $0.verb.key ?? self[channel].key }
    let keys = written.isEmpty ? [self[channel].key] : written
    let fields = used.filter { storage(ofRow: $0) == .job }.map { rows[$0].field }
    let others = fields.filter { field in keys.contains { $0 != field } }
    return others.isEmpty ? nil : "repartitions \(list([self[channel].name])) by \(list(others.map { self[$0] }))"
  }

  private func storesOwnOffset(_ handler: HandlerID, in channel: ChannelID) -> Bool {
    // A stream job has its checkpoints.
    let kind = self[self[handler].node].kind
    guard kind != .stream, reader(handler, of: channel).resume == .stored else { return false }
    return switch self[channel].productFacts.offsetKeeper {
    case .broker: false
    case .readerOrPlatform: kind != .function
    case .reader: true
    }
  }

  private func list(_ names: [String]) -> String {
    enumerated(names.withoutRepeats.map { "`\(clipped($0))`" }, limit: 4)
  }
}
