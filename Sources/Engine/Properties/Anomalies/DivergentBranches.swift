import MachineContract
package import Primitives
import ProgressGraph

/// DIVERGE: one work decided twice and differently, and effects of both decisions stand; or effects that the file
/// declares to exclude each other stand under one root.
///
/// Two branches of a `choose` exclude each other within one turn: another turn of a loop decides anew. An effect is of
/// the branch that its step stands in, at whatever depth, also below the branch's calls. What was taken back stands no
/// more.
func divergentBranches(_ evidence: Evidence) -> [Anomaly] {
  evidence.divergences() + excludedPairs(evidence)
}

extension Evidence {
  fileprivate func divergences() -> [Anomaly] {
    ledger.works { !$0.rare.branchEffects.isEmpty }.flatMap { work in
      var found: [Anomaly] = []
      for first in work.rare.branchEffects.indices {
        let turn = work.rare.branchEffects[first].decision
        // Each turn once, by the first effect of it.
        guard !work.rare.branchEffects[..<first].contains(where: { $0.decision.isSameTurn(as: turn) }) else { continue }
        let effects = work.rare.branchEffects[first...].filter { $0.decision.isSameTurn(as: turn) && stands($0.effect) }
        let options = effects.map(\.decision.option).withoutRepeats
        guard options.count > 1, let second = effects.first(where: { $0.decision.option == options[1] })
        else { continue }
        var anomaly = Anomaly(.diverge, in: work.unit, count: options.count, step: second.at)
        anomaly.site = turn.choose
        anomaly.branches = options
        found.append(anomaly)
      }
      return found
    }
  }
}

/// Declared groups: under one root at most one member may stand, unless different turns of one `choose` took them. If
/// the requests agree in the fields of all members, at most one under any.
private func excludedPairs(_ evidence: Evidence) -> [Anomaly] {
  let groups = evidence.graph.expectations.exclusive
  guard !evidence.graph.expectations.impliesExclusive, !groups.isEmpty else { return [] }
  var decisions = [[Decision]](repeating: [], count: evidence.ledger.effects.count)
  for work in evidence.ledger.works(where: { !$0.rare.branchEffects.isEmpty }) {
    for taken in work.rare.branchEffects { decisions[taken.effect].append(taken.decision) }
  }
  lazy var retried = evidence.retriedHandlers()
  func areDecidedApart(_ left: Int, _ right: Int) -> Bool {
    let isSameWork = evidence.ledger.effects[left].works.elementsEqual(evidence.ledger.effects[right].works)
    return decisions[left].contains { one in
      decisions[right].contains { $0.choose == one.choose && $0.option != one.option }
        && (isSameWork || !retried.contains(evidence.graph[one.choose].handler.index))
    }
  }
  return groups.enumerated().flatMap { position, group in
    let isCommon = group.allSatisfy(evidence.catalogue.values.rivalling.contains)
    let scopes = isCommon ? [Array(decisions.indices)] : evidence.ledger.roots.map(\.effects)
    return scopes.compactMap { effects -> Anomaly? in
      let members = evidence.members(of: group, among: effects, decisions: decisions)
      let clashing = members.filter { one in
        members.contains {
          $0.name != one.name && evidence.counts($0.effect, for: evidence.item(of: evidence.ledger.effects[one.effect]))
            && (isCommon || !areDecidedApart(one.effect, $0.effect))
        }
      }
      guard let second = clashing.first(where: { $0.name != clashing[0].name }) else { return nil }
      let effect = evidence.ledger.effects[second.effect]
      let unit = evidence.ledger.works[effect.works[0]].unit
      var anomaly = Anomaly(.diverge, about: .exclusion(position), in: unit, step: effect.firstAt)
      anomaly.standing = clashing.map(\.name).withoutRepeats
      anomaly.count = anomaly.standing.count
      return anomaly
    }
  }
}

extension Evidence {
  /// The handlers behind an `on_error` that ran. Unless they are in a loop, their further work is a retry, not a turn.
  fileprivate func retriedHandlers() -> [Int] {
    let index = catalogue.index
    var begun = IdentifierSet<StepID>()
    for work in ledger.works.indices { begun.formUnion(ledger.works[work].begun) }
    let fallbacks = graph.stepIDs.filter { index[$0].role == .fallback && begun.contains($0) }
    guard !fallbacks.isEmpty else { return [] }
    let forward = index.flow { index[$0].role == .forward }
    let loops = Components(forward).number
    return index.flow().reached(from: fallbacks.compactMap(index.vertex(after:))).filter { vertex in
      !forward[vertex].contains { loops[$0] == loops[vertex] }
    }
  }

  /// The effects that remain and have a name of the group, or lie in a branch that has. Of those with the same step,
  /// item and branches, only the first.
  fileprivate func members(
    of group: [NameID], among effects: [Int], decisions: [[Decision]]
  ) -> [(name: NameID, effect: Int)] {
    func liesInBranch(_ effect: Int, named name: NameID) -> Bool {
      decisions[effect].contains { catalogue.branchNames[$0.choose.index][$0.option] == graph[name] }
    }
    func haveSamePlace(_ left: Int, _ right: Int) -> Bool {
      ledger.effects[left].step == ledger.effects[right].step
        && ledger.effects[left].identity.items == ledger.effects[right].identity.items
        && decisions[left].elementsEqual(decisions[right]) { $0.choose == $1.choose && $0.option == $1.option }
    }
    var members: [(name: NameID, effect: Int)] = []
    for effect in effects where !isUndone[effect] && !members.contains(where: { haveSamePlace($0.effect, effect) }) {
      for name in group where isNamed(name, effect) || liesInBranch(effect, named: name) {
        members.append((name, effect))
      }
    }
    return members
  }
}

extension EffectCatalogue {
  /// True if every two members are, or lie in, different branches of one `choose`: then its turns decide.
  package func isDecidedByTurns(_ group: [NameID]) -> Bool {
    guard !graph.expectations.impliesExclusive else { return true }
    let places = group.map { name in decisions.joined().filter { isNamed(name, branch: $0.option, of: $0.choose) } }
    return places.indices.allSatisfy { first in
      places[..<first].allSatisfy { others in
        others.contains { other in places[first].contains { $0.choose == other.choose && $0.option != other.option } }
      }
    }
  }

  /// True for a branch of this name, or with an effect that an expectation calls by it.
  func isNamed(_ name: NameID, branch option: Int, of choose: StepID) -> Bool {
    if branchNames[choose.index][option] == graph[name] { return true }
    return index.steps(of: graph[choose].handler).contains { step in
      guard decisions[step.index].contains(where: { $0.choose == choose && $0.option == option }) else { return false }
      if names[step.index].contains(name) { return true }
      guard case .call(let call) = graph[step].verb else { return false }
      return reach[call.handler.index].contains(name)
    }
  }
}
