import MachineContract
import Primitives
import ProgressGraph

/// Decides which effects were undone (Tests/Engine/OutcomeTests/README.md#an-undone-effect).
///
/// A compensation counts only after the effect's last application: an undo that races a late success undoes nothing.
struct Compensations {
  private let evidence: Evidence

  private var ledger: WorkLedger { _read { yield evidence.ledger } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  init(_ evidence: Evidence) { self.evidence = evidence }

  func isUndone(_ effect: EffectRecord) -> Bool {
    let declared = evidence.graph.expectations.compensatedBy.filter {
      catalogue.isNamed($0.effect, effect: effect.identity.name, step: effect.step)
    }
    return effect.works.contains { work in
      guard !declared.isEmpty else { return hasUndo(above: work, of: effect) }
      return declared.contains { isUndone(effect, by: $0, under: ledger.works[work].unit.root) }
    }
  }

  private func isUndone(_ effect: EffectRecord, by rule: Expectations.Compensation, under root: UInt64) -> Bool {
    isUndone(effect, by: rule) { evidence.effects(named: $0, under: root) }
      || [rule.effect, rule.undoneBy].allSatisfy(catalogue.values.agreed.contains)
        && isUndone(effect, by: rule) { evidence.effects(named: $0) }
  }

  private func isUndone(_ effect: EffectRecord, by rule: Expectations.Compensation, among effects: (NameID) -> [Int])
    -> Bool
  {
    let item = evidence.item(of: effect)
    func own(_ name: NameID) -> [Int] { effects(name).filter { evidence.counts($0, for: item) } }
    let later = own(rule.undoneBy).filter { ledger.effects[$0].lastAt > effect.lastAt }
    // The compensation may count by another key; then as many must exist as there are effects to undo.
    return later.contains { ledger.effects[$0].identity.key == effect.identity.key }
      || !later.isEmpty && later.count >= own(rule.effect).count
  }

  /// True if the undo of the effect's step, or of a call above its work, has completed. The undo of one strand does
  /// not count for another; an effect with a key is in no strand.
  private func hasUndo(above start: Int, of effect: EffectRecord) -> Bool {
    var step = effect.step
    var strand: StrandPath? = KeyValue(packed: effect.identity.key).field == nil ? effect.identity.strand : nil
    for position in evidence.callers(of: start) {
      let work = ledger.works[position]
      if work.unit.handler == evidence.graph[step].handler, let undo = catalogue.undos[step.index],
        lastEvent(of: undo, in: work, strand: strand, item: evidence.item(of: effect).path) > effect.lastAt,
        isComplete(undo, of: effect, under: work.unit.root)
      {
        return true
      }
      guard let parent = work.parentCall else { break }
      step = ledger.calls[parent].step
      strand = ledger.calls[parent].strand
    }
    return false
  }

  /// When the undo step ended or, for a call, when the last effect below it was applied.
  private func lastEvent(of undo: StepID, in work: WorkRecord, strand: StrandPath?, item: ItemPath) -> EventStep {
    let calls = work.calls.filter {
      ledger.calls[$0].step == undo && (strand == nil || ledger.calls[$0].strand == strand)
        && ledger.calls[$0].items.agrees(with: item)
    }
    return calls.flatMap(evidence.effects(belowCall:)).map { ledger.effects[$0].lastAt }.max()
      ?? work.rare.undone.last {
        $0.step == undo && (strand == nil || $0.strand == strand) && $0.items.agrees(with: item)
      }?.at ?? never
  }

  /// To be sent or answered is not enough. Any effect of the undo may be the one that matters, so none may be lost.
  private func isComplete(_ undo: StepID, of effect: EffectRecord, under root: UInt64) -> Bool {
    let item = evidence.item(of: effect)
    // An undo that is itself an effect also ends if a sibling's key skips it.
    let names = catalogue.flow.ofUndo[undo] ?? (item.path == .none ? [] : catalogue.names[undo.index])
    let open = names.filter { name in
      !evidence.effects(named: name, for: root).contains {
        ledger.effects[$0].lastAt > effect.lastAt && evidence.counts($0, for: item)
      }
    }
    guard !open.isEmpty else { return true }
    let owed = catalogue.flow.effects(of: undo, hasBegun: true)
    return open.count < names.count
      && open.allSatisfy { name in
        let own = evidence.gaps[root].filter { $0.effects.contains(name) && $0.items.agrees(with: item.path) }
        if own.isEmpty { return !owed.contains(name) || !evidence.effects(named: name, for: root).isEmpty }
        return own.allSatisfy { $0.state == .skipped || $0.state == .superseded }
      }
  }
}
