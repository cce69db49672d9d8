import Documents
import Primitives
import ProgressGraph
import Text

/// Reads failure handling: retries, backoff and `on_error`.
extension Settings {
  /// The retry policy of a node or a call.
  func retryPolicy(in node: Node) -> RetryPolicy {
    var policy = RetryPolicy()
    if let kinds = self["retry"], kinds.pairs != nil {
      func retry(_ kind: ErrorKind) -> Retry { kinds[kind.rawValue]?.retry ?? .times(0) }
      policy.byKind = RetryByKind(refused: retry(.refused), failed: retry(.failed), timeout: retry(.timeout))
    }
    policy.retry = policy.byKind?.total ?? self["retry"]?.retry
    var waits = self["backoff"]?.oneOrMore.compactMap(\.duration) ?? []
    // If the file sets `factor`, it replaces the workflow engine's default list of waits; only the first wait is kept.
    let isList = self["backoff"]?.elements != nil && (written["backoff"] != nil || written["factor"] == nil)
    if !isList { waits = Array(waits.prefix(1)) }
    if let first = waits.first { (policy.backoff, policy.furtherWaits) = (first, Array(waits.dropFirst())) }
    // A listed backoff does not grow: its last wait repeats, so the factor is 1.
    policy.factor = isList ? 1 : self["factor"]?.number ?? policy.factor
    policy.maxBackoff = maxBackoff(allowing: waits.max() ?? policy.backoff)
    if node.work == .durable, let late = self["late"]?.word(LateResult.self) { policy.late = late }
    if node.work == .durable, let ending = self["exhausted"]?.word(Exhaustion.self) { policy.exhausted = ending }
    if let jitter = self["jitter"]?.jitter { policy.jitter = jitter }
    policy.budget = self["retry_budget"]?.percentage
    policy.breaker = self["breaker"]?.breaker
    return policy
  }

  /// The redelivery backoff of a channel or a reader.
  var redeliveryBackoff: Backoff? {
    let waits = self["backoff"]?.oneOrMore.compactMap(\.duration) ?? []
    guard let longest = waits.max() else { return nil }
    // The last wait of a listed backoff repeats, unless the list is a broker default and the file sets `factor`.
    let usual: Double = self["backoff"]?.elements == nil ? 2 : 1
    let asked = written["backoff"]?.elements == nil ? self["factor"]?.number : nil
    var backoff = Backoff(waits, factor: asked ?? usual, limit: maxBackoff(allowing: longest) ?? .forever)
    if let jitter = self["jitter"]?.jitter { backoff.jitter = jitter }
    return backoff
  }
}

extension Item {
  fileprivate var retry: Retry? { text == "forever" ? .forever : count.map { .times($0) } }
}

extension GraphAssembly {
  mutating func checkFactor(in item: Item) {
    guard let value = item["factor"], let factor = value.number, !(1...1_000).contains(factor) else { return }
    findings.error(.outOfRange, at: value, "`factor` must be between 1 and 1000", hint: "1 keeps the wait constant")
  }

  /// Validates the retry keys that a node and a call have in common.
  mutating func checkRetries(in item: Item, of node: NodeID) {
    checkFactor(in: item)
    if let value = item["exhausted"], value.text == "pause" { requireDurable(node, for: "exhausted: pause", at: value) }
    guard let late = item.pair("late") else { return }
    requireDurable(node, for: "late", at: late.key)
    if item["reliable"]?.flag == true, let word = late.value.word(LateResult.self), word != .joins {
      findings.error(
        .conflictingKeys, at: late.value, "a `reliable` call always joins its earlier attempts",
        hint: "leave out `late` or `reliable`")
    }
  }

  /// Reads the `on_error` of a call or a block.
  mutating func errorHandling(_ item: Item?, of step: StepID) -> (policy: ErrorPolicy, catches: [Catch]) {
    let handler = graph[step].handler
    if item?.elements != nil { return (.steps(readSteps(item, handler, parent: step)), []) }
    guard let entries = item?.pairs else { return (item?.text == "ignore" ? .ignore : .fail, []) }
    var steps: [StepID] = []
    var catches: [Catch] = []
    for entry in entries {
      let (error, first) = (caughtError(entry), steps.count)
      if catches.contains(where: { $0.error == error }) {
        findings.error(.duplicateName, at: entry.key, "`\(shortened(entry.name))` appears twice in `on_error`")
      }
      steps += readSteps(entry.value, handler, parent: step)
      catches.append(Catch(error, steps: first..<steps.count))
    }
    return (.steps(steps), catches)
  }

  /// The error that an `on_error` entry catches. `Timeout` means the error kind, unless a step has `fail: Timeout`.
  private mutating func caughtError(_ entry: Pair) -> Catch.Error {
    let kinds = ErrorKind.allCases.map(\.rawValue)
    let isRaised = failureTexts.contains(entry.name)
    let word = isRaised ? entry.name : Spelling.word(entry.name, among: kinds)
    if let kind = word.flatMap(ErrorKind.init(rawValue:)) { return .kind(kind) }
    let isRefusal = entry.name == BusyPolicy.errorName && graph.nodes.contains { $0.busy == .refuse }
    if !isRaised, !isRefusal { reportUnknownError(entry, kinds: kinds) }
    return .named(intern(entry.name, at: entry.key))
  }

  private mutating func reportUnknownError(_ entry: Pair, kinds: [String]) {
    let name = shortened(entry.name)
    if retryableTexts.contains(entry.name) {
      return findings.error(
        .unknownName, at: entry.key, "`fail: \(name)` has `retry: true`, so its error has no name",
        hint: "write `failed` here, or remove that `retry`")
    }
    let candidates = findings.names.isExhausted ? [] : kinds + failureTexts.sorted()
    let hint =
      if entry.name == BusyPolicy.errorName {
        "give the callee `serial: {by: FIELD, busy: refuse}`"
      } else if let nearest = findings.names.nearest(to: entry.name, among: candidates) {
        "did you mean `\(shortened(nearest))`?"
      } else {
        "name `refused`, `failed`, `timeout`, or the text of a `fail`"
      }
    findings.warning(
      .unknownName, at: entry.key, "no step fails with `\(name)`, so this entry catches nothing", hint: hint)
  }
}
