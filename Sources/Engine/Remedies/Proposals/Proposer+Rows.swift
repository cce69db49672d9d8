import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph

/// Remedies for row races, stored locks and deploys.
extension Proposer {
  /// Proposals to add `if: unchanged` to writes: alone, and with retries for callers that a rejected write would fail.
  var conditionalWrites: [Proposal] {
    nodes.flatMap { node -> [Proposal] in
      let writes = dependentWrites(of: node).filter { graph[$0].row?.isConditional == false }
      let failing = writes.filter { refusal(of: $0) == nil }.map { graph[$0].handler }
      let retries = coupling.wiring.calls.filter { failing.contains($0.callee) && $0.attempts == 1 }.map {
        retry("3", of: $0.step, on: $0.step)
      }
      return [writes.map(condition), writes.map(condition) + retries]
    }
  }

  /// Proposals to make the transactions of racing nodes serializable, with retries for the callers that this fails.
  var isolations: [Proposal] {
    let writes = nodes.flatMap(dependentWrites).filter { !graph.usesRowInNode($0) }
    let open = writes.compactMap { index[$0].transaction }.withoutRepeats.filter {
      graph[$0].isolation != .serializable
    }
    let levels = open.map { set("isolation", .word(Isolation.serializable.rawValue), on: $0, .isolation) }
    let retries = coupling.wiring.calls.filter { call in
      call.attempts == 1 && open.contains { graph[$0].handler == call.callee }
    }
    return [levels, levels + retries.map { retry("3", of: $0.step, on: $0.step) }]
  }

  /// Edits that serialize a node's work (`serial`): one alternative for each field that identifies a row.
  var locks: [Proposal] {
    nodes.filter { !graph[$0].hasOneLock }.flatMap { node in
      let fields = eachOnce(dependentWrites(of: node).flatMap(reads).compactMap { graph[$0].row?.field })
      // A missing row cannot be locked, so an insert needs a lock outside its table.
      let inserts = dependentWrites(of: node).contains(where: isInsert)
      return fields.filter { $0 != graph[node].serial }.flatMap { serial(by: graph[$0], on: node, .lock) }.map {
        [$0.costing(inserts ? .newPart : .edit)]
      }
    }
  }

  var lockLeases: [Proposal] {
    nodes.map { lockLease(of: $0, outlasting: graph[$0].handlers.compactMap(workTime).max()) }
  }

  /// Proposes a lease for a node's database lock, if its present lease never expires or may expire during `work`.
  func lockLease(of node: NodeID, outlasting work: SimDuration?) -> Proposal {
    let length = max((work ?? .zero).withMargin, .seconds(60))
    guard let lease = graph[node].lockLease, lease == .forever || lease < length else { return [] }
    return [set("lease", .duration(length), onLockOf: node, .lockLease)]
  }

  /// Proposals to keep running workflows on their old code (`pinned`), for nodes to which a scenario deploys new code.
  var pins: [Proposal] {
    let deployed = graph.scenarios.flatMap(\.faults).compactMap { fault -> NodeID? in
      if case .deploy(let node, _, _?) = fault.kind { node } else { nil }
    }
    return (run == nil ? eachOnce(deployed) : nodes).map { [set("pinned", "true", on: $0, .pinned)] }
  }

  /// An edit that makes the node process one piece of work at a time per value of `field`. A lock's lease is kept.
  /// There is none for a node with `busy`, since another field would join, refuse or replace other runs.
  func serial(by field: String, on node: NodeID, _ kind: RemedyKind) -> Proposal {
    guard graph[node].busy == .wait else { return [] }
    guard graph[node].lockLease != nil else { return [set("serial", .string(field), on: node, kind)] }
    return [set("by", .string(field), onLockOf: node, kind)]
  }

  /// True if the node calls, sends or applies an effect between a row's read and its write. A conditional write (`if:
  /// unchanged`) would be refused too late to prevent that action.
  func actsBeforeWriting(_ node: NodeID) -> Bool {
    dependentWrites(of: node).contains { write in
      let first = reads(before: write)[0]
      return index.steps(of: graph[write].handler).contains { step in
        guard step > first, step < write, !graph.nesting(of: step).contains(first) else { return false }
        if case .effect = graph[step].verb { return true }
        return graph[step].verb.callee != nil || graph[step].verb.output != nil && index[step].transaction == nil
      }
    }
  }

  func condition(on write: StepID) -> Change {
    let fallback = refusal(of: write).map { Change.Operation.set(graph.part(write), "else", $0) }
    let operations = [.set(graph.part(write), "if", "unchanged"), fallback].compactMap(\.self)
    let change = Change(.conditionalWrite, graph[write].rowName.map { graph[$0] } ?? subject(of: write), operations)
    return warningIfLate(isInsert(write) ? change.named(.uniqueInsert) : change, guarding: write, by: "if")
  }

  private func isInsert(_ write: StepID) -> Bool { reads(before: write).contains { isInsert(write, after: $0) } }

  /// The `else` of a conditional write; nil unless each read before it would have ended the handler too. Otherwise
  /// ending would drop the work silently, so the attempt fails, and a retry reads the row again.
  private func refusal(of write: StepID) -> YamlValue? {
    let refusals = reads(before: write).map { refusal(of: write, after: $0) }
    return refusals.contains(nil) ? nil : refusals.last ?? nil
  }

  private func dependentWrites(of node: NodeID) -> [StepID] {
    // A stream job works on each row in sequence.
    guard graph[node].kind != .stream else { return [] }
    return graph[node].handlers.flatMap(index.steps).filter { graph[$0].writesRow && !reads(before: $0).isEmpty }
  }

  private func reads(before write: StepID) -> [StepID] {
    index.steps(of: graph[write].handler).filter { $0 < write && graph[$0].readsRow }
  }

  private func set(_ key: String, _ value: YamlValue, onLockOf node: NodeID, _ kind: RemedyKind) -> Change {
    Change(kind, graph[node].name, [.set(.path(["nodes", graph[node].name, "serial"]), key, value)])
  }
}
