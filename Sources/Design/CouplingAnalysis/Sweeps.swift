public import Primitives
import ProgressGraph

/// The channels whose lost messages a sweep is certain to send again
/// (Tests/Engine/LabEngineTests/README.md#what-a-sweep-answers).
///
/// Each message of such a channel stands for a row, which a timer selects until the channel's one reader has done its
/// work. So the row is the reliable trigger, and the message only makes it faster.
public struct Sweeps: Sendable {
  /// Both are for lookup only.
  private var channels: [ChannelID: SweptChannel] = [:]
  private var marks: Set<StepID> = []
  private let graph: Graph
  private let guards: RowGuards

  init(_ index: GraphIndex, _ protections: Protections) {
    (graph, guards) = (index.graph, protections.guards)
    for scan in graph.rows.isEmpty ? [] : graph.steps.filter(\.isScan) {
      guard let row = scan.row?.declared, let visit = scan.row?.visit else { continue }
      for channel in index.outputs(of: visit) where channels[channel] == nil {
        channels[channel] = SweptChannel(channel, row: row, index, protections)
        marks.formUnion(index.publishers(to: channel).compactMap(mark))
      }
    }
  }

  /// True if a sweep makes up for a message that the channel or its reader loses.
  public func resends(_ channel: ChannelID) -> Bool { channels[channel] != nil }

  /// True if a sweep sends the message whenever the write has committed.
  public func resends(_ message: StepID, after write: StepID) -> Bool {
    mark(for: message).map { $0 == write || guards.commitTogether($0, write) } ?? false
  }

  /// True if the sweep also goes on after every failure of the reader, so that its work is done in the end.
  public func finishes(_ message: StepID, after write: StepID) -> Bool {
    resends(message, after: write) && graph[message].verb.output.flatMap { channels[$0] }?.neverGivesUp == true
  }

  /// True for a write after which a sweep sends a message.
  func isMark(_ step: StepID) -> Bool { marks.contains(step) }

  /// The write of the same handler after which a sweep sends this message; nil if there is none.
  func mark(for message: StepID) -> StepID? { graph[message].verb.output.flatMap { channels[$0]?.marks[message] } }
}

/// The proof that the scans of one row send again what one channel loses. In any doubt there is none.
private struct SweptChannel: Sendable {
  /// By message: the write before it that makes the row due. For lookup only.
  private(set) var marks: [StepID: StepID] = [:]
  /// True if the row stays due until all of the reader's work has succeeded.
  private(set) var neverGivesUp = false

  private let channel: ChannelID
  private let row: Int
  private let reader: HandlerID
  private let index: GraphIndex
  private let protections: Protections
  private var graph: Graph { _read { yield index.graph } }
  private var guards: RowGuards { protections.guards }
  /// How many calls may lie between a write and the message that it stands for.
  private static let mostCalls = 3

  init?(_ channel: ChannelID, row: Int, _ index: GraphIndex, _ protections: Protections) {
    guard let reader = index.consumers(of: channel).first, index.recipients(of: channel) == [reader] else { return nil }
    (self.channel, self.row, self.reader, self.index, self.protections) = (channel, row, reader, index, protections)
    guard graph.rows[row].expires == nil, hasOneMessageForEachRow, isSafeToRepeat else { return nil }
    let due = graph.rows[row].values.filter(isResent)
    var sentIn: [RowState] = []
    for message in index.publishers(to: channel) {
      guard let states = states(at: message), states.allSatisfy(due.contains) else { return nil }
      sentIn += states
      marks[message] = mark(before: message)
    }
    // The reader's last write ends the sweep on purpose. Any other write must not end it while work is left.
    let closing = guards.writes(of: row).filter { write in
      guard graph[write].handler == reader, case .set(let state) = graph[write].row?.change else { return false }
      return !due.contains(state)
    }
    let reached = guards.states(of: row, from: sentIn.withoutRepeats) { !closing.contains($0) }
    let others = reached.filter { !due.contains($0) }
    let withdrawing = guards.writes(of: row).filter { write in
      !closing.contains(write)
        && reached.filter(due.contains).compactMap { guards.state(after: write, from: $0) }.contains(
          where: others.contains)
    }
    guard !closing.isEmpty, closing.allSatisfy(followsAllWork), others.allSatisfy(skipsAllWork),
      withdrawing.allSatisfy(letsSweepGoFirst)
    else { return nil }
    neverGivesUp = others.isEmpty && failsUnlessDone
  }

  // MARK: Senders

  /// A sweep cannot tell two messages for one row apart, and would send only one of them.
  private var hasOneMessageForEachRow: Bool {
    let messages = index.publishers(to: channel)
    let unmarked = messages.filter { !graph[graph[$0].handler].isVisit && mark(before: $0) == nil }
    return unmarked.count <= 1 && index.channels(parkingIn: channel).isEmpty
      && messages.allSatisfy { message in
        let verb = graph[message].verb
        let rivals = messages.filter { $0 != message && graph[$0].handler == graph[message].handler }
        return verb.output == channel && verb.event == graph[messages[0]].verb.event
          && graph.mostExecutions(of: message) == 1 && rivals.allSatisfy { index.excludes($0, message) }
      }
  }

  /// The last write of the row that is certain to have set its state when the step runs.
  private func mark(before step: StepID) -> StepID? {
    guards.writes(of: row).last { write in
      guard graph[write].handler == graph[step].handler, let access = graph[write].row, case .set = access.change
      else { return false }
      return index.precedes(write, step) && access.otherwise.map(graph.ends) != false
    }
  }

  /// The states of the row from which the work of this step starts; nil if they are not known.
  private func states(at step: StepID, calls: Int = 0) -> [RowState]? {
    if case .set(let state) = mark(before: step).flatMap({ graph[$0].row?.change }) { return [state] }
    let handler = graph[step].handler
    if let scan = graph.scan(of: handler).flatMap({ graph[$0].row }) {
      return scan.declared == row ? graph.rows[row].values.filter(scan.selects) : nil
    }
    // An initial state stands for one message of a request, and not for each that a channel or a timer leads to.
    if graph[handler].triggers == [.start] { return [graph.rows[row].initial] }
    let callers = index.callers(of: handler)
    guard graph[handler].triggers == [.rpc], calls < Self.mostCalls, callers.count == 1,
      graph.mostExecutions(of: callers[0]) == 1
    else { return nil }
    return states(at: callers[0], calls: calls + 1)
  }

  // MARK: Scans

  /// True if a timer keeps sending a message for a row in this state, and the reader then works on it.
  private func isResent(_ state: RowState) -> Bool {
    index.publishers(to: channel).contains { message in
      guard let scan = graph.scan(of: graph[message].handler), let access = graph[scan].row, access.declared == row,
        access.selects(state), graph[graph[scan].handler].triggers.contains(where: \.isTimer), isCertain(scan),
        !index.steps(of: graph[scan].handler).contains(where: { $0 < scan && graph[$0].verb.endsHandler })
      else { return false }
      return self.state(at: message, selectedIn: state).map { !skipsAllWork($0) } ?? false
    }
  }

  /// The state in which a visit leaves the row when it sends; nil if it may not get there.
  private func state(at message: StepID, selectedIn selected: RowState) -> RowState? {
    guard isCertain(message) else { return nil }
    var state = selected
    for step in index.steps(of: graph[message].handler) where step < message && index[step].isCertain {
      let verb = graph[step].verb
      if let access = graph[step].row, access.declared == row, graph[step].writesRow, graph[step].when == nil {
        guard let next = guards.state(after: step, from: state) else { return nil }
        state = next
      } else if let access = graph[step].row {
        guard !access.isGuarded, access.branches.isEmpty else { return nil }
      } else if !verb.isTransaction && !graph[step].isPlainBlock && verb.category != .query && verb.output == nil {
        return nil
      }
    }
    return state
  }

  /// False for a write that withdraws the work in the normal course of things: that of a sender, or of a timer which
  /// can come before the sweep.
  private func letsSweepGoFirst(_ write: StepID) -> Bool {
    let handler = graph[write].handler
    let senders = index.publishers(to: channel).map { graph[$0].handler }
    guard !senders.contains(handler) else { return false }
    let timers = graph.handlerIDs.filter { graph[$0].isFiredByTimer }
    guard index.handlers(below: timers.map(\.index)).contains(handler) else { return true }
    let selection = graph.scan(of: handler).flatMap { graph[$0].row }
    let age = max(graph[write].row?.older ?? .zero, (selection?.declared == row ? selection?.older : nil) ?? .zero)
    return senders.compactMap(graph.scan(of:)).allSatisfy { scan in
      let period = graph[graph[scan].handler].triggers.compactMap(\.period).min() ?? .zero
      return (graph[scan].row?.older ?? .zero) + period < age
    }
  }

  private func isCertain(_ step: StepID) -> Bool { index[step].isCertain && index[step].event == nil }

  // MARK: The reader

  private var work: [StepID] { index.steps(of: reader).filter { graph[$0].verb.hasSideEffect } }

  /// The steps of the reader and of all that it calls.
  private var calledSteps: [StepID] {
    index.handlers(below: [reader.index], in: index.flow { graph[$0].verb.callee != nil }).flatMap(index.steps(of:))
  }

  /// A sweep also sends while the first message is on its way, and only with the fields of the row's first request.
  private var isSafeToRepeat: Bool {
    let field = graph.rows[row].field
    return calledSteps.allSatisfy { step in
      let verb = graph[step].verb
      guard verb.ownEffect != nil || verb.callee != nil else { return true }
      let counted = graph[step].effect.flatMap(graph.expectations.countingField)
      guard verb.key ?? field == field, counted ?? field == field else { return false }
      if let callee = verb.callee, !graph[callee].steps.isEmpty { return true }
      return switch graph[step].row?.change {
      case .set, .keep: true
      case .add, nil: protections[step].survivesNewID
      }
    }
  }

  /// True if the reader does nothing for a row in this state, so that no message is missed.
  private func skipsAllWork(_ state: RowState) -> Bool {
    let tests = index.steps(of: reader).filter { graph[$0].row?.declared == row }
    // A test behind a write of the row sees another state.
    let untilWrite = tests.prefix { graph[$0].readsRow } + tests.drop { graph[$0].readsRow }.prefix(1)
    return work.allSatisfy { step in
      untilWrite.contains { test in
        graph[test].readsRow
          ? guards.skips(step, if: test, finds: state)
          : graph[test].row?.states?.contains(state) == false && guards.isGated(step, by: test)
      }
    }
  }

  /// Only messages may follow, and only if a redelivery would skip them too. They are the subject of HW201.
  private func followsAllWork(_ write: StepID) -> Bool {
    guard case .set(let state) = graph[write].row?.change else { return false }
    return work.allSatisfy { step in
      step == write || index.neverFollows(step, write) || index.excludes(step, write)
        || guards.commitTogether(step, write) || graph[step].verb.output != nil && skipsAllWork(state)
        || graph[step].row?.declared == row
    }
  }

  /// True if no step can refuse the work, or hide its failure from the write that ends the sweep.
  private var failsUnlessDone: Bool {
    calledSteps.allSatisfy { step in
      let (verb, isOwn) = (graph[step].verb, graph[step].handler == reader)
      guard graph[step].undo == nil, graph[step].when == nil, verb.arms.isEmpty, !verb.isUnconfirmed else {
        return false
      }
      if index[step].role == .fallback { return isOwn && !verb.hasSideEffect }
      if let access = graph[step].row, access.isGuarded || !access.branches.isEmpty {
        return isOwn && access.declared == row
      }
      let fallbacks = graph.inlineBlocks(of: step).filter { $0.kind == .fallback }
      guard verb.onError != .ignore, fallbacks.allSatisfy({ graph.ends($0.steps) }) else { return false }
      if case .call(let call) = verb { return call.isAwaited }
      if verb.endsHandler { return isOwn && !index[step].isCertain }
      return verb.isGroup ? verb.runsAllBlocks || verb.isBlock : verb.category != .wait && verb.category != .reply
    }
  }
}
