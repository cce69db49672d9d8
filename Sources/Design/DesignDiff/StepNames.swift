import GraphFile
import Primitives
import ProgressGraph

/// How a step is found again in another version: by what it does, never by where it stands.
extension Graph {
  /// Verb and object as the file has them: `effect: charge`, `call: hotel.book`.
  func phrase(of step: StepID) -> String {
    let object: String? =
      switch self[step].verb {
      case .compute: self[step].label
      case .call(let call) where call.isLocal: self[call.handler].name
      case .call(let call):
        ([self[call.target].name] + [self[call.handler].name].compactMap(\.self)).joined(separator: ".")
      case .send(let send): self[send.channel].name
      case .publish(let publish): self[publish.channel].name
      case .write(let name, _, _), .read(let name, _, _), .effect(let name, _), .signal(let name, _): self[name]
      case .wait(let wait): wait.isTimer ? nil : signalNames(at: step).joined(separator: " or ")
      case .transaction, .block, .checkpoint, .choose, .parallel, .each, .reply, .fail, .stop: nil
      }
    return self[step].keyword + (object.map { ": \($0)" } ?? "")
  }

  /// The text of a `reply`, a `fail` or a `stop`; nil for every other step.
  func outcomeName(of step: StepID) -> String? {
    if case .reply(let name) = self[step].verb { return self[name] }
    if case .fail(let name, _) = self[step].verb { return self[name] }
    return if case .stop(let name) = self[step].verb { self[name] } else { nil }
  }

  /// What a node does at the step, as the predicate of a sentence.
  func predicate(of step: StepID) -> String {
    let verb = self[step].verb
    guard let name = outcomeName(of: step) else {
      return "\(verb.category == .wait ? "waits at" : "performs") `\(self[step].label)`"
    }
    if verb.category == .reply { return "replies `\(name)`" }
    return "\(verb.isStop ? "stops" : "fails") with `\(name)`"
  }

  /// The signals of a wait, sorted.
  func signalNames(at step: StepID) -> [String] { self[step].verb.awaitedSignals.map { self[$0] }.sorted() }

  /// The steps with each plain block replaced by its body, as a run sees them.
  func inlined(_ steps: [StepID]) -> [StepID] {
    steps.flatMap { self[$0].isPlainBlock ? inlined(inlineBlocks(of: $0)[0].steps) : [$0] }
  }

  /// The name of a write or an effect; nil for every other step.
  func effect(of step: StepID) -> String? { self[step].effect.map { self[$0] } }

  /// Everything that decides whether, and how often, a step of a run is done: `refund`, `else`, `each`.
  func conditions(of step: StepID) -> [String] {
    blocks(around: step).reversed().compactMap { block in
      let owner = self[block.owner]
      switch block.kind {
      case .transaction, .body: return nil
      case .strand: return owner.verb.iterations == nil ? nil : owner.keyword
      case .fallback, .compensation: return block.name
      case .alternative:
        guard let row = owner.rowName else { return block.name }
        return "\(owner.writesRow ? "refused" : block.name) \(self[row])"
      }
    }
  }

  /// The names of the channels that start a handler, sorted.
  func channels(of handler: HandlerID) -> [String] { self[handler].channels.map { self[$0].name }.sorted() }
}
