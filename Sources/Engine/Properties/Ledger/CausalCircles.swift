public import MachineContract
public import Primitives

extension WorkJudge {
  /// True for work that would not be there but for an earlier piece of work of the same handler, its own or another's:
  /// events or calls have gone in a circle. Cost: no more than the graph has handlers.
  public func hasComeRound(_ unit: WorkUnit) -> Bool {
    var seen = IdentifierSet<HandlerID>()
    var next = ledger.position(of: unit)
    while let work = next {
      let handler = ledger.works[work].unit.handler
      if seen.contains(handler) { return true }
      seen.insert(handler)
      next = ledger.cause(of: work)?.work
    }
    return false
  }

  /// True for a run that is busy and not endless: since this step it has come to work that it has not been through
  /// again and again, and no step has set off itself meanwhile. There is only so much of such work.
  public func hasNewWork(since step: Int) -> Bool {
    let recent = ledger.works.indices.filter { max(ledger.works[$0].arrivedAt, ledger.works[$0].finishedAt) > step }
    return recent.contains { ledger.works[$0].arrivals <= Self.attemptsOfNewWork }
      && !recent.contains(where: ledger.repeatsItsCause)
  }

  /// More than callers and dead-letter policies usually allow, so that a large job which is retried whole still ends.
  private static let attemptsOfNewWork = 8

  /// For the path of every piece of work that another one set off: that one's path, and its step. Causes come first.
  public var causes: [(path: UInt64, parent: UInt64, step: StepID)] {
    ledger.works.indices.compactMap { work in
      ledger.cause(of: work).map { (ledger.works[work].unit.path, ledger.works[$0.work].unit.path, $0.step) }
    }
  }
}

extension WorkLedger {
  /// The work that called this one, or that put its trigger into a channel; nil for what began outside or by a timer.
  fileprivate func cause(of work: Int) -> StoredRecord.Origin? {
    if let call = works[work].parentCall { return StoredRecord.Origin(work: calls[call].work, step: calls[call].step) }
    guard let record = storedRecord(of: works[work].unit.trigger).map({ stored[$0] }) else { return nil }
    if let origin = record.origin { return origin }
    // A dead letter goes on being what its sender sent.
    return stored.last { $0.origin != nil && $0.root == record.root && $0.path == record.path }?.origin
  }

  /// True for work that has begun one of the steps that led to it.
  fileprivate func repeatsItsCause(_ work: Int) -> Bool {
    var seen = works[work].begun
    var next = cause(of: work)
    // An external without steps goes by the step that calls it.
    if let first = next, works[first.work].unit.handler != works[work].unit.handler { next = cause(of: first.work) }
    while let origin = next {
      if seen.contains(origin.step) { return true }
      seen.insert(origin.step)
      next = cause(of: origin.work)
    }
    return false
  }
}
