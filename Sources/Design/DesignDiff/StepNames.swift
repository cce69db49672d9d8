import CouplingAnalysis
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
      case .call(let call):
        ([self[call.target].name] + [self[call.handler].name].compactMap(\.self)).joined(separator: ".")
      case .send(let send): self[send.channel].name
      case .publish(let publish): self[publish.channel].name
      case .write(let name, _, _), .read(let name, _, _), .effect(let name, _), .signal(let name, _): self[name]
      case .wait(let wait): if case .signal(let name) = wait.subject { self[name] } else { nil }
      case .transaction, .checkpoint, .choose, .parallel, .each, .reply, .fail, .stop: nil
      }
    return self[step].keyword + (object.map { ": \($0)" } ?? "")
  }

  /// The name of a write or an effect; nil for every other step.
  func effect(of step: StepID) -> String? { self[step].effect.map { self[$0] } }

  /// Everything that decides whether, and how often, a step of a run is done: `refund`, `else`, `each`.
  func conditions(of step: StepID) -> [String] {
    guard let parent = self[step].parent else { return [] }
    let around = conditions(of: parent)
    if self[parent].undo == step { return around + ["undo"] }
    switch self[parent].verb {
    case .choose(let choose): return around + choose.branches.filter { $0.steps.contains(step) }.map(\.name)
    case .each: return around + ["each"]
    case .wait: return around + ["else"]
    case .call(let call):
      return around + call.fallbacks.filter { $0.steps.contains(step) }.map { $0.error.map(word(for:)) ?? "on_error" }
    case .read(let name, _, _):
      let branch = self[parent].row?.branches.firstIndex { $0.contains(step) } ?? 0
      return around + ["\(self.name(ofBranch: branch, of: parent)) \(self[name])"]
    case .write(let name, _, _): return around + ["refused \(self[name])"]
    case .parallel, .transaction, .compute, .send, .publish, .effect, .checkpoint, .signal, .reply, .fail, .stop:
      return around
    }
  }

  /// As a key of `on_error`.
  func word(for error: Catch.Error) -> String {
    switch error {
    case .kind(let kind): kind.rawValue
    case .named(let name): self[name]
    }
  }

  /// The names of the channels that start a handler, sorted.
  func channels(of handler: HandlerID) -> [String] { self[handler].channels.map { self[$0].name }.sorted() }
}
