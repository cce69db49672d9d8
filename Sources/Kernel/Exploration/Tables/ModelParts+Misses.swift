import ClusterModel
import MachineContract
import Primitives
import Synchronization

/// Fills the search's lookup tables on a cache miss: decodes a state, calls the model, and encodes the result.
extension ModelParts {
  var source: PartSource {
    PartSource(
      menu: { self.menu(of: $0) }, step: { self.step($0, from: $1, mustBeLocal: $2) },
      environment: { self.environment(after: $0, paying: $1, from: $2) },
      history: { self.history(after: $0, paying: $1, from: $2) })
  }

  private func menu(of row: PartRow) -> UInt32 {
    let read = row.cells.filter { PartRow.isPart($0) && tables.parts[$0].enabling != 0 }
    let cluster = cluster(links: row.links, inFlight: read) { row.slots[$0] }
    let menu = origin.model.enabled(in: cluster, environments.values[tables.parts[row.environment].value])
    var hash = Fingerprinter()
    for enabled in menu {
      if case .whenQuiet(let action) = enabled { hash.feed(Self.hash(of: action, in: cluster)) }
      guard case .action(let action, let cost) = enabled else { continue }
      hash.feed(Self.hash(of: action, in: cluster))
      hash.feed(cost)
    }
    return menus.number(of: menu, hash: hash.value) { _ in
      tables.menus.append(tables.pool.list(menu.map { item(for: $0, in: cluster) }))
    }
  }

  private func step(_ input: StepInput, from row: PartRow, mustBeLocal: Bool) -> UInt32 {
    let own = input.verb == .other ? [] : [input.number]
    var others = mustBeLocal ? [] : row.cells.filter(PartRow.isPart)
    if let position = others.firstIndex(where: own.contains) { others.remove(at: position) }
    var after = cluster(links: row.links, inFlight: own + others) { row.slots[$0] }
    var scratch = scratches.withLock { $0.popLast() } ?? Cluster<M>.Scratch()
    defer { scratches.withLock { $0.append(scratch) } }
    let scope = after.applyReportingScope(action(for: input), into: &scratch)
    guard scope != .notEnabled else { return Step.impossible }
    guard scope == .local || !mustBeLocal else { return Step.notLocal }
    var changes: [(machine: Int, slot: UInt32)] = []
    for machine in row.slots.indices {
      let slot = after.slots.shared(at: machine)
      if !slot.isIdentical(to: slots.values[tables.parts[row.slots[machine]].value]) {
        changes.append((machine, number(of: slot, at: machine)))
      }
    }
    return tables.steps.append(step(input, from: row, to: after, changes, scratch.events))
  }

  private func environment(after step: Step, paying cost: UInt32, from row: PartRow) -> UInt32 {
    var environment = environments.values[tables.parts[row.environment].value]
    origin.model.advance(&environment, paying: self.cost(cost), events(numbered: step.environmentEvents))
    return number(ofEnvironment: environment)
  }

  private func history(after step: Step, paying cost: UInt32, from row: PartRow) -> UInt32 {
    func slot(of machine: Int) -> UInt32 { step.changes.first { $0.machine == machine }?.slot ?? row.slots[machine] }
    let cluster = origin.model.recordsMachines ? cluster(links: step.links, inFlight: [], slot: slot) : origin.cluster
    let before = tables.parts[row.history].value
    var history = histories.values[before]
    origin.model.record(events(numbered: step.historyEvents), paying: self.cost(cost), cluster, in: &history)
    return history == histories.values[before] ? row.history : number(ofHistory: history)
  }

  private func step(
    _ input: StepInput, from row: PartRow, to after: Cluster<M>, _ changes: [(machine: Int, slot: UInt32)],
    _ happened: [Event<M>]
  ) -> Step {
    var sent: [UInt32] = []
    for case .sent(let id) in happened { if let envelope = after[id] { sent.append(number(of: envelope)) } }
    let (links, takesMessage) = (number(of: after.severedLinks), input.verb == .deliver || input.verb == .drop)
    /// How the sum of this value over all parts changes.
    func difference(_ value: (Part) -> UInt64) -> UInt64 {
      var sum = value(tables.parts[links]) &- value(tables.parts[row.links])
      for (machine, slot) in changes { sum &+= value(tables.parts[slot]) &- value(tables.parts[row.slots[machine]]) }
      for message in sent { sum &+= value(tables.parts[message]) }
      return takesMessage ? sum &- value(tables.parts[input.number]) : sum
    }
    let keepsSlots = changes.allSatisfy {
      tables.parts[$0.slot].fingerprints[0] == tables.parts[row.slots[$0.machine]].fingerprints[0]
    }
    return Step(
      changes: tables.pool.list(changes), sent: tables.pool.list(sent),
      difference: tables.pool.list(renamings.indices.map { renaming in difference { $0.fingerprints[renaming] } }),
      recordedDifference: difference { $0.recorded }, links: links,
      environmentEvents: number(of: happened.filter { origin.model.environmentReads($0) }, after: input),
      historyEvents: number(of: happened.filter { origin.model.historyReads($0) }, after: input),
      takesMessage: takesMessage,
      isIdle: keepsSlots && input.verb == .deliver && happened.allSatisfy { $0.fitsIdleDelivery },
      onlySends: keepsSlots && happened.allSatisfy { $0.fitsRepetition }
        && happened.contains { if case .fired = $0 { true } else { false } })
  }

  private func action(for input: StepInput) -> Action<M> {
    let first = EnvelopeID(slot: 0, serial: 0)
    return switch input.verb {
    case .deliver: .deliver(first)
    case .drop: .drop(first)
    case .duplicate: .duplicate(first)
    case .other: actions.values[input.number]
    }
  }

  private func item(for enabled: Enabled<M, Rules.Cost>, in cluster: Cluster<M>) -> MenuItem {
    func input(_ action: Action<M>) -> StepInput {
      let number = actions.number(of: action, hash: Self.hash(of: action, in: cluster))
      return StepInput(verb: .other, number: number, machine: cluster.machine(of: action)?.index ?? 0)
    }
    func number(_ cost: Rules.Cost?) -> UInt32 { cost.map { costs.number(of: $0, hash: $0.fingerprint) } ?? 0 }
    return switch enabled {
    case .deliveries: .deliveries
    case .action(let action, let cost): .action(input(action), cost: number(cost))
    case .whenQuiet(let action): .whenQuiet(input(action))
    case .messageFaults(let drop, let duplicate): .messageFaults(drop: number(drop), duplicate: number(duplicate))
    }
  }

  private static func hash(of action: Action<M>, in cluster: Cluster<M>) -> UInt64 {
    let machine = UInt64(cluster.machine(of: action)?.raw ?? 0)
    if case .fire(_, let timer) = action { return machine &+ timer.fingerprint }
    if case .invoke(_, let operation) = action { return machine &+ operation.fingerprint }
    return machine
  }

  /// Assigns a number to a list of events. Events have no hash, so equal lists share one only after the same `input`.
  private func number(of list: [Event<M>], after input: StepInput) -> UInt32 {
    list.isEmpty ? 0 : events.number(of: list, hash: UInt64(input.number) << 32 | UInt64(list.count))
  }

  private func events(numbered number: UInt32) -> [Event<M>] { number == 0 ? [] : events.values[number] }

  private func cost(_ number: UInt32) -> Rules.Cost? { number == 0 ? nil : costs.values[number] }
}
