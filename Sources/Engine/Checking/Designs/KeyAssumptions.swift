import Primitives
import ProgressGraph

/// The keys of which a file does not say whether two requests can share them (docs/pass.md#what-a-pass-assumes).
extension Graph {
  /// The idempotency keys that no load of the search shares, although they may name something larger than a request:
  /// they also order work, or `once` counts their effect by another field.
  var keysTakenForUnique: [NameID] {
    // The keys of a template are not its author's.
    guard !isOnPlatform else { return [] }
    let ordering = orderingFields + channels.compactMap(\.key)
    let stated = expectations.oncePerValue.filter { $0.isStated && itemField($0.field) == nil }
    lazy var index = GraphIndex(self)
    lazy var flow = index.flow()
    let doubtful = stepIDs.compactMap { step -> NameID? in
      guard let key = idempotencyKey(of: step) else { return nil }
      guard !ordering.contains(key) else { return key }
      guard !stated.isEmpty else { return nil }
      let below = index.handlers(below: index.receivers(of: step).map(\.index), in: flow).flatMap(index.steps(of:))
      let effects = ([step] + below).flatMap { index.effectNames(of: self[$0]) }
      return stated.contains { $0.field != key && effects.contains($0.effect) } ? key : nil
    }
    let known = usualLoad.same + fieldsSharedAlone + workflow.unique
    return doubtful.withoutRepeats.filter { !known.contains($0) }
  }

  /// The fields by which a second start is decided, and which are idempotency keys too.
  var keysOfSecondStarts: [NameID] {
    let known = workflow.unique + contendedFields
    return busyFields.filter { field in !known.contains(field) && stepIDs.contains { idempotencyKey(of: $0) == field } }
  }

  private func idempotencyKey(of step: StepID) -> NameID? {
    let verb = self[step].verb
    guard let key = verb.identity, verb.version == nil, !isFresh(key), itemField(key) == nil else { return nil }
    if case .call(let call) = verb {
      return self[call.target].work != .none || self[call.target].acceptsKeys ? key : nil
    }
    // The key of a stream job's state names a row that every record updates.
    if case .write = verb, self[self[self[step].handler].node].kind == .stream { return nil }
    return verb.ownEffect == nil ? nil : key
  }
}
