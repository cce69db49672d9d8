import MachineContract
import Primitives
import ProgressGraph

/// An effect that two different steps have applied.
struct RepeatedEffect {
  let first: StepID
  /// A position in `WorkLedger.effects`.
  let second: Int
}

/// DUP: the repeats that `EffectSharing` cannot pair, one for each root and effect.
func repeatsByOtherSteps(_ evidence: Evidence, besides known: [Anomaly]) -> [Anomaly] {
  guard evidence.catalogue.hasAlternatives, evidence.hasNamesakeEffects else { return [] }
  let repeats = repeatsInAlternatives(evidence) + repeatsInFallbacks(evidence)
  lazy var reported = Set(known.map { [$0.root, UInt64($0.subject.rank.1)] })
  return repeats.sorted { $0.second < $1.second }.compactMap { repeated in
    let effect = evidence.ledger.effects[repeated.second]
    let (name, unit) = (effect.identity.name, evidence.ledger.works[effect.works[0]].unit)
    guard reported.insert([effect.identity.root, UInt64(name.index)]).inserted else { return nil }
    var anomaly = Anomaly(.dup, about: .effect(name), in: unit, count: 2, step: effect.firstAt)
    anomaly.site = repeated.first
    return anomaly.because(.differentKeys)
  }
}

/// Two attempts took ways that exclude each other, and each way applied the effect, itself or through its calls.
///
/// `EffectSharing` pairs the steps of such ways by their order. That fails if a step on one way did not run, or if one
/// way has a fan-out. This compares the steps that did run.
private func repeatsInAlternatives(_ evidence: Evidence) -> [RepeatedEffect] {
  struct Place: Hashable {
    let work: Int
    let effectClass: EffectClass
  }
  let (ledger, catalogue) = (evidence.ledger, evidence.catalogue)
  var ways: [Place: [(step: StepID, effect: EffectRecord)]] = [:]
  var repeats: [RepeatedEffect] = []
  for (position, effect) in ledger.effects.enumerated() where !evidence.isUndone[position] {
    guard let effectClass = catalogue.classes[effect.step.index] else { continue }
    for (work, step) in evidence.steps(above: effect)
    where ledger.works[work].arrivals > 1 || evidence.graph.activity(around: step) != nil {
      let place = Place(work: work, effectClass: effectClass)
      let earlier = ways[place, default: []]
      guard !earlier.contains(where: { $0.step == step }) else { continue }
      ways[place] = earlier + [(step, effect)]
      let first = earlier.first {
        catalogue.index.excludes($0.step, step) && !catalogue.areRepeatedTogether($0.step, step)
      }
      guard let first, !evidence.hasContinued(first.step, applying: effect.identity.name, in: work) else { continue }
      repeats.append(RepeatedEffect(first: first.effect.step, second: position))
    }
  }
  return repeats
}

extension Evidence {
  /// False if no root has two effects of one class, as in most runs.
  fileprivate var hasNamesakeEffects: Bool {
    ledger.roots.contains { root in
      var seen = IdentifierSet<NameID>()
      for effect in root.effects {
        guard let name = catalogue.classes[ledger.effects[effect].step.index]?.names.first else { continue }
        if seen.contains(name) { return true }
        seen.insert(name)
      }
      return false
    }
  }

  /// The effect's own step, and the calls that led to it.
  fileprivate func steps(above effect: EffectRecord) -> [(work: Int, step: StepID)] {
    let calls = callers(of: effect.works[0]).compactMap { ledger.works[$0].parentCall }
    return [(effect.works[0], effect.step)] + calls.map { (ledger.calls[$0].work, ledger.calls[$0].step) }
  }

  /// True if the other way met the effect of this step under its key. It may then add further effects.
  func hasContinued(_ first: StepID, applying name: NameID, in work: Int) -> Bool {
    hasRecognised(name, below: work) {
      (catalogue.index.excludes(first, $0) || catalogue.index.standsIn($0, for: first))
        && graph[$0].verb.key == graph[first].verb.key
    }
  }

  private func hasRecognised(_ name: NameID, below work: Int, at isMeant: (StepID) -> Bool = { _ in true }) -> Bool {
    let record = ledger.works[work]
    return record.rare.recognised.contains { isMeant($0) && catalogue.names[$0.index].contains(name) }
      || record.calls.contains { call in
        isMeant(ledger.calls[call].step)
          && ledger.calls[call].callees.contains { $0 > work && hasRecognised(name, below: $0) }
      }
  }
}

extension EffectCatalogue {
  /// Inside a loop or a fan-out, another turn or branch can take the other way.
  fileprivate func areRepeatedTogether(_ one: StepID, _ other: StepID) -> Bool {
    let common = nestings[one.index].filter(nestings[other.index].contains)
    return common.contains { graph[$0].verb.iterations != nil }
  }
}
