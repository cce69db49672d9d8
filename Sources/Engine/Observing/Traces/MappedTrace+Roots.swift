import Primitives
import ProgressGraph
import Results
import Spans

/// Decides which trigger an attempt works for, and which attempts and operations repeat each other.
extension MappedTrace {
  func assignRoot(to attempt: Attempt) {
    if attempt.isDelivery {
      attempt.root = root(ofDelivery: attempt)
    } else if let caller = attempt.caller {
      attempt.root = caller.root
    } else if attempt.parent == .top, attempt.span.run != 0 {
      // Without a traced start, each span of a durable run has a trace of its own.
      attempt.root = Root(key: attempt.span.run, certainty: attempt.certainty)
    } else if attempt.parent == .top {
      let isBackground = isBackground(attempt)
      if isBackground { attempt.certainty.insert(.guessed) }
      // A node without server spans may record its requests as internal spans.
      let hasRequests = attempt.node.map { tally.nodes[$0.index].hasRequests } == true
      let isStray = isBackground && (hasRequests || mayHandleMessage(attempt))
      attempt.root = Root(key: attempt.span.key, isStray: isStray, certainty: attempt.certainty)
    } else {
      attempt.root = root(ofFragment: attempt)
    }
    if let caller = attempt.caller { attempt.certainty.formUnion(caller.certainty) }
    // Browsers and load balancers start traces whose top is never exported.
    if attempt.span.role == .server, attempt.handler.map(design.isEntrance) == true,
      !attempt.span.flags.contains(.ambiguous)
    {
      if attempt.certainty.isEmpty || hasKey(attempt) { attempt.root.certainty = .certain }
      attempt.certainty = .certain
    }
    // What a consumer does with a message is certain, whoever sent it.
    if attempt.isDelivery, attempt.handler != nil, !attempt.span.flags.contains(.ambiguous) {
      attempt.certainty = .certain
    }
    if mayBeIgnored {
      attempt.certainty.insert(.guessed)
      attempt.root.certainty.insert(.guessed)
    }
  }

  /// For the top of a trace: background work of a service, or a library that lost its context, is no trigger.
  func isBackground(_ top: Attempt) -> Bool {
    guard let node = top.node, top.span.role != .server, top.span.role != .workflow else { return false }
    return !design.graph[node].handlers.contains { design.graph.startsTraces($0) }
  }

  /// The doubts that no business key removes.
  func doubts(aboutMappingOf attempt: Attempt) -> Certainty {
    if mayBeIgnored || attempt.span.flags.contains(.ambiguous) { return .guessed }
    // The missing parent may be the step itself, and these spans only its parts.
    return attempt.isFragment ? attempt.root.certainty : .certain
  }

  /// An ignored top would have taken the whole trace with it.
  private var mayBeIgnored: Bool { design.hasIgnores && attempts[0].parent != .top }

  /// False if the design has a business key, and the attempt's span lacks it.
  private func hasKey(_ attempt: Attempt) -> Bool { design.businessKey.map { attempt.span.fields[$0] != 0 } ?? true }

  private func root(ofDelivery attempt: Attempt) -> Root {
    let id = attempt.messageID
    if attempt.isBatch { return Root(key: attempt.span.key, isBatch: true) }
    if let send = attempt.cause, let caller = attempt.caller, !send.span.flags.contains(.batch) {
      return caller.root.isBatch ? Root(key: send.span.key) : caller.root
    }
    if let sender = attempt.senders.first { return Root(key: sender, isPending: true, messageID: id) }
    if let caller = attempt.caller, caller.span.service != attempt.span.service { return caller.root }
    if id != 0, let channel = attempt.channel {
      return Root(key: messageKey(id, channel), isPending: true, messageID: id)
    }
    // Nothing says that it took only one message.
    return Root(key: attempt.span.key, certainty: attempt.span.role == .receive || design.hasBatches ? .guessed : [])
  }

  /// What lies below a missing parent belongs to the top of its trace, unless the gap can hide another trigger.
  private func root(ofFragment attempt: Attempt) -> Root {
    let top = attempts[0]
    guard top.parent == .top, top.span.role != .receive || top.root.isPending else {
      return Root(key: spanKey(attempt.span.place.trace, 0), isStray: mayHandleMessage(attempt), certainty: .guessed)
    }
    var root = top.root
    if design.hasBatches || top.hasDeliveries || top.node == nil && !isCall(top) { root.certainty.insert(.guessed) }
    // The missing span may have had the key of another order, unless the whole trace is the request for one.
    let request = top.span.role == .call ? top.operations.first?.server : nil
    if !hasKey(attempt), !hasKey(request ?? top) { root.certainty.insert(.guessed) }
    return root
  }

  /// True if the attempt may be the work on a message.
  private func mayHandleMessage(_ attempt: Attempt) -> Bool {
    guard let node = attempt.node, attempt.span.role != .server else { return false }
    return !design.channelsOfNode[node.index].isEmpty
  }

  private func isCall(_ top: Attempt) -> Bool { top.span.role == .call || top.span.role == .server }

  func assignPaths(in attempt: Attempt) {
    let isRooted = attempt.parent == .top || attempt.root.isPending && attempt.isDelivery
    attempt.path = mixed(attempt.cause?.path ?? (isRooted ? 0 : attempt.span.id), UInt64(attempt.node?.raw ?? .max))
    let isDurable = attempt.node.map { design.graph[$0].work == .durable } ?? false
    for tries in attempt.triesByStep {
      let (step, isSingle) = (tries[0].steps[0], tries[0].steps.count == 1 && design[tries[0].steps[0]].executions == 1)
      let mayRetry = isSingle || design.graph.retry(of: step) != .times(0)
      // A durable run resumes in the middle of a loop, so its attempts count from different turns.
      var next = isDurable && !isSingle ? attempt.span.id : 0
      var (failed, previous): (ArraySlice<Operation>, Operation?) = ([], nil)
      for operation in tries {
        if mayRetry, let earlier = failed.first, earlier.span.end <= operation.span.start {
          operation.path = failed.removeFirst().path
        } else if operation.span.flags.contains(.resent), let previous {
          operation.path = previous.path
        } else {
          let isSameTry = operation.activity?.span == previous?.activity?.span
          if let activity = operation.activity, !isSameTry { next = mixed(activity.id, 0) }
          operation.path = mixed(attempt.path, UInt64(step.raw), next)
          next &+= 1
        }
        if !operation.hasSucceeded { failed.append(operation) }
        previous = operation
      }
    }
    for operation in attempt.operations where operation.steps.isEmpty { operation.path = operation.span.id }
  }
}

/// Identifies a message by its id, where no span refers to its sender.
func messageKey(_ id: UInt64, _ channel: ChannelID) -> UInt64 { mixed(id, UInt64(channel.raw), 1) }
