import Primitives

/// A design drawn by seed that nests blocks, named answers and deadlines in each other, and in every other step.
///
/// Nodes form a tree, and each effect has one step. Requests differ in `id`, and may share `thread`.
public struct RandomBlocks {
  /// What the steps of a list depend on.
  struct Scope {
    /// How many more levels may be nested.
    var depth: Int
    var work = ""
    var hasEvents = false
    var isInUndo = false
    /// True in an activity or a transaction, where a block can neither pause nor have a `timeout`.
    var isInUnit = false
    /// True under a deadline that no stated `takes` of a wait would meet.
    var isHurried = false
    /// The innermost field that identifies the work.
    var field = "id"

    var isDurable: Bool { work == "work: durable" || work.hasPrefix("engine") }
  }

  private static let kindsOfWork = [
    "work: none", "work: transactional", "work: durable", "engine: temporal", "engine: langgraph",
  ]

  var random: RandomWorkflow
  var signals: [String] = []
  var forwardEffects: [String] = []
  var hasItems = false
  /// How many more steps may have nested steps. It keeps a design small enough to read.
  var budget = 4
  private var names = 0
  /// Decides which steps get a plain block. It is a generator of its own, so that the rest of the design stays.
  private var wrapping: SeededGenerator?

  /// Its one scenario, `random`, has no faults.
  ///
  /// - Parameter isWrapped: gives the same design, with plain blocks around about half of its lists of steps.
  public static func text(seed: UInt64, isWrapped: Bool = false) -> String {
    let generator = SeededGenerator(seed: seed)
    var design = RandomBlocks(
      random: RandomWorkflow(generator: generator.fork(label: "blocks")),
      wrapping: isWrapped ? generator.fork(label: "wrapping") : nil)
    return design.text(isInFallback: seed % 20 == 19)
  }

  private mutating func text(isInFallback: Bool) -> String {
    let scope = Scope(depth: 3, work: random.pick(Self.kindsOfWork), hasEvents: random.one(in: 4))
    let busy = random.one(in: 3) ? random.pick(["wait", "join", "refuse", "replace", "replace"]) : nil
    let isCalled = !scope.hasEvents && random.one(in: 2)
    let entry = isCalled ? request() : message(hasEvents: scope.hasEvents)

    var steps = isCalled ? random.sometimes("{reply: accepted}") : []
    if random.one(in: 2) { steps.append(effect(in: scope)) }
    steps.append(isInFallback ? certainFallback(in: scope) : nestingStep(in: scope))
    if forwardEffects.isEmpty || random.one(in: 2) { steps.append(effect(in: scope)) }

    var settings = [scope.work] + (isCalled ? [] : ["trigger: jobs"])
    if scope.isDurable { settings += random.one(in: 4) ? [] : [random.pick(["retry: 1", "retry: 2"])] }
    if let busy { settings.append("serial: {by: thread, busy: \(busy)}, concurrency: 4") }
    var lines = ["horizon: 10m", "nodes:", "  web: {kind: client, concurrency: 4, do: [\(entry)]}"]
    lines += ["  flow: \(random.map(settings + ["do: \(list(steps, in: scope))"]))"] + random.nodes
    if !random.channels.isEmpty { lines += ["channels:"] + random.channels }
    let gap = random.pick(["1ms", "8ms", "20ms", "150ms"])
    lines.append("scenarios: {random: {load: \(busy == nil ? "1" : "{count: 2, every: \(gap), same: [thread]}")}}")
    return (lines + ["expect: \(expectations())", ""]).joined(separator: "\n")
  }

  private mutating func request() -> String {
    random.map(["call: flow, timeout: 30s"] + random.sometimes("key: id") + random.sometimes("retry: 2"))
  }

  private mutating func message(hasEvents: Bool) -> String {
    let settings = ["kind: \(hasEvents ? "topic" : "queue"), lease: 30s, max_deliveries: 2"]
    random.channels.append("  jobs: \(random.map(settings + (random.one(in: 4) ? [] : ["dlq: true"])))")
    guard hasEvents else { return "{send: jobs}" }
    return "{choose: {open: [{publish: jobs, event: opened}], close: [{publish: jobs, event: closed}]}}"
  }

  private mutating func expectations() -> String {
    var effects = forwardEffects
    var entries: [String] = []
    if effects.count > 1, random.one(in: 6) { entries.append("never: [\(take(from: &effects))]") }
    entries += random.sometimes("once: [\(effects.joined(separator: ", "))]")
    entries += random.rarely("eventually: [\(random.pick(effects))]")
    if !random.compensations.isEmpty { entries.append("compensated_by: \(random.map(random.compensations))") }
    let first = take(from: &effects)
    if !effects.isEmpty { entries += random.rarely("all_or_none: [[\(first), \(random.pick(effects))]]") }
    if !(effects + signals).isEmpty, random.one(in: 2) {
      let other = random.pick(effects + signals)
      let (condition, consequence) = random.one(in: 4) ? (other, first) : (first, other)
      let demand = random.pick(["then", "then", "not"])
      entries.append("implies: [{if: \(condition), \(demand): \(consequence), always: true}]")
    }
    let tolerance = "{anomaly: \(random.pick(["LOST", "DUP"])), of: \(first), because: accepted}"
    return random.map(entries + random.slip("tolerate: [\(tolerance)]"))
  }

  private mutating func take(from names: inout [String]) -> String {
    names.remove(at: Int(random.generator.next(below: UInt64(names.count))))
  }

  /// A number that makes the names of one step unique.
  mutating func newNumber() -> Int {
    names += 1
    return names
  }

  mutating func list(_ steps: [String], in scope: Scope) -> String {
    let text = "[\(steps.joined(separator: ", "))]"
    // In LangGraph the start of a block is a checkpoint, so that one more changes the design.
    let canWrap = !steps.isEmpty && scope.work != "engine: langgraph"
    return canWrap && wrapping?.next(below: 2) == 0 ? "[{do: \(text)}]" : text
  }
}
