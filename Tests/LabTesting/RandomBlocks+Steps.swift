import Primitives

/// The steps of a design with blocks.
extension RandomBlocks {
  /// Shorter than a call, than slow work, and than a long fault.
  private static let deadlines = ["within: 7ms", "within: 450ms", "within: 450ms", "within: 2500ms"]

  mutating func nestingStep(in scope: Scope) -> String {
    var inner = scope
    inner.depth -= 1
    budget -= 1
    return scope.depth > 1 && budget > 0 && random.one(in: 2) ? container(in: inner) : blockOrAnswer(in: inner)
  }

  /// A call or block that always fails. Otherwise too few runs would get to the steps that are nested in `on_error`.
  mutating func certainFallback(in scope: Scope) -> String {
    let fallback = "on_error: \(list([nestingStep(in: scope)], in: scope))"
    guard random.one(in: 2) else { return "{do: [\(effect(in: scope)), {fail: Declined}], \(fallback)}" }
    random.nodes.append("  closed: {do: [{fail: Declined}]}")
    return "{call: closed, \(fallback)}"
  }

  mutating func effect(in scope: Scope, undo: String? = nil) -> String {
    let hasKey = undo != nil || scope.isInUndo || !random.one(in: 4)
    let words = ["\(random.pick(["effect", "write"])): \(newEffect(in: scope))"]
    return random.map(words + (hasKey ? ["key: \(scope.field)"] : []) + (undo.map { ["undo: \($0)"] } ?? []))
  }

  private mutating func newEffect(in scope: Scope) -> String {
    let name = "e\(random.effects.count + 1)"
    random.effects.append(name)
    if !scope.isInUndo { forwardEffects.append(name) }
    return name
  }

  private mutating func step(in scope: Scope) -> String {
    scope.depth > 0 && budget > 0 && !random.one(in: 3) ? nestingStep(in: scope) : effect(in: scope)
  }

  /// Steps that have an effect, and that may be slow or fail.
  private mutating func body(in scope: Scope, first: [String] = []) -> String {
    var steps = first + [step(in: scope)]
    if random.one(in: 3) {
      steps += [random.one(in: 2) ? failure() : random.pick(["{compute: work, takes: 1s}", "{wait: 1s}"])]
      steps.append(effect(in: scope))
    }
    return list(steps + (scope.isInUndo ? [] : random.slip("{fail: Flaky, retry: true}")), in: scope)
  }

  /// The steps of a second branch or a fallback.
  private mutating func otherBranch(in scope: Scope) -> String {
    if random.one(in: 2) { return list([step(in: scope)], in: scope) }
    if random.one(in: 4) || scope.isInUndo { return "[{compute: note}]" }
    return list([random.pick(["{stop: declined}", "{fail: Declined}", "{fail: Flaky, retry: true}"])], in: scope)
  }

  private mutating func failure() -> String {
    let number = newNumber()
    let fail = random.pick(["{fail: Declined}", "{fail: Flaky, retry: true}"])
    return "{choose: {good\(number): [], bad\(number): [\(fail)]}}"
  }

  // MARK: Blocks and answers

  /// - Parameter isUndo: an `undo` is one step, and no plain block.
  private mutating func blockOrAnswer(in scope: Scope, isUndo: Bool = false) -> String {
    if scope.hasEvents, !isUndo, random.one(in: 3) {
      var inner = scope
      inner.hasEvents = false
      return "{do: \(body(in: inner)), when: \(random.pick(["opened", "closed"]))}"
    }
    return switch random.generator.next(below: 9) {
    case 0, 1: call(in: scope)
    case 2, 3: wait(in: scope, isFromOutside: true)
    case 4: wait(in: scope, isFromOutside: isUndo)
    default: block(in: scope)
    }
  }

  private mutating func block(in scope: Scope) -> String {
    let isActivity = random.one(in: 2)
    let deadline = random.one(in: 3) ? [random.pick(Self.deadlines)] : []
    var inner = scope
    inner.isInUnit = scope.isInUnit || isActivity
    inner.isHurried = scope.isHurried || deadline.first == Self.deadlines[0]
    var words = ["do: \(body(in: inner))"] + deadline
    if isActivity {
      words.append(random.pick(["retry: 0", "retry: 1", "retry: 2"]))
      words += random.slip("backoff: 1s, factor: 3, max_backoff: 1m", "jitter: full")
      if scope.isDurable, !scope.isInUnit { words += random.slip("exhausted: pause") }
      if scope.work == "engine: temporal", !scope.isInUnit { words += random.rarely("timeout: 700ms") }
    }
    if words.count == 1 || random.one(in: 2) { words.append(errorHandling(in: scope)) }
    return random.map(words)
  }

  private mutating func errorHandling(in scope: Scope) -> String {
    if random.one(in: 4) { return "on_error: ignore" }
    let steps = otherBranch(in: scope)
    return "on_error: \(random.one(in: 4) ? "{\(random.pick(["timeout", "failed"])): \(steps)}" : steps)"
  }

  private mutating func call(in scope: Scope) -> String {
    let number = newNumber()
    let callee = Scope(depth: 0, isInUndo: scope.isInUndo, field: scope.field)
    var steps = random.rarely("{compute: work, takes: 1s}") + (random.one(in: 4) ? [failure()] : [])
    if random.one(in: 2) { steps.append(effect(in: callee)) }
    steps.append("{choose: {grant\(number): [{reply: granted\(number)}], deny\(number): [{reply: denied\(number)}]}}")
    let settings = random.sometimes("work: idempotent", "work: durable, retry: 1")
    random.nodes.append("  n\(number): \(random.map(settings + ["do: \(list(steps, in: callee))"]))")

    var arms = ["granted\(number): \(body(in: scope))"]
    if random.one(in: 2) { arms.append("denied\(number): \(otherBranch(in: scope))") }
    var words = ["call: n\(number), timeout: 2s, retry: \(random.pick(["0", "2"]))", "is: \(random.map(arms))"]
    if random.one(in: 2) { words.append(random.pick(Self.deadlines)) }
    if random.one(in: 2) { words.append(errorHandling(in: scope)) }
    return random.map(words)
  }

  private mutating func wait(in scope: Scope, isFromOutside: Bool) -> String {
    let number = newNumber()
    let (yes, no) = ("yes\(number)", "no\(number)")
    signals += [yes, no]
    var words = ["wait: {\(yes): \(body(in: scope)), \(no): \(otherBranch(in: scope))}"]
    if !isFromOutside || random.one(in: 2) { words.append("timeout: 2s, else: \(otherBranch(in: scope))") }
    if isFromOutside { return random.map(words + ["from: outside"] + (scope.isHurried ? [] : ["takes: 300ms"])) }

    let branches = [
      "agree\(number): [{signal: \(yes)}]", "waver\(number): [{signal: \(no)}, {signal: \(yes)}]",
      "forget\(number): []",
    ]
    let steps =
      ["{reply: asked}"] + random.rarely("{wait: 600ms}", "{wait: 3s}") + ["{choose: \(random.map(branches))}"]
    random.nodes.append("  n\(number): {do: [\(steps.joined(separator: ", "))]}")
    return "{call: n\(number), retry: 1}, \(random.map(words))"
  }

  // MARK: Other steps with nested steps

  private mutating func container(in scope: Scope) -> String {
    let number = newNumber()
    switch random.generator.next(below: 8) {
    case 0:
      var inner = scope
      inner.isInUnit = true
      return "{tx: \(body(in: inner))}"
    case 1: return "{parallel: [\(body(in: scope)), [\(effect(in: scope))]]}"
    case 2 where !scope.isInUndo:
      let row = "\(newEffect(in: scope)), row: \(scope.field)"
      return "{read: \(row), missing: \(body(in: scope, first: ["{write: \(row)}"]))}"
    case 3 where !scope.isInUndo: return "\(compensatedEffect(in: scope)), \(failure())"
    case 4...5 where !hasItems && !scope.isInUndo: return repetition(in: scope)
    case 6: return "{wait: 2s, timeout: 100ms, else: \(body(in: scope))}"
    default:
      let branches = "choose: {left\(number): \(body(in: scope)), right\(number): \(otherBranch(in: scope))}"
      return random.map([branches] + random.rarely("recorded: true"))
    }
  }

  private mutating func compensatedEffect(in scope: Scope) -> String {
    var inner = scope
    inner.isInUndo = true
    inner.depth -= 1
    budget -= 1
    let compensation = "e\(random.effects.count + 1)"
    let undo = random.one(in: 4) ? effect(in: inner) : blockOrAnswer(in: inner, isUndo: true)
    random.compensations.append("e\(random.effects.count + 1): \(compensation)")
    return effect(in: scope, undo: undo)
  }

  private mutating func repetition(in scope: Scope) -> String {
    hasItems = true
    var inner = scope
    inner.field = random.pick(["part", "turn"])
    if inner.field == "part" { return "{each: 2, by: part, do: \(body(in: inner))}" }
    return "{loop: 2, by: turn, choose: {act: \(body(in: inner)), done: []}, weights: {act: 4, done: 1}}"
  }
}
