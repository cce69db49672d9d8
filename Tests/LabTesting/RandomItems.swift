import Primitives

/// A design drawn by seed whose work has items or turns. Its keys, rows and counts are often by a coarser field.
///
/// Nodes form a tree, and each effect has one step. Requests differ in `id`, and may share `account`.
public struct RandomItems {
  private var random: RandomWorkflow
  /// The item fields around each effect, outermost first, in the order of `random.effects`.
  private var fieldsOfEffects: [[String]] = []
  private var hasInnerItems = false
  /// Whether a called node refuses a repeat with an error that its caller catches.
  private let hasRefusals: Bool

  /// Its one scenario, `random`, has no faults.
  public static func text(seed: UInt64, hasRefusals: Bool = false) -> String {
    let random = RandomWorkflow(generator: SeededGenerator(seed: seed).fork(label: "items"))
    var design = RandomItems(random: random, hasRefusals: hasRefusals)
    return design.text()
  }

  private mutating func text() -> String {
    let before = random.one(in: 4) ? [effect(in: [])] : []
    let steps = before + repetition() + (random.one(in: 4) ? [effect(in: [])] : [])
    let entry = link(to: steps, in: [])
    var lines = ["horizon: 10m", "nodes:", "  web: {kind: client, do: [\(entry)]}"] + random.nodes
    if !random.channels.isEmpty { lines += ["channels:"] + random.channels }
    if lines.contains(where: { $0.contains("key: id") || $0.contains("row: id") }) {
      lines += random.rarely("workflow: {unique: [id]}")
    }
    let sharing = lines.contains { $0.contains(": account") } ? ["{count: 2, every: 30ms, same: [account]}"] : []
    lines.append(
      "scenarios: {random: {load: \(random.pick(["1", "1", "{count: 2, every: 1ms}"] + sharing + sharing))}}")
    return (lines + ["expect: \(expectations())", ""]).joined(separator: "\n")
  }

  private mutating func repetition() -> [String] {
    switch random.generator.next(below: 8) {
    case 0: return steps(in: [])
    case 1, 2, 3:
      let branches = "choose: {act: \(list(steps(in: ["turn"]))), done: []}, weights: {act: 4, done: 1}"
      return [random.map(["loop: 2, by: turn", branches] + random.rarely("recorded: true"))]
    default: return ["{each: 2, by: part, do: \(list(steps(in: ["part"])))}"]
    }
  }

  private mutating func expectations() -> String {
    let once = zip(random.effects, fieldsOfEffects).map { name, fields in
      random.one(in: fields.isEmpty ? 2 : 5) ? "{\(name): \(random.pick(fields + ["id"]))}" : name
    }
    var entries = ["\(random.pick(["once", "once", "once", "at_most_once"])): \(list(once))"]
    entries += random.sometimes("eventually: [\(random.pick(random.effects))]")
    if random.effects.count > 1 { entries += random.rarely("all_or_none: [[e1, e2]]") }
    let tolerance = "{anomaly: \(random.pick(["LOST", "DUP"])), of: \(random.pick(random.effects)), because: accepted}"
    return random.map(entries + random.slip("tolerate: [\(tolerance)]"))
  }

  // MARK: Steps

  private mutating func steps(in fields: [String]) -> [String] {
    [step(in: fields)] + (random.one(in: 3) ? [step(in: fields)] : [])
  }

  private mutating func step(in fields: [String]) -> String {
    guard random.effects.count < 3, random.stages < 3 else { return effect(in: fields) }
    switch random.generator.next(below: 10) {
    case 0, 1, 2:
      random.stages += 1
      if hasRefusals { return refusableCall(in: fields) }
      let claim = random.one(in: 4) ? [claim(in: fields)] : []
      return link(to: claim + steps(in: fields), in: fields)
    case 3:
      let row = "\(newEffect(in: fields)), row: \(field(in: fields))"
      return "{read: \(row), missing: [{write: \(row)}, \(step(in: fields))]}"
    case 4 where fields.count == 1 && !hasInnerItems:
      hasInnerItems = true
      return "{each: 2, by: piece, do: [\(step(in: fields + ["piece"]))]}"
    default: return effect(in: fields)
    }
  }

  private mutating func claim(in fields: [String], found: String = "{stop: seen}") -> String {
    let row = "\(newEffect(in: fields)), row: \(field(in: fields))"
    return "{read: \(row), found: [\(found)]}, {write: \(row)}"
  }

  private mutating func refusableCall(in fields: [String]) -> String {
    let steps = [claim(in: fields, found: "{fail: taken}"), effect(in: fields)]
    let name = "n\(random.nodes.count + 1)"
    random.nodes.append("  \(name): {do: \(list(steps))}")
    return "{call: \(name), on_error: \(random.pick(["ignore", "[{write: audit-\(name)}]"]))}"
  }

  /// Adds a node with these steps, and returns the step that starts it.
  private mutating func link(to steps: [String], in fields: [String]) -> String {
    let name = "n\(random.nodes.count + 1)"
    var node = random.sometimes("work: durable, retry: 2", "work: idempotent", "concurrency: 4")
    defer { random.nodes.append("  \(name): \(random.map(node + ["do: \(list(steps))"]))") }
    guard random.one(in: 2) else {
      let key = random.sometimes("key: \(fields.isEmpty ? "id" : field(in: fields))")
      return random.map(["call: \(name)"] + key + random.sometimes("retry: 2") + random.slip("on_error: ignore"))
    }
    let queue = ["kind: queue, lease: 10s, max_deliveries: 2"] + (random.one(in: 4) ? [] : ["dlq: true"])
    random.channels.append("  to-\(name): \(random.map(queue))")
    node += ["trigger: to-\(name)"] + random.slip("ack: before")
    return "{send: to-\(name)}"
  }

  private mutating func effect(in fields: [String]) -> String {
    let key = random.one(in: 5) ? [] : ["key: \(field(in: fields))"]
    return random.map(["\(random.pick(["effect", "write"])): \(newEffect(in: fields))"] + key)
  }

  /// Mostly the right one, which is the innermost.
  private mutating func field(in fields: [String]) -> String {
    random.one(in: fields.isEmpty ? 2 : 3) ? random.pick(fields + ["id", "account"]) : fields.last ?? "id"
  }

  private mutating func newEffect(in fields: [String]) -> String {
    fieldsOfEffects.append(fields)
    random.effects.append("e\(random.effects.count + 1)")
    return "e\(random.effects.count)"
  }

  private func list(_ elements: [String]) -> String { "[\(elements.joined(separator: ", "))]" }
}
