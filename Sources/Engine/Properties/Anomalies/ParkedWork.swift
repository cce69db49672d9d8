import MachineContract
import Primitives
import ProgressGraph

/// PARKED: a trigger lies in a dead-letter queue and its work was not finished later, by a redrive; or a durable run
/// has used up its attempts and waits for a person. What is parked after the recovery is STUCK as well.
func parkedWork(_ evidence: Evidence) -> [Anomaly] {
  let runs = evidence.unfinished.filter { $0.suspendedAt >= 0 && evidence.isUnfinishedRun($0) }
  let parked =
    evidence.deadLetterAnomalies.filter { $0.code == .parked }
    + runs.map { Anomaly(.parked, in: $0.unit, step: $0.suspendedAt) }
  guard evidence.isRecovered else { return parked }
  return parked
    + parked.filter { !evidence.isDealtWith($0) }.map { anomaly in
      var stuck = anomaly.because(.parkedAgain)
      stuck.code = .stuck
      return stuck
    }
}

/// One anomaly for each parked record that nobody redrove: PARKED, or LOST where the dead-letter queue has not kept it.
func deadLetters(_ evidence: Evidence) -> [Anomaly] {
  guard evidence.ledger.stored.contains(where: { $0.consumers.contains { $0.parkedAt >= 0 } }) else { return [] }
  let (ledger, graph) = (evidence.ledger, evidence.graph)
  let byWork = Dictionary(grouping: ledger.stored) { [$0.root, $0.path] }
  var anomalies: [Anomaly] = []
  for record in ledger.stored {
    for consumer in record.consumers where consumer.parkedAt >= 0 {
      let handler = evidence.catalogue.consumers(of: record).first { graph[$0].node == consumer.node }
      let work = handler.flatMap { ledger.work(of: record, at: consumer.node, handler: $0) }
      let copies = byWork[[record.root, record.path], default: []]
      // Work that outlasts its last delivery finishes later, too, and leaves the record where it is.
      let isLate =
        consumer.hasLapsed
        && !copies.contains { copy in
          copy.consumers.contains { $0.node == consumer.node && $0.parkedAt < 0 }
        }
      if let work, work.finishedAt > consumer.parkedAt, !isLate { continue }
      var (code, step) = (AnomalyCode.parked, consumer.parkedAt)
      if let handler, let queue = graph.reader(handler, of: record.channel).deadLetters {
        let isRead = evidence.isRead(queue)
        let expiry = copies.first { $0.channel == queue && $0.expiredAt >= 0 }?.expiredAt
        // Whoever reads the queue has lost the record, and `lostWork` says so.
        if expiry != nil, evidence.losesWork(in: queue) { continue }
        if expiry != nil || !isRead && !graph[queue].keepsUnread {
          if work?.isFinished == true { continue }
          (code, step) = (.lost, expiry ?? step)
        }
      }
      anomalies.append(Anomaly(code, of: record, at: handler, work, step: step))
    }
  }
  return anomalies
}

extension Evidence {
  /// True for a dead letter that no redrive is meant to finish: its consumer took over, or the design rejects it.
  func isDealtWith(_ parked: Anomaly) -> Bool {
    guard case .channel(let channel) = parked.subject, let handler = parked.handler else { return false }
    let isTakenOver = hasTakeover(under: parked.root) {
      $0.channel == channel && $0.consumer == graph[handler].node && $0.parkedAt == parked.step
    }
    return isTakenOver || parked.unit.flatMap(ledger.position).map(isRejected) == true
  }

  /// True if, in the recovery, this work or work that it called met silence or chose a branch that ends in `fail`.
  func isRejected(_ position: Int) -> Bool {
    guard let firstRest, case let work = ledger.works[position], work.failedAt > firstRest.step else { return false }
    let hasChosenToFail = catalogue.index.steps(of: work.unit.handler).contains { step in
      guard catalogue.hasFailed(work, at: step), let branch = catalogue.decisions[step.index].first else {
        return false
      }
      return catalogue.index[step].role == .forward
        && work.rare.decisions.contains { $0.choose == branch.choose && $0.option == branch.option }
    }
    return hasChosenToFail || work.hasMetSilence
      || work.calls.contains { ledger.calls[$0].callees.contains { $0 > position && isRejected($0) } }
  }

  fileprivate func losesWork(in channel: ChannelID) -> Bool {
    catalogue.index.consumers(of: channel).contains { catalogue.bearsWork[$0.index] }
  }

  func isRead(_ channel: ChannelID) -> Bool {
    !catalogue.index.consumers(of: channel).isEmpty || !catalogue.index.subscribers(of: channel).isEmpty
  }
}
