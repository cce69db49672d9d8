import MachineContract
package import Primitives
import ProgressGraph

/// SAGA: of a declared `all_or_none` group, some members stand under one root and others do not.
func splitGroups(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  for (position, group) in evidence.graph.expectations.allOrNone.enumerated() {
    for root in evidence.ledger.roots
    where group.contains(where: { !evidence.effects(named: $0, under: root.root).isEmpty }) {
      guard let (item, standing) = evidence.splitItems(of: group, under: root.root).first else { continue }
      let present = standing.filter { !$0.isEmpty }
      let last = present.joined().max { evidence.ledger.effects[$0].lastAt < evidence.ledger.effects[$1].lastAt }
      guard let last, let work = evidence.ledger.effects[last].works.last else { continue }
      let unit = evidence.ledger.works[work].unit
      var anomaly = Anomaly(
        .saga, about: .group(position), in: unit, count: present.count, step: evidence.ledger.effects[last].lastAt)
      (anomaly.key, anomaly.root) = (evidence.key(of: item, under: root.root), root.root)
      anomaly.standing = zip(group, standing).filter { !$1.isEmpty }.map(\.0)
      anomalies.append(anomaly)
    }
  }
  return anomalies
}

extension Outcome {
  /// The split groups that are reported as SAGA. One within a handler is not, if that work is reported as half done.
  var sagas: [Anomaly] {
    guard !splits.isEmpty else { return [] }
    let works = Dictionary(grouping: halfDone, by: \.root)
    return splits.filter { split in
      guard !evidence.isSuperseded(split) else { return false }
      guard case .group(let position) = split.subject, evidence.catalogue.isLocalGroup[position] else { return true }
      let group = Expectation.allOrNone(evidence.graph.expectations.allOrNone[position])
      return !works[split.root, default: []].contains { evidence.catalogue.concerns($0, group) }
    }
  }
}

/// SAGA: a durable run ended with a terminal error and left forward effects, its own or those of the work it called.
///
/// Where a declared group covers what a run does, the group says which of its effects must agree.
func abandonedRuns(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  let groups = evidence.graph.expectations.allOrNone
  for index in evidence.ledger.works.indices where evidence.ledger.works[index].isAborted {
    let work = evidence.ledger.works[index]
    guard work.acceptedAt >= 0, !evidence.wasReplacedWhenWhole(index) else { continue }
    let reach = evidence.catalogue.reach[work.unit.handler.index]
    let covering = groups.filter { $0.contains(where: reach.contains) }
    // A group that is spread is checked above; only those inside one handler are left.
    let judged = covering.filter { !evidence.catalogue.isSpread($0) }
    let left = evidence.effects(ofAbortedRun: index).filter { effect in
      guard evidence.stands(effect), evidence.catalogue.canBeLeftBehind(evidence.ledger.effects[effect].step),
        evidence.catalogue.index[evidence.ledger.effects[effect].step].role == .forward
      else { return false }
      return covering.isEmpty || judged.joined().contains { evidence.isNamed($0, effect) }
    }
    guard !left.isEmpty else { continue }
    var anomaly = Anomaly(.saga, in: work.unit, count: left.count, step: work.abortedAt)
    anomaly.standing = evidence.names(ofEffects: left)
    anomalies.append(anomaly)
  }
  return anomalies
}

extension Evidence {
  /// The items of a request that have only some members of the group, with the effects that stand of each member.
  func splitItems(of group: [NameID], under root: UInt64) -> [(item: JudgedItem, standing: [[Int]])] {
    let isCommon = group.allSatisfy(catalogue.values.agreed.contains)
    func applied(_ name: NameID) -> [Int] {
      // The row of the request that won the race is not the loser's.
      isCommon && rejectedWrites(of: name, under: root).isEmpty
        ? effects(named: name) : effects(named: name, under: root)
    }
    let remaining = group.map { applied($0).filter { !isUndone[$0] } }
    return judgedItems(of: group.map { catalogue.values.fields[$0] }, under: [root]).compactMap { item in
      let standing = remaining.map { $0.filter { counts($0, for: item) } }
      return standing.contains([]) && standing.contains { !$0.isEmpty } ? (item, standing) : nil
    }
  }

  /// True for a split group that lacks only superseded writes.
  func isSuperseded(_ split: Anomaly) -> Bool {
    guard case .group(let position) = split.subject else { return false }
    let group = graph.expectations.allOrNone[position]
    return group.allSatisfy { split.standing.contains($0) || isSuperseded($0, in: group, under: split.root) }
  }

  /// True if a write of this member was rejected, and the row that exists serves the group as well: it is newer, the
  /// other members have its key, or the `else` only fetches it (get-or-create).
  func isSuperseded(_ name: NameID, in group: [NameID], under root: UInt64) -> Bool {
    rejectedWrites(of: name, under: root).contains { write in
      guard let row = graph[write].row, let otherwise = row.otherwise?.map({ graph[$0] }) else { return true }
      let others = graph.stepIDs.filter { catalogue.names[$0.index].contains { $0 != name && group.contains($0) } }
      return others.allSatisfy { graph[$0].verb.key == row.field }
        || otherwise.count == 1 && otherwise[0].readsRow && otherwise[0].rowName == name
          && otherwise[0].row?.branches.allSatisfy(\.isEmpty) == true
    }
  }

  /// The runs of one trigger share a record. Each that finished accounts for one application of each effect that was
  /// there by then, and of those below the calls that it made.
  fileprivate func effects(ofAbortedRun index: Int) -> [Int] {
    let work = ledger.works[index]
    guard work.isFinished else { return effects(below: index) }
    let laterCalls = work.calls.filter { ledger.calls[$0].calledAt > work.finishedAt }
    let later = work.effects + laterCalls.flatMap(effects(belowCall:))
    // A run that crashes at its end finishes twice, and one of the arrivals has given up.
    let finished = max(1, min(1 + work.rare.furtherFinishes, work.arrivals - 1))
    let hasOverlap = work.arrivals > finished + 1 || work.arrivedAt < work.finishedAt
    return effects(below: index).filter { effect in
      let record = ledger.effects[effect]
      let isLate = record.lastAt > work.finishedAt
      return isLate && later.contains(effect) || record.count > finished && (isLate || hasOverlap)
    }
  }
}

extension EffectCatalogue {
  /// False for a message whose consumers change nothing that lasts, as when they only pass on a signal.
  fileprivate func canBeLeftBehind(_ step: StepID) -> Bool {
    guard graph[step].verb.output != nil, case let consumers = index.receivers(of: step), !consumers.isEmpty else {
      return true
    }
    return index.handlers(below: consumers.map(\.index)).contains { handler in
      // A consumer without steps stands for work that the design does not describe.
      graph[handler].steps.isEmpty
        || index.steps(of: handler).contains {
          graph[$0].verb.ownEffect != nil || graph[$0].verb.output != nil && index.receivers(of: $0).isEmpty
        }
    }
  }

  /// True if one handler has all members, also those that only a failure leads to.
  func isLocal(_ group: [NameID]) -> Bool {
    !isSpread(group)
      && graph.handlerIDs.contains { handler in
        group.allSatisfy { name in index.steps(of: handler).contains { names[$0.index].contains(name) } }
      }
  }

  /// True where PARTIAL cannot speak for a group: its members lie in several nodes, or no handler has them all.
  package func isSpread(_ group: [NameID]) -> Bool {
    let handlers = group.map { name in graph.handlerIDs.filter { does($0, name) } }.filter { !$0.isEmpty }
    guard let first = handlers.first else { return false }
    return handlers.joined().contains { graph[$0].node != graph[first[0]].node }
      || !first.contains { handler in handlers.allSatisfy { $0.contains(handler) } }
  }
}
