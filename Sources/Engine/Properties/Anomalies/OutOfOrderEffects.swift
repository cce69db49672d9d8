import MachineContract
import Primitives
import ProgressGraph

/// OOO: for one value of a key, the effect of a later trigger was applied, and then that of an earlier one came over
/// it; or the earlier one lies parked while the later one's effect stands, so that it can only come over it.
///
/// Triggers have an order where they share the value of a field by which the design goes (`EffectCatalogue
/// .orderFields`, or the effect's own key): that of their records in the channel which triggers the handler, and
/// elsewhere that in which their roots started. Work below a handler's calls is done for the handler's trigger. A
/// compensation has no order: it comes when a failure is known.
func outOfOrderEffects(_ evidence: Evidence) -> [Anomaly] {
  let hasOrders = evidence.catalogue.orderFields.contains { !$0.isEmpty }
  // One root has an order only among its records.
  guard evidence.ledger.roots.count > 1 || hasOrders else { return [] }
  var order = EffectOrder(evidence: evidence, hasOrders: hasOrders)
  for application in evidence.ledger.applications { order.take(application) }
  order.takeParkedWork()
  return order.anomalies
}

private struct EffectOrder {
  /// Where effects come over one another: the same name, at the same place, for the same value of the same field.
  struct Row: Fingerprintable, Equatable {
    var place: Edge.End
    var name: NameID
    /// The field with its value, packed.
    var key: UInt64
    /// The channel whose records are in order; nil where roots are.
    var records: ChannelID?
    /// Roots are in order only among those of one entry point.
    var entryPoint: Int?

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(name)
      fingerprinter.feed(key)
    }
  }
  /// A trigger's place in the order of one row.
  struct Turn {
    var row: Row
    var position: Int
    /// The handler whose trigger it is.
    var handler: HandlerID
  }
  /// The latest trigger whose effect a row has seen.
  struct Latest {
    var position: Int
    var at: EventStep
  }

  let evidence: Evidence
  /// False where no handler's triggers are ordered.
  private let hasOrders: Bool
  private(set) var anomalies: [Anomaly] = []
  private var latest = LookupTable<Row, Latest>()
  /// Positions in `anomalies`, by effect, key and root.
  private lazy var reported: [[UInt64]: Int] = [:]

  init(evidence: Evidence, hasOrders: Bool) {
    self.evidence = evidence
    self.hasOrders = hasOrders
  }

  private var ledger: WorkLedger { _read { yield evidence.ledger } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  mutating func take(_ application: Application) {
    guard !evidence.isCompensation[application.effect] else { return }
    var isReported = false
    for turn in turns(of: application) {
      let known = latest[turn.row]
      if let known, known.position > turn.position {
        if !isReported { report(turn, by: ledger.works[application.work].unit, at: application.at) }
        isReported = true
      } else if known?.position != turn.position {
        latest[turn.row] = Latest(position: turn.position, at: application.at)
      }
    }
  }

  /// A trigger in the dead letters whose effects a later one has applied: redriven, it would come over them, but for
  /// writes that know their version.
  mutating func takeParkedWork() {
    for anomaly in hasOrders ? parkedWork(evidence) : [] {
      guard let handler = anomaly.handler, case .channel(let channel) = anomaly.subject,
        let position = position(ofRoot: anomaly.root, in: channel, parkedAt: anomaly.step)
      else { continue }
      for (step, node) in catalogue.effects(under: handler) {
        if case .write(_, _, _?) = catalogue.graph[step].verb { continue }
        guard let name = catalogue.names[step.index].first, !hasApplied(step, anomaly) else { continue }
        for field in catalogue.orderFields[handler.index] {
          let row = Row(
            place: place(of: step, at: node), name: name, key: catalogue.value(of: field, for: anomaly.lineage),
            records: channel)
          guard let known = latest[row], known.position > position else { continue }
          report(
            Turn(row: row, position: position, handler: handler), by: anomaly.unit, root: anomaly.root,
            at: max(anomaly.step, known.at), reason: .parkedBehind)
          break
        }
      }
    }
  }

  private func position(ofRoot root: UInt64, in channel: ChannelID, parkedAt step: EventStep) -> Int? {
    ledger.stored.firstIndex { record in
      record.channel == channel && record.root == root && record.consumers.contains { $0.parkedAt == step }
    }
  }

  /// Whether the parked work, or work below its calls, has applied the effect of this step.
  private func hasApplied(_ step: StepID, _ parked: Anomaly) -> Bool {
    guard let top = parked.unit.flatMap(ledger.position) else { return false }
    return ledger.effects.contains { $0.step == step && $0.works.flatMap(evidence.callers).contains(top) }
  }

  // MARK: Turns

  /// The rows that an application writes to, with its trigger's place in each: that of its own key first, then those of
  /// its handler and of the callers above.
  private func turns(of application: Application) -> [Turn] {
    let identity = ledger.effects[application.effect].identity
    let unit = ledger.works[application.work].unit
    let place = place(of: ledger.effects[application.effect].step, at: unit.node)
    var turns: [Turn] = []
    func add(_ key: UInt64, _ handler: HandlerID, _ records: ChannelID?, _ position: Int) {
      var row = Row(place: place, name: identity.name, key: key, records: records)
      if records == nil, case .entry(let entry, _) = RootNumber(unit.root) { row.entryPoint = entry }
      if !turns.contains(where: { $0.row == row }) {
        turns.append(Turn(row: row, position: position, handler: handler))
      }
    }
    if KeyValue(packed: identity.key).field != nil, let root = ledger.position(ofRoot: unit.root) {
      add(identity.key, unit.handler, nil, root)
    }
    guard hasOrders else { return turns }
    // Versions rise with the root triggers, in whatever order their records were stored.
    let verb = catalogue.graph[ledger.effects[application.effect].step].verb
    let hasVersion = if case .write(_, _, _?) = verb { true } else { false }
    for caller in evidence.callers(of: application.work) {
      let above = ledger.works[caller].unit
      guard !catalogue.orderFields[above.handler.index].isEmpty,
        let (records, position) = turn(of: above, byRoot: hasVersion)
      else { continue }
      for field in catalogue.orderFields[above.handler.index] {
        add(catalogue.value(of: field, for: above.lineage), above.handler, records, position)
      }
    }
    return turns
  }

  /// The order a unit's trigger is in, and its place there.
  private func turn(of unit: WorkUnit, byRoot: Bool) -> (records: ChannelID?, position: Int)? {
    if !byRoot, let index = ledger.storedRecord(of: unit.trigger) {
      let channel = ledger.stored[index].channel
      if catalogue.graph[unit.handler].triggers.contains(.channel(channel)) { return (channel, index) }
    }
    return ledger.position(ofRoot: unit.root).map { (nil, $0) }
  }

  /// A record stands in its channel, whoever put it there.
  private func place(of step: StepID, at node: NodeID) -> Edge.End {
    catalogue.graph[step].verb.output.map { .channel($0) } ?? .node(node)
  }

  // MARK: Reporting

  private mutating func report(_ turn: Turn, by unit: WorkUnit, at step: EventStep) {
    let isRecord = if case .channel = turn.row.place { true } else { false }
    report(turn, by: unit, root: unit.root, at: step, reason: isRecord ? .storedOutOfOrder : .overwritten)
  }

  /// One anomaly for each effect, key and trigger, however often the trigger's effect came over a later one.
  private mutating func report(
    _ turn: Turn, by unit: WorkUnit?, root: UInt64, at step: EventStep, reason: AnomalyReason
  ) {
    let subject = AnomalySubject.effect(turn.row.name)
    let identity = [UInt64(turn.row.name.raw), turn.row.key, root]
    if let known = reported[identity] {
      anomalies[known].count += 1
      return
    }
    reported[identity] = anomalies.count
    anomalies.append(
      Anomaly(
        code: .ooo, subject: subject, key: turn.row.key, count: 1, step: step, unit: unit, handler: turn.handler,
        root: root
      ).because(reason))
  }
}

extension EffectCatalogue {
  /// The forward steps with an effect that a handler's work leads to over its calls, and the node that bears it: what
  /// is done for the handler's trigger. What its records start is done for the records.
  fileprivate func effects(under handler: HandlerID) -> [(step: StepID, node: NodeID)] {
    var effects: [(step: StepID, node: NodeID)] = []
    var handlers = [handler]
    var next = 0
    while next < handlers.count {
      let current = handlers[next]
      next += 1
      for id in index.forwardSteps(of: current) {
        guard case .call(let call) = graph[id].verb else {
          if !names[id.index].isEmpty { effects.append((id, graph[current].node)) }
          continue
        }
        if isSingleEffect(call.handler) {
          effects.append((id, call.target))
        } else if !handlers.contains(call.handler) {
          handlers.append(call.handler)
        }
      }
    }
    return effects
  }
}
