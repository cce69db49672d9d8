import Documents
import GraphFile

/// Converts the state graph of an Amazon States Language definition to nested steps.
final class StateMachineReading {
  private static let mostSteps = 1000
  private static let deepest = 24

  /// The context in which a sequence of states is converted.
  private struct Context {
    var graph: StateGraph
    /// The state at which the enclosing sequence continues.
    var stop: String?
    /// The states on the current path: a jump to one of them is a loop.
    var path: Set<String> = []
    var errors = TaskErrors()
    var depth = 0
  }

  private let machine: Resource
  private let design: PlatformDesign
  private var room = mostSteps
  /// The states that a backward jump leads to, and whose steps have not been wrapped in a loop step yet.
  private var loopHeads: Set<String> = []

  init(_ machine: Resource, _ design: PlatformDesign) { (self.machine, self.design) = (machine, design) }

  /// The state machine's steps; nil if the imported files do not contain its definition.
  func steps() -> Item? {
    let text = machine.values["Definition"] ?? machine.values["DefinitionString"]
    guard let definition = design.files.object(text.map(substituted)), definition["States"] != nil else {
      design.files.unread(
        "the definition of `\(machine.name)` is not read: it is in no file of the repository, or is known only at "
          + "deploy time", at: machine.key, hint: StackReading.hint(toSupply: machine.name))
      return nil
    }
    ErrorNames(machine: machine.name, files: design.files).check(definition)
    if !design.overlay.hasGoals { StateCautions(definition, of: machine.name, design.files).write() }
    let limit = design.number("TimeoutSeconds", of: definition, "s", usually: 3600)
    design.nodes[machine.name]?.set("max_runtime", limit)
    return machine.key.steps(steps(of: definition, TaskErrors(), depth: 0))
  }

  private func substituted(_ item: Item) -> Item {
    guard let text = item.text else { return item.mapChildren(substituted) }
    guard !design.files.hasError else { return item }
    let result = text.substituting {
      (machine.values.at("DefinitionSubstitutions", $0) ?? design.overlay.root.at("parameters", $0))?.text
    }
    return design.files.spend(result.utf8.count / 32, at: item) ? item.word(result) : item
  }

  private func steps(of definition: Item, _ errors: TaskErrors, depth: Int) -> [Item] {
    let context = Context(graph: StateGraph(definition, design.files), errors: errors, depth: depth)
    return sequence(from: definition["StartAt"], context)
  }

  private func sequence(from start: Item?, _ outer: Context) -> [Item] {
    var (context, next) = (outer, start)
    context.depth += 1
    var steps: [Item] = []
    var begun: [(name: String, position: Int)] = []
    while let jump = next, jump.text == nil || jump.text != context.stop, design.files.spend(at: jump) {
      guard let state = jump.text.flatMap({ context.graph[$0] }) else {
        design.files.error(.unknownStep, at: jump, "there is no state \(jump.kindText)")
        break
      }
      guard room > 0, context.depth <= Self.deepest else {
        design.files.unread(
          "`\(machine.name)` has too many paths through its states: some are left out", at: state.key,
          hint: "check the states from here on as a definition of their own")
        break
      }
      if context.path.insert(state.name).inserted {
        room -= 1
        begun.append((state.name, steps.count))
        next = state.value["Next"]
        steps += self.steps(of: state, context, next: &next)
      } else {
        loopHeads.insert(state.name)
        next = nil
      }
      guard !loopHeads.isEmpty, let head = begun.first(where: { loopHeads.contains($0.name) }) else { continue }
      loopHeads.subtract(begun.map(\.name))
      let body = jump.map([Resource.validName(head.name): jump.steps(Array(steps[head.position...]))])
      steps[head.position...] = [jump.map(["choose": body, "loop": jump.word("3")])]
      begun = begun.map { ($0.name, min($0.position, head.position)) }
      context.depth += 1
    }
    return steps
  }

  private func steps(of state: Pair, _ context: Context, next: inout Item?) -> [Item] {
    let (key, values) = (state.key, state.value)
    switch values["Type"]?.text ?? "" {
    case "Task":
      let errors = errors(of: state, context)
      // Count `Catch` steps against the size limit: they are copied for each error kind and each task of a `Parallel`.
      let size = errors.catches.texts.count
      room -= size / 24
      guard design.files.spend(size, at: key) else { return [] }
      return TaskReading(state: state, machine: machine, errors: errors, design: design).steps
    case "Choice":
      var inner = context
      let join = context.graph.join(after: state.name, stop: context.stop, avoiding: context.path)
      (inner.stop, next) = (join ?? context.stop, join.map(key.word))
      var branches = key.map([:])
      for jump in StateGraph.successors(of: values) {
        branches.set(Resource.validName(jump.text ?? ""), jump.list(sequence(from: jump, inner)))
      }
      return branches.children.allSatisfy(\.children.isEmpty) ? [] : [key.map(["choose": branches])]
    case "Parallel":
      let errors = errors(of: state, context)
      let branches = values.all("Branches").map { steps(of: $0, errors, depth: context.depth) }.filter { !$0.isEmpty }
      return branches.count > 1 ? [key.map(["parallel": key.list(branches.map(key.list))])] : branches.first ?? []
    case "Map":
      var errors = errors(of: state, context)
      if ["ToleratedFailurePercentage", "ToleratedFailureCount"].contains(where: { values[$0]?.wholeNumber ?? 0 > 0 }) {
        for kind in TaskErrors.kinds { errors.catches.set(kind, key.list([])) }
      }
      let body = steps(of: values["ItemProcessor"] ?? values["Iterator"] ?? .nothing, errors, depth: context.depth)
      return body.isEmpty ? [] : [key.map(["each": key.word("2"), "do": key.list(body)])]
    case "Wait": return [key.words(["wait": "\(max(1, values["Seconds"]?.wholeNumber ?? 60))s"])]
    case "Fail": return [key.words(["fail": Resource.validName(values["Error"]?.text ?? state.name)])]
    case "Pass", "Succeed": return []
    default:
      design.files.error(.unknownWord, at: values["Type"] ?? key, "the state \(key.kindText) has no known `Type`")
      return []
    }
  }

  private func errors(of state: Pair, _ context: Context) -> TaskErrors {
    var errors = context.errors
    errors.retriers = state.value.all("Retry") + errors.retriers
    errors.retryKey = state.value.pair("Retry")?.key ?? errors.retryKey
    for catcher in state.value.all("Catch").reversed() {
      let steps = catcher.list(recovery(from: catcher["Next"], of: state, context))
      for error in TaskErrors.errors(of: catcher) { errors.catches.set(error, steps) }
    }
    return errors
  }

  /// The steps of a `Catch` branch. They must end the run unless they rejoin the main path, since `on_error` continues.
  private func recovery(from jump: Item?, of state: Pair, _ context: Context) -> [Item] {
    guard let jump, let start = jump.text else { return [] }
    var inner = context
    let next = state.value["Next"]?.text
    let rejoins =
      start == next || context.graph.way(from: start, stop: nil, avoiding: context.path.union([next ?? ""])) == nil
    inner.stop = rejoins ? next : nil
    let steps = sequence(from: jump, inner)
    let isLast = next.map { context.graph[$0]?.value["Type"]?.text == "Succeed" } ?? true
    return rejoins || isLast ? steps : steps + [jump.words(["fail": "Caught"])]
  }
}
