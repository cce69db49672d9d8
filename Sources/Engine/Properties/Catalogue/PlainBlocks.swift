import Primitives
import ProgressGraph

/// A run has no event for a plain block, so the judge reads the design as if the file had only its steps.
extension Graph {
  /// Every step keeps its id. A plain block is left empty, and no list of steps has it.
  var withoutPlainBlocks: Graph {
    guard stepIDs.contains(where: isDissolved) else { return self }
    var flat = self
    for handler in handlers.indices { flat.handlers[handler].steps = lifted(handlers[handler].steps) }
    for (id, var step) in zip(stepIDs, steps) {
      step.verb = isDissolved(id) ? .block(BlockStep(steps: [])) : lifted(step.verb)
      step.row = step.row.map(lifted)
      if let parent = step.parent, isDissolved(parent) {
        step.parent = flat[parent].parent
        step.when = step.when ?? flat[parent].when
      }
      flat.steps[id.index] = step
    }
    return flat
  }

  /// An `undo` is a single step, and belongs to one.
  private func isDissolved(_ id: StepID) -> Bool {
    self[id].isPlainBlock && self[id].undo == nil && self[id].parent.flatMap { self[$0].undo } != id
  }

  private func lifted(_ steps: [StepID]) -> [StepID] {
    steps.flatMap { id in
      if isDissolved(id), case .block(let block) = self[id].verb { lifted(block.steps) } else { [id] }
    }
  }

  private func lifted(_ verb: Verb) -> Verb {
    switch verb {
    case .transaction(let steps, let dedup): return .transaction(steps: lifted(steps), dedup: dedup)
    case .parallel(let branches, let join): return .parallel(branches: branches.map(lifted), join: join)
    case .each(let count, let steps, let join): return .each(count: count, steps: lifted(steps), join: join)
    case .choose(var choose):
      for option in choose.branches.indices { choose.branches[option].steps = lifted(choose.branches[option].steps) }
      return .choose(choose)
    case .block(var block):
      block.steps = lifted(block.steps)
      (block.onError, block.catches) = liftedFallbacks(of: verb)
      return .block(block)
    case .call(var call):
      call.answers = call.answers.map(lifted)
      (call.onError, call.catches) = liftedFallbacks(of: verb)
      return .call(call)
    case .wait(var wait):
      if !wait.isTimer { wait.subject = .signals(wait.answers.map(lifted)) }
      wait.otherwise = lifted(wait.otherwise)
      return .wait(wait)
    case .compute, .send, .publish, .write, .read, .effect, .checkpoint, .signal, .reply, .fail, .stop: return verb
    }
  }

  private func lifted(_ answer: NamedAnswer) -> NamedAnswer { NamedAnswer(answer.name, steps: lifted(answer.steps)) }

  private func lifted(_ access: RowAccess) -> RowAccess {
    var flat = access
    flat.found = lifted(access.found)
    flat.missing = lifted(access.missing)
    flat.otherwise = access.otherwise.map(lifted)
    flat.cases = access.cases.map { RowAccess.Case($0.state, steps: lifted($0.steps)) }
    return flat
  }

  private func liftedFallbacks(of verb: Verb) -> (ErrorPolicy, [Catch]) {
    guard case .steps(let steps) = verb.onError else { return (verb.onError, verb.catches) }
    func moved(_ position: Int) -> Int { lifted(Array(steps[..<position])).count }
    let catches = verb.catches.map { entry in
      var flat = entry
      flat.steps = moved(entry.steps.lowerBound)..<moved(entry.steps.upperBound)
      return flat
    }
    return (.steps(lifted(steps)), catches)
  }
}
