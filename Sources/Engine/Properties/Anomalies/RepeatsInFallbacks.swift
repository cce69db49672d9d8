import MachineContract
import Primitives
import ProgressGraph

/// DUP: a block applied an effect, and its `on_error` applied it again in the same branch of a fan-out and for the
/// same item or turn.
///
/// `EffectSharing` pairs such steps by their order, which fails if one of them did not run.
func repeatsInFallbacks(_ evidence: Evidence) -> [RepeatedEffect] {
  let (ledger, catalogue) = (evidence.ledger, evidence.catalogue)
  guard catalogue.hasFallbackEffects else { return [] }
  var firstSteps: [EffectInBlock: StepID] = [:]
  var repeats: [RepeatedEffect] = []
  for (position, effect) in ledger.effects.enumerated() where !evidence.isUndone[position] {
    guard catalogue.classes[effect.step.index] != nil else { continue }
    for block in evidence.graph.bodies(around: effect.step) {
      let place = EffectInBlock(position, in: block, evidence)
      if firstSteps[place] == nil { firstSteps[place] = effect.step }
    }
    for block in evidence.graph.blocks(around: effect.step) where block.kind == .fallback {
      guard let first = firstSteps[EffectInBlock(position, in: block.owner, evidence)],
        catalogue.index.standsIn(effect.step, for: first),
        !evidence.hasContinued(first, applying: effect.identity.name, in: effect.works[0])
      else { continue }
      repeats.append(RepeatedEffect(first: first, second: position))
    }
  }
  return repeats
}

/// Equal for the effects of one class in one execution of a block, with its `on_error`.
private struct EffectInBlock: Hashable {
  let effectClass: EffectClass?
  let items: ItemPath
  let work: Int
  let block: StepID
  /// Nil outside a fan-out, and if it is nested too deeply to tell.
  let strand: StrandPath?

  /// - Parameter position: in `WorkLedger.effects`.
  init(_ position: Int, in block: StepID, _ evidence: Evidence) {
    let (effect, catalogue) = (evidence.ledger.effects[position], evidence.catalogue)
    let around = catalogue.nestings[effect.step.index].compactMap(catalogue.index.block(around:))
    let innerFanOuts = around.count { $0.kind == .strand && $0.owner > block }
    effectClass = catalogue.classes[effect.step.index]
    items = effect.identity.items
    work = effect.works[0]
    self.block = block
    let isInFanOut = around.contains { $0.kind == .strand && $0.owner < block }
    strand = isInFanOut ? effect.firstStrand.dropping(innerFanOuts) : nil
  }
}
