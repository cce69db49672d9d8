public import Primitives

/// What keeps a step from taking effect again when its work is repeated. Empty if nothing does.
///
/// A call or a message with `key` or `requestID` only keeps its identity. The steps of its receiver say whether that is
/// of any use.
public struct Protection: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// A key that is the same in every attempt.
  public static var key: Self { Self(rawValue: 1 << 0) }
  public static var version: Self { Self(rawValue: 1 << 1) }
  /// An external with `idempotency` knows the request. Its own steps have this, and so has a call that gives it a key.
  public static var providerKey: Self { Self(rawValue: 1 << 2) }
  /// An id that the node derives from that of its request.
  public static var requestID: Self { Self(rawValue: 1 << 3) }
  /// The step commits together with the id of its request.
  public static var inbox: Self { Self(rawValue: 1 << 4) }
  /// The state of a row makes every later attempt skip the step.
  public static var rowGuard: Self { Self(rawValue: 1 << 5) }
  /// A stream job takes the step back when it returns to its checkpoint.
  public static var checkpoint: Self { Self(rawValue: 1 << 6) }

  /// True if it also holds when the same work arrives under a new id.
  public var survivesNewID: Bool { !isDisjoint(with: [.key, .version, .rowGuard]) }
}

/// Says what protects each step of a design. Rules, the map, `observe` and estimates all ask here, and
/// `RepeatGridTests` compares the answers with the simulator.
public struct Protections: Sendable {
  public let guards: RowGuards
  private let index: GraphIndex
  private var graph: Graph { _read { yield index.graph } }

  public init(_ index: GraphIndex) {
    self.index = index
    guards = RowGuards(index)
  }

  /// It assumes that no key is forgotten and no row expires. A journal protects only its own rows: it repeats any
  /// other step that was in progress.
  public subscript(_ step: StepID) -> Protection {
    let node = graph[graph[graph[step].handler].node]
    let verb = graph[step].verb
    var protection: Protection =
      if case .call(let call) = verb {
        ofCall(step, call, at: node)
      } else if let channel = verb.output {
        ofMessage(step, to: channel, at: node)
      } else if verb.ownEffect != nil {
        verb.isOutside ? byKey(step, at: node) : ofWrite(step, at: node)
      } else {
        []
      }
    // A durable run resumes behind the guard, unless an activity has both.
    let testsGuardAgain = node.work != .durable || graph.activity(around: step) != nil
    if testsGuardAgain, guards.preventsRepeat(of: step) { protection.insert(.rowGuard) }
    return protection
  }

  private func ofCall(_ step: StepID, _ call: Call, at node: Node) -> Protection {
    let hasStableKey = call.key.map { isStable($0, at: step) } ?? false
    if hasStableKey, graph[call.target].acceptsKeys { return [.key, .providerKey] }
    // A call to an external without steps is itself the effect, and only a provider's key prevents a second one.
    if graph[call.handler].steps.isEmpty { return [] }
    if hasStableKey { return .key }
    return call.key == nil && derivesID(of: step, at: node) ? .requestID : []
  }

  private func ofMessage(_ step: StepID, to channel: ChannelID, at node: Node) -> Protection {
    var protection: Protection = isInInbox(step) ? .inbox : []
    if node.kind == .stream {
      if node.guarantee == .exactlyOnce { protection.insert(.checkpoint) }
    } else if derivesID(of: step, at: node), graph[channel].sendMemory != .none {
      protection.insert(.requestID)
    }
    return protection
  }

  private func ofWrite(_ step: StepID, at node: Node) -> Protection {
    guard !graph.usesMemory(step) else { return node.work == .idempotent ? .requestID : [] }
    let verb = graph[step].verb
    var protection: Protection = isInInbox(step) ? .inbox : []
    if verb.version != nil, verb.key.map({ isStable($0, at: step) }) ?? true { protection.insert(.version) }
    if node.kind == .stream {
      // The key of a stream job's state only names the row, unless that is declared with a field of its own.
      if graph[step].row?.declared != nil, verb.key != nil { protection.formUnion(byKey(step, at: node)) }
      if node.state == .rewound { protection.insert(.checkpoint) }
      if node.work == .idempotent { protection.insert(.requestID) }
    } else if verb.key != nil || index[step].transaction == nil {
      // A commit tests its inbox and the keys of its writes, and no derived id.
      protection.formUnion(byKey(step, at: node))
    }
    // The write and the journal entry of its step are one.
    if graph.rowStorage(at: step) == .journal { protection.insert(.requestID) }
    // A journal keeps what its run has read, so the condition refuses that run's second write.
    let isJournaled =
      node.work == .durable && index[step].transaction == nil && !graph.isOutsideJournal(step)
      && graph.activity(around: step) == nil
    if isJournaled, graph[step].row?.isConditional == true { protection.insert(.requestID) }
    return protection
  }

  /// The step's own key replaces the id of the request, even if it is new in each attempt.
  private func byKey(_ step: StepID, at node: Node) -> Protection {
    if let key = graph[step].verb.key { return isStable(key, at: step) ? .key : [] }
    if node.work == .idempotent { return .requestID }
    return node.acceptsKeys ? .providerKey : []
  }

  private func isStable(_ key: NameID, at step: StepID) -> Bool {
    !graph.isFresh(key) && !graph.isRenewed(key, around: step)
  }

  private func derivesID(of step: StepID, at node: Node) -> Bool {
    (node.work != .none || node.kind == .client) && !graph.isOutsideJournal(step)
  }

  private func isInInbox(_ step: StepID) -> Bool {
    if let transaction = index[step].transaction, case .transaction(_, let dedup) = graph[transaction].verb {
      return dedup
    }
    let runsAfterHandler = index[step].role == .compensating || graph.isLeftBehind(step)
    return !runsAfterHandler && guards.isOneTransaction(graph[step].handler)
  }
}

extension Verb {
  /// True for an `effect` and a `call`, which no commit of the node covers.
  public var isOutside: Bool { if case .effect = self { true } else { callee != nil } }
}

extension Graph {
  /// True if every workflow replay runs the step again, because it or an enclosing step has `recorded: false`.
  public func isOutsideJournal(_ step: StepID) -> Bool {
    sequence(first: step) { self[$0].parent }.contains { !self[$0].isRecorded }
  }

  /// True for a `choose` that keeps its decision. By default only a durable node does, outside its activities.
  public func recordsDecision(at step: StepID) -> Bool {
    guard case .choose(let choose) = self[step].verb else { return false }
    return choose.isRecorded ?? (self[self[self[step].handler].node].work == .durable && activity(around: step) == nil)
  }

  /// The loops that give this field new values when their handler runs again, because they record no decision.
  public func loops(renewing field: NameID) -> [StepID] {
    (itemField(field)?.steps ?? []).flatMap { [$0] + itemSteps(around: $0) }.filter { step in
      guard case .choose = self[step].verb else { return false }
      guard recordsDecision(at: step) else { return true }
      let isDurable = self[self[self[step].handler].node].work == .durable
      return isDurable ? isOutsideJournal(step) : transaction(around: step) != nil
    }
  }

  /// True if the field has another value at this step when the step's own handler runs again.
  func isRenewed(_ field: NameID, around step: StepID) -> Bool {
    loops(renewing: field).contains { nesting(of: step).contains($0) }
  }
}
