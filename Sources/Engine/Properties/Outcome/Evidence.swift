import MachineContract
import Primitives
import ProgressGraph

/// What the predicates look at when a run is judged: the ledger, what the graph says, and which effects stand.
///
/// Made afresh for every verdict. Cost: proportional to the effects of the run.
final class Evidence {
  let ledger: WorkLedger
  let catalogue: EffectCatalogue
  var graph: Graph { @inline(__always) _read { yield catalogue.graph } }
  let facts: RunFacts
  /// Nil until the recovery begins.
  let firstRest: FirstRest?
  var isRecovered: Bool { firstRest != nil }
  /// Indexed by work: true for work that an `undo` started, at whatever distance.
  private(set) var isCompensatingWork: [Bool] = []
  /// Indexed by effect: true for what a compensation did.
  private(set) var isCompensation: [Bool] = []
  /// Indexed by work: true where it or work below its calls has an effect. Trees without one are never walked.
  private lazy var reachesEffect = Self.worksAboveEffects(ledger)
  /// Indexed by effect: true when a later compensation took it back.
  private(set) var isUndone: [Bool] = []
  /// The works that no attempt has finished: nearly all that can go wrong is among these few.
  let unfinished: [WorkRecord]
  /// By root, the writes that were rejected. For lookup only.
  private var outdatedSteps = LookupTable<UInt64, [StepID]>()
  /// By root and name, for roots with too many effects to look through them with every question. Filled on demand.
  private var namedEffects = LookupTable<UInt64, LookupTable<NameID, [Int]>>()
  /// The same over all roots; empty unless they share a field.
  private(set) lazy var effectsByName = byName(catalogue.shared.isEmpty ? [] : Array(ledger.effects.indices))
  private lazy var startedRuns = IdentifierSet(ledger.works { $0.acceptedAt >= 0 }.map(\.unit.handler))
  /// These three are for lookup only.
  private(set) lazy var countedEffects = findCountedEffects()
  private(set) lazy var enteredItems = findEnteredItems()
  private(set) lazy var recordsBySend = findRecordsBySend()
  /// `isUndone` is made from these, so they must not depend on it.
  private(set) lazy var gaps = Gaps(self)
  /// `deadLetters`, which several predicates read.
  private(set) lazy var deadLetterAnomalies = deadLetters(self)
  private(set) lazy var takeovers = findTakeovers()

  /// The most effects of one root that are searched without an index.
  static let longestScan = 32

  init(ledger: WorkLedger, catalogue: EffectCatalogue, facts: RunFacts, firstRest: FirstRest? = nil) {
    self.ledger = ledger
    self.catalogue = catalogue
    self.facts = facts
    self.firstRest = firstRest
    unfinished = ledger.works { !$0.isFinished }
    for work in ledger.works(where: { !$0.rare.outdated.isEmpty }) {
      outdatedSteps.update(work.unit.root, default: []) { $0 += work.rare.outdated }
    }
    isCompensatingWork = worksStartedByUndo()
    isCompensation = ledger.effects.map { isCompensating($0) }
    isUndone = Array(repeating: false, count: ledger.effects.count)
    if catalogue.canUndo { isUndone = ledger.effects.map(Compensations(self).isUndone) }
  }

  /// True for a forward effect that exists and was not compensated.
  func stands(_ effect: Int) -> Bool { !isUndone[effect] && !isCompensation[effect] }

  /// The effects of this work and of all work its calls started, each once, in order of appearance.
  func effects(below start: Int) -> [Int] { effects(ofTree: [start]) }

  /// The same below one call, the caller's own effects left out.
  func effects(belowCall call: Int) -> [Int] { effects(ofTree: Array(ledger.calls[call].callees)) }

  /// True when an effect that an expectation calls by this name stands under this root.
  func exists(_ name: NameID, under root: UInt64) -> Bool {
    effects(named: name, for: root).contains { !isUndone[$0] }
  }

  func rejectedWrites(of name: NameID, under root: UInt64) -> [StepID] {
    (outdatedSteps[root] ?? []).filter { catalogue.names[$0.index].contains(name) }
  }

  /// True for work that was refused because its own trigger was cancelled, so that it is no longer owed. Where another
  /// trigger cancelled the key, the key is too coarse and the work is lost.
  func isCancelled(_ work: WorkRecord) -> Bool {
    guard work.wasRefused, let root = ledger.root(work.unit.root) else { return false }
    return root.effects.contains { effect in
      graph.steps.contains { $0.cancels != nil && $0.verb.ownEffect == ledger.effects[effect].identity.name }
    }
  }

  func effects(named name: NameID, under root: UInt64) -> [Int] {
    if let index = namedEffects[root] { return index[name] ?? [] }
    guard let record = ledger.root(root) else { return [] }
    guard record.effects.count > Self.longestScan else { return record.effects.filter { isNamed(name, $0) } }
    namedEffects[root] = byName(record.effects)
    return namedEffects[root]?[name] ?? []
  }

  func isNamed(_ name: NameID, _ effect: Int) -> Bool {
    catalogue.isNamed(name, effect: ledger.effects[effect].identity.name, step: ledger.effects[effect].step)
  }

  private func byName(_ effects: [Int]) -> LookupTable<NameID, [Int]> {
    var named = LookupTable<NameID, [Int]>()
    for effect in effects {
      func add(_ name: NameID) { named.update(name, default: []) { if $0.last != effect { $0.append(effect) } } }
      add(ledger.effects[effect].identity.name)
      for name in catalogue.names[ledger.effects[effect].step.index] { add(name) }
    }
    return named
  }

  // MARK: Trees of calls

  /// True for work that began no run of its own, and whose request then joined the run that another had started.
  func hasJoinedRun(_ position: Int) -> Bool {
    guard ledger.works[position].acceptedAt < 0, let call = ledger.works[position].parentCall else { return false }
    return ledger.calls[call].sharesRun && startedRuns.contains(ledger.works[position].unit.handler)
  }

  func callers(of work: Int) -> some Sequence<Int> { ledger.callers(of: work) }

  private func effects(ofTree starts: [Int]) -> [Int] {
    var pending = starts
    var visited = LookupTable<UInt64, Bool>()
    var found: [Int] = []
    while let work = pending.popLast() {
      // Only work that was called more than once can be come to twice.
      guard reachesEffect[work],
        ledger.works[work].arrivals == 1 || visited.updateValue(true, forKey: UInt64(work)) == nil
      else { continue }
      for effect in ledger.works[work].effects { found.append(effect) }
      for call in ledger.works[work].calls {
        for callee in ledger.calls[call].callees { pending.append(callee) }
      }
    }
    found.sort()
    return found.indices.compactMap { $0 > 0 && found[$0 - 1] == found[$0] ? nil : found[$0] }
  }

  /// From every work with an effect up through all calls that started it.
  private static func worksAboveEffects(_ ledger: WorkLedger) -> [Bool] {
    var isAbove = ledger.works.indices.map { !ledger.works[$0].effects.isEmpty }
    // Calls are nearly always recorded after those above them, so that the second pass finds nothing new.
    var hasGrown = !ledger.effects.isEmpty
    while hasGrown {
      hasGrown = false
      for call in ledger.calls.indices.reversed() where !isAbove[ledger.calls[call].work] {
        guard ledger.calls[call].callees.contains(where: { isAbove[$0] }) else { continue }
        (isAbove[ledger.calls[call].work], hasGrown) = (true, true)
      }
    }
    return isAbove
  }

  /// For every work whether an `undo` started it, at whatever distance. A work is recorded after the one that called it
  /// first, so that one pass knows the caller's answer nearly always.
  private func worksStartedByUndo() -> [Bool] {
    var isStarted = Array(repeating: false, count: ledger.works.count)
    guard catalogue.canUndo else { return isStarted }
    for index in ledger.works.indices {
      var call = ledger.works[index].parentCall
      for _ in ledger.works.indices {
        guard let current = call else { break }
        let caller = ledger.calls[current].work
        isStarted[index] = isStarted[caller] || catalogue.isCompensating[ledger.calls[current].step.index]
        if isStarted[index] || caller < index { break }
        call = ledger.works[caller].parentCall
      }
    }
    return isStarted
  }

  private func isCompensating(_ effect: EffectRecord) -> Bool {
    effect.isCompensation || catalogue.isCompensating[effect.step.index]
      || catalogue.compensatingNames.contains(effect.identity.name)
      || effect.works.allSatisfy { isCompensatingWork[$0] }
  }
}
