import Documents
import Primitives
import ProgressGraph
import Text

/// Reads waits, and the replies on which a call branches.
extension GraphAssembly {
  private mutating func answers(_ pairs: [Pair], of id: StepID) -> [NamedAnswer] {
    pairs.map { NamedAnswer(intern($0.name, at: $0.key), steps: readSteps($0.value, graph[id].handler, parent: id)) }
  }

  /// The checks that need every step: a callee can stand below its caller, and a deadline is read after its steps.
  mutating func checkAnswers() {
    for id in graph.stepIDs where graph[id].verb.waitsForOutside { checkResponseTime(at: id) }
    let calls = graph.stepIDs.filter { graph[$0].verb.callee != nil && !graph[$0].verb.arms.isEmpty }
    guard !calls.isEmpty else { return }
    for sameCallee in calls.grouped(by: { graph[$0].verb.callee }) {
      guard case .call(let call) = graph[sameCallee[0]].verb else { continue }
      let given = graph.replyNames(of: call.handler)
      let known = Set(given)
      for arm in sameCallee.flatMap({ sources.steps[$0.index].entries("is") }) where !known.contains(arm.name) {
        reportUnknownReply(arm, of: call, given: given)
      }
    }
  }

  // MARK: Waits

  mutating func wait(_ value: Item, _ item: Item, _ id: StepID) -> Wait? {
    let handler = graph[id].handler
    let subject: Wait.Subject
    if let duration = value.duration {
      subject = .duration(duration)
    } else if let name = intern(value) {
      subject = .signals([NamedAnswer(name)])
    } else if let arms = value.pairs, !arms.isEmpty {
      for arm in arms { checkIsSignal(arm) }
      subject = .signals(answers(arms, of: id))
    } else {
      return nil
    }
    var wait = Wait(
      subject: subject, timeout: item["timeout"]?.duration, otherwise: readSteps(item["else"], handler, parent: id))
    guard !wait.isTimer else {
      reportSignalKeys(onTimer: item)
      return wait
    }
    let keys = settings(of: graph[handler].node).overridden(by: item)
    wait.early = keys["early"]?.word(Wait.EarlySignal.self) ?? .kept
    wait.isFromOutside = item["from"] != nil
    wait.takes = item["takes"]?.duration
    if !wait.isFromOutside, let takes = item.pair("takes") {
      findings.error(
        .conflictingKeys, at: takes.key, "`takes` on a wait needs `from: outside`",
        hint: "add that for a person, or put a timer before the `signal` of the node that answers")
    }
    // Releases up to 0.5.0 accept this on a wait for one signal, and a warning can fail a gate.
    if wait.isFromOutside || value.pairs != nil, item["timeout"] == nil, let otherwise = item.pair("else") {
      findings.warning(
        .conflictingKeys, at: otherwise.key, "`else` never runs: this wait has no `timeout`",
        hint: "add one, such as `timeout: 1d`")
    }
    return wait
  }

  /// An arm that is meant as the timer would be a signal, and the wait would have no limit.
  private mutating func checkIsSignal(_ arm: Pair) {
    let duration = try? Shape.Scalar.duration.canonical(arm.name)
    guard arm.value.elements != nil, duration != nil || ["timeout", "else"].contains(arm.name) else { return }
    findings.error(
      .misplacedKey, at: arm.key, "the entries of a `wait` are signals, and `\(shortened(arm.name))` cannot name one",
      hint: "write `timeout: \(duration ?? "1d"), else: [STEPS]` beside `wait`")
  }

  private mutating func reportSignalKeys(onTimer item: Item) {
    for pair in ["early", "from", "takes"].compactMap(item.pair) {
      findings.error(
        .misplacedKey, at: pair.key, "`\(pair.name)` is for waits for a signal, and this is a timer",
        hint: pair.name == "early" ? nil : "name the answer: `{wait: approved, from: outside, timeout: 1d}`")
    }
  }

  private mutating func checkResponseTime(at id: StepID) {
    guard let value = sources.steps[id.index]["takes"], let takes = value.duration,
      let limit = graph.timeLimit(ofWait: id), takes >= limit
    else { return }
    findings.error(
      .outOfRange, at: value, "no answer comes in time: this wait ends after \(limit.written)",
      hint: "write a `takes` below \(limit.written); `check` tries a late answer by itself")
  }

  // MARK: Replies

  mutating func replies(of id: StepID, _ item: Item) -> [NamedAnswer] {
    guard let branches = item.pair("is") else { return [] }
    if item["await"]?.flag == false {
      findings.error(
        .conflictingKeys, at: branches.key, "`is` needs the reply, and a call with `await: false` gets none",
        hint: "remove `await: false`, or let the callee `signal` its answer to a `wait`")
    } else if item["cache"] != nil {
      findings.error(
        .conflictingKeys, at: branches.key, "`is` needs the reply, and a `cache` does not keep its name",
        hint: "remove `cache`, or keep the answer in a declared row and `read` it with `is`")
    }
    return answers(branches.value.pairs ?? [], of: id)
  }

  private mutating func reportUnknownReply(_ arm: Pair, of call: Call, given: [String]) {
    guard !unread.mayInclude(arm.name) else { return }
    let name = shortened(arm.name)
    let callee = shortened(graph.title(of: call.handler))
    let isError =
      failureTexts.contains(arm.name) || ErrorKind(rawValue: arm.name) != nil || arm.name == BusyPolicy.errorName
    let hint =
      if isError {
        "that is an error: write `on_error: {\(name): [STEPS]}`"
      } else if given.allSatisfy({ $0 == NamedAnswer.implicitReply }) {
        "give `\(callee)` a step such as `{choose: {\(name): [{reply: \(name)}], other: []}}`"
      } else {
        "it replies " + enumerated(given.prefix(8).map { "`\(shortened($0))`" })
      }
    findings.unknown(
      .unknownName, at: arm.key, "`\(callee)` never replies `\(name)`", word: arm.name,
      candidates: isError ? [] : given, otherwise: hint)
  }
}
