import Documents

/// What to write for a step key that exists, but is used with another verb or in another form.
enum StepAdvice {
  /// Nil if it is enough to name the verbs that take the key.
  static func forMisplaced(_ pair: Pair, in table: Table) -> String? {
    let verb = table.keys[0].name
    let value = EverydayWords.written(pair.value) ?? "…"
    switch (verb, pair.name) {
    case ("do", "undo"): return "put an `undo` on each call, effect or write in the block that needs one"
    case ("do", "key"): return "put `key: \(value)` on each step in the block whose repeat is skipped"
    case ("do", "else"): return "write `on_error: [STEPS]`, or for the deadline `on_error: {timeout: [STEPS]}`"
    case ("do", "if"): return "write `when: EVENT`, or branch with `choose`, or with `is` on a call or a read"
    case ("do", "lock"): return "leave it out: `serial: FIELD` on the node is a lock"
    case ("do", "loop"): return EverydayWords.loopAdvice
    case ("call", "else"): return "name each reply under `is`; errors go to `on_error`"
    case ("wait", "is"), ("wait", "do"): return signalMap
    case ("wait", "within"): return "write `timeout: \(value)`"
    case ("wait", "on_error"): return "write `else: [STEPS]` for what follows its `timeout`"
    case ("wait", "key"): return "put `key: \(value)` on the `signal`: it reaches the run that has this value"
    case (_, "on_error"), (_, "retry"), (_, "within"), (_, "timeout"):
      let key = pair.name == "timeout" ? "within" : pair.name
      return "put the step into a block: `{do: [{\(verb): …}], \(key): \(value)}`"
    default: return nil
    }
  }

  /// Nil for a value that is valid, or that the check of its shape explains.
  static func forValue(of pair: Pair, in table: Table) -> String? {
    let value = pair.value
    switch (table.keys[0].name, pair.name) {
    case ("wait", "wait") where value.elements != nil || value.children.contains { $0.text != nil || $0.isEmpty }:
      return signalMap + ", with `from`, `timeout` and `else` beside `wait`"
    case ("wait", "from") where value.text != nil && value.text != "outside":
      return "write `from: outside` for a person; leave it out if a node sends the `signal`"
    case ("call", "is") where value.text != nil:
      return "give each reply its steps: `is: {\(EverydayWords.written(value) ?? "NAME"): [STEPS]}`"
    case ("fail", "retry") where value.flag == nil && !value.isFaulty:
      return "write `retry: true`; the number of attempts belongs to the caller, or to a block around this step"
    default: return nil
    }
  }

  private static let signalMap = "give each signal its steps: `wait: {approved: [STEPS], rejected: []}`"
}
