public import Primitives

/// Follows all paths through a handler, and through the work that it calls or sends.
///
/// It can track the state of one row, and then takes only the branches that fit it. Any other decision may go either
/// way. A loop has one turn, strands run one after another, and a consumer runs at the step that sends to it. Paths
/// that agree in their `Position` are merged, so the cost is linear in the steps for each state and event.
final class PathWalker {
  /// Where a path stands.
  struct Position: Equatable {
    enum Flow: Equatable {
      case running, stopped
      case failed(CallOutcome)
    }

    /// Of the tracked row; nil while it is unknown.
    var state: RowState?
    var reply: NameID?
    var flow = Flow.running
    var hasFault = false

    var hasFailed: Bool { if case .failed = flow { true } else { false } }
  }

  struct Path {
    var position: Position
    var way = Way()
  }

  /// What the walkers of one design have in common.
  final class Shared {
    let index: GraphIndex
    /// For lookup only.
    private(set) var numbers: [Way.Mark: Int] = [:]
    let flow: Arcs
    private let cycles: (ofAll: [Int], ofCalls: [Int])
    /// The handlers, each after those that it starts.
    let calleesFirst: [HandlerID]

    init(_ index: GraphIndex) {
      self.index = index
      flow = index.flow { !index.graph[$0].isScan }
      let components = Components(flow)
      cycles = (components.number, Components(index.flow { index.graph[$0].verb.callee != nil }).number)
      calleesFirst = components.sourcesFirst.reversed().filter { $0 < index.graph.handlers.count }.map { HandlerID($0) }
    }

    func number(of mark: Way.Mark) -> Int {
      if let known = numbers[mark] { return known }
      numbers[mark] = numbers.count
      return numbers.count - 1
    }

    /// True if work that the step starts can lead back to it.
    fileprivate func isRecursive(_ step: StepID, into receiver: HandlerID) -> Bool {
      let components = index.graph[step].verb.callee == nil ? cycles.ofAll : cycles.ofCalls
      return components[index.graph[step].handler.index] == components[receiver.index]
    }
  }

  private struct Start: Hashable {
    let handler: HandlerID
    let state: RowState?
    let event: NameID?
  }

  /// The most handlers that one walk enters within each other. It bounds the stack.
  private static let deepest = 24

  let shared: Shared
  /// The tracked row: its accesses, the vertices of the flow that lead to one, and the walker for all other work.
  private let row: (tracked: Set<StepID>, users: Set<Int>, untracked: PathWalker)?
  /// Both for lookup only.
  private var walked: [Start: [Path]] = [:]
  /// By step, the ways from the start of its handler to the point where it acts.
  private(set) var ways: [StepID: Ways] = [:]
  private var depth = 0

  private var index: GraphIndex { shared.index }
  private var graph: Graph { _read { yield shared.index.graph } }

  /// A walker that tracks no row, and has walked every handler.
  init(_ index: GraphIndex) {
    shared = Shared(index)
    row = nil
    for handler in shared.calleesFirst { _ = paths(through: handler) }
  }

  /// A walker that tracks the row of these accesses, and has walked every handler that leads to one.
  init(tracking accesses: [StepID], beside untracked: PathWalker) {
    shared = untracked.shared
    let handlers = accesses.map { untracked.graph[$0].handler.index }
    let users = Set(shared.flow.reversed.reached(from: handlers))
    row = (Set(accesses), users, untracked)
    for handler in shared.calleesFirst where users.contains(handler.index) { _ = paths(through: handler) }
  }

  /// True if the handler, or work that it starts, accesses the tracked row.
  func usesRow(_ handler: HandlerID) -> Bool { row?.users.contains(handler.index) == true }

  /// The paths to the ends of the handler, for any event.
  func paths(through handler: HandlerID, from state: RowState? = nil) -> [Path] {
    let events = [nil] + index.steps(of: handler).compactMap { graph[$0].when }.withoutRepeats
    return merged(events.flatMap { paths(from: Start(handler: handler, state: state, event: $0)) })
  }

  func passes(_ mark: Way.Mark, _ path: Path) -> Bool { path.way.contains(shared.numbers[mark]) }

  func outcome(of position: Position) -> CallOutcome {
    if case .failed(let error) = position.flow, position.reply == nil { return error }
    return .answer(position.reply.map { graph[$0] } ?? NamedAnswer.implicitReply)
  }

  private func paths(from start: Start) -> [Path] {
    if let row, !row.users.contains(start.handler.index) {
      let paths = row.untracked.paths(from: Start(handler: start.handler, state: nil, event: start.event))
      return paths.changing { $0.state = start.state }
    }
    if let known = walked[start] { return known }
    depth += 1
    defer { depth -= 1 }
    let paths = run(graph[start.handler].steps, [Path(position: Position(state: start.state))], start.event)
    walked[start] = paths
    return paths
  }

  // MARK: Steps

  private func run(_ steps: [StepID], _ paths: [Path], _ event: NameID?) -> [Path] {
    steps.reduce(paths) { paths, step in
      var running = paths.filter { $0.position.flow == .running }
      if running.isEmpty, row == nil { running = retried(paths, before: step) }
      guard !running.isEmpty, graph[step].when ?? event == event else { return paths }
      return merged(paths.filter { $0.position.flow != .running } + run(step, marking(.step(step), running), event))
    }
  }

  /// The paths that have ended at a `fail` with `retry: true`. The steps after one are owed, although no path has them.
  private func retried(_ paths: [Path], before step: StepID) -> [Path] {
    let errors = index.steps(of: graph[step].handler).compactMap { earlier -> Position.Flow? in
      if earlier < step, case .fail(let reason, true) = graph[earlier].verb { .failed(.error(reason)) } else { nil }
    }
    return paths.filter { errors.contains($0.position.flow) }.changing { ($0.flow, $0.hasFault) = (.running, true) }
  }

  private func run(_ id: StepID, _ paths: [Path], _ event: NameID?) -> [Path] {
    let step = graph[id]
    if let undo = step.undo { _ = run([undo], paths.changing { $0.hasFault = true }, event) }
    if let access = step.row, step.writesRow { return write(id, access, paths, event) }
    noteArrival(of: paths, at: id)
    switch step.verb {
    case .compute, .write, .effect, .checkpoint, .signal: return paths
    case .read: return step.row.map { read(id, $0, paths, event) } ?? paths
    case .reply(let name): return paths.changing { $0.reply = $0.reply ?? name }
    case .stop: return paths.changing { $0.flow = .stopped }
    case .fail(let reason, _): return paths.changing { $0.flow = .failed(.error(reason)) }
    case .send, .publish: return handOver(at: id, paths)
    case .call(let call): return call.isAwaited ? self.call(id, call, paths, event) : handOver(at: id, paths)
    case .transaction(let steps, _): return run(steps, paths, event).changing { if $0.hasFailed { $0.state = nil } }
    case .block(let block):
      return catching(run(block.steps, paths, event) + (step.verb.onError == .fail ? [] : paths.hit), at: id, event)
    case .choose(let choose):
      return decide(id, among: choose.branches.map(\.steps) + (choose.loop == nil ? [] : [[]]), paths, event)
    case .wait(let wait):
      let answered = wait.isTimer ? paths : decide(id, among: wait.answers.map(\.steps), paths, event)
      guard wait.timeout != nil, wait.limitIsTimeout else { return answered }
      let late = marking(.branch(Branch(at: id, option: wait.answers.count)), paths)
      let failed = late.changing { $0.flow = .failed(.error(nil)) }
      return answered + (wait.otherwise.isEmpty ? failed : run(wait.otherwise, late, event))
    case .parallel(let strands, let join): return fork(strands, join, paths, event)
    case .each(_, let steps, let join): return fork([steps], join, paths, event)
    }
  }

  private func decide(_ step: StepID, among options: [[StepID]], _ paths: [Path], _ event: NameID?) -> [Path] {
    options.indices.flatMap { run(options[$0], marking(.branch(Branch(at: step, option: $0)), paths), event) }
  }

  private func fork(_ strands: [[StepID]], _ join: Join, _ paths: [Path], _ event: NameID?) -> [Path] {
    strands.reduce(paths) { paths, steps in
      let ended = run(steps, paths.filter { $0.position.flow == .running }, event)
      let joined = ended.changing { if $0.flow == .stopped || join != .all { $0.flow = .running } }
      return merged(paths.filter { $0.position.flow != .running } + joined)
    }
  }

  // MARK: Rows

  private func state(at step: StepID, on path: Path) -> RowState? {
    row?.tracked.contains(step) == true ? path.position.state : nil
  }

  private func read(_ step: StepID, _ access: RowAccess, _ paths: [Path], _ event: NameID?) -> [Path] {
    let branches = access.branches
    guard !branches.isEmpty else { return paths }
    return branches.indices.flatMap { option in
      let fitting = paths.filter { state(at: step, on: $0).map(access.branch(for:)) ?? option == option }
      return run(branches[option], marking(.branch(Branch(at: step, option: option)), fitting), event)
    }
  }

  /// A known state was written just now, so it has no age.
  private func write(_ step: StepID, _ access: RowAccess, _ paths: [Path], _ event: NameID?) -> [Path] {
    func isAccepted(_ path: Path) -> Bool? { state(at: step, on: path).map { access.accepts($0, age: .zero) } }
    var accepted = marking(.branch(.accepted(step)), paths.filter { isAccepted($0) != false })
    noteArrival(of: accepted, at: step)
    if row?.tracked.contains(step) == true, access.change != .keep {
      accepted = accepted.changing { $0.state = access.state(after: .missing) }
    }
    guard access.isGuarded else { return accepted }
    let refused = marking(.branch(.refused(step)), paths.filter { isAccepted($0) != true || access.isConditional })
    guard let otherwise = access.otherwise else {
      return accepted + refused.changing { $0.flow = .failed(.error(nil)) }
    }
    return accepted + run(otherwise, refused, event)
  }

  // MARK: Calls and messages

  private func call(_ step: StepID, _ call: Call, _ paths: [Path], _ event: NameID?) -> [Path] {
    let returned = paths.flatMap { path in
      ends(of: call.handler, startedBy: step, on: path).flatMap { end -> [Path] in
        let outcome = outcome(of: end.position)
        var next = marking(.outcome(of: step, outcome), [path.continued(by: end)])
        if case .answer(let name) = outcome {
          // A callee that fails after its reply leaves its row as any error does.
          if row != nil, end.position.hasFailed { next = next.changing { $0.hasFault = true } }
          return run(call.answers.first { graph[$0.name] == name }?.steps ?? [], next, event)
        }
        next = next.changing { $0.flow = .failed(outcome) }
        return catching(next, at: step, event)
      }
    }
    return returned + catching(paths.hit, at: step, event)
  }

  /// The sender goes on, whatever becomes of the work that it has started.
  private func handOver(at step: StepID, _ paths: [Path]) -> [Path] {
    index.receivers(of: step).reduce(paths) { paths, receiver in
      merged(
        paths.flatMap { path in
          let ends = ends(of: receiver, startedBy: step, on: path).changing { if $0.hasFailed { $0.hasFault = true } }
          return ends.map(path.continued) + (ends.allSatisfy(\.position.hasFault) ? [path] : [])
        })
    }
  }

  /// Work that leads back to the step is not entered: it may pass each of its steps, and give each of its answers.
  private func ends(of receiver: HandlerID, startedBy step: StepID, on path: Path) -> [Path] {
    guard shared.isRecursive(step, into: receiver) || depth >= Self.deepest else {
      return paths(from: Start(handler: receiver, state: path.position.state, event: graph[step].verb.event))
    }
    var way = Way()
    for inner in index.handlers(below: [receiver.index], in: shared.flow).flatMap(index.steps(of:))
    where graph[inner].handler != graph[step].handler {
      way.insert(shared.number(of: .step(inner)))
      if graph[inner].writesRow { way.insert(shared.number(of: .branch(.accepted(inner)))) }
    }
    return graph.replyNames(of: receiver).map {
      Path(position: Position(state: path.position.state, reply: index.name(spelled: $0)), way: way)
    }
  }

  /// Applies the step's `on_error` to the paths that have failed.
  private func catching(_ paths: [Path], at step: StepID, _ event: NameID?) -> [Path] {
    guard graph[step].verb.onError != .fail else { return paths }
    return merged(paths).flatMap { path -> [Path] in
      guard case .failed(let error) = path.position.flow else { return [path] }
      let fallbacks = graph.fallbacks(of: step, for: error)
      let mayEscape = fallbacks.isEmpty || error == .fault && !graph[step].verb.catches.isEmpty
      return fallbacks.flatMap { run($0, [path].changing { $0.flow = .running }, event) } + (mayEscape ? [path] : [])
    }
  }

  // MARK: Paths

  private func marking(_ mark: Way.Mark, _ paths: [Path]) -> [Path] {
    let number = shared.number(of: mark)
    var marked = paths
    for position in marked.indices { marked[position].way.insert(number) }
    return marked
  }

  private func noteArrival(of paths: [Path], at step: StepID) {
    for path in paths { ways[step, default: Ways()].add(path.way, hasFault: path.position.hasFault) }
  }

  private func merged(_ paths: [Path]) -> [Path] {
    var distinct: [Path] = []
    for path in paths {
      if let known = distinct.firstIndex(where: { $0.position == path.position }) {
        distinct[known].way.formUnion(path.way)
      } else {
        distinct.append(path)
      }
    }
    return distinct
  }
}

extension PathWalker.Path {
  /// This path, after the work that it started has come to that end.
  fileprivate func continued(by end: Self) -> Self {
    var next = self
    next.position.state = end.position.state
    next.position.hasFault = position.hasFault || end.position.hasFault
    next.way.formUnion(end.way)
    return next
  }
}

extension [PathWalker.Path] {
  fileprivate func changing(_ change: (inout PathWalker.Position) -> Void) -> Self {
    var changed = self
    for position in indices { change(&changed[position].position) }
    return changed
  }

  /// These paths, after a fault has failed their step.
  fileprivate var hit: Self { changing { ($0.flow, $0.hasFault) = (.failed(.fault), true) } }
}

extension Graph {
  /// The steps of the `on_error` that takes the error of a `fail` with this text; nil if the step lets it through.
  public func fallback(of step: StepID, forFail reason: NameID) -> [StepID]? {
    fallbacks(of: step, for: .error(reason)).first
  }

  /// The entries of `on_error` that can take the error. A fault can be of any kind.
  fileprivate func fallbacks(of step: StepID, for error: CallOutcome) -> [[StepID]] {
    let verb = self[step].verb
    guard case .steps(let steps) = verb.onError else { return verb.onError == .ignore ? [[]] : [] }
    guard !verb.catches.isEmpty else { return [steps] }
    var entries = verb.catches.filter { entry in
      guard case .kind(let kind) = entry.error else { return false }
      return error == .fault || kind == .failed || kind == .timeout && error == .error(nil)
    }
    if case .error(let name?) = error, let named = verb.catches.first(where: { $0.error == .named(name) }) {
      entries = [named]
    }
    return entries.map { Array(steps[$0.steps]) }
  }
}
