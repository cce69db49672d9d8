import Spans

/// What a node did for one trigger over all its attempts, merged into one list of steps.
struct TraceHandler {
  /// One span that shows a deed.
  struct Sighting {
    var deed: Sketch.Deed
    var span: Int
    var remark: String?
    /// True in an attempt of an activity that the engine ran again.
    var isSuperseded = false
  }
  struct Attempt {
    /// In the order of their starts.
    var sightings: [Sighting]
    /// False if it was not recorded whole, so that a missing step means nothing.
    var isWhole: Bool
    var hasFailed = false
    var messageCount = 1
  }
  private struct Step {
    var key: StepKey
    var first: Sighting
    var isOnlyInFailures: Bool
    /// The numbers of the whole attempts that have it, ascending.
    var attempts: [Int] = []
    /// The most in one attempt, without retries.
    var count = 1
    var limit = TraceHandler.mostRepeats
    var isConcurrent = false
    var retries = 0
    /// The longest wait that ended in a time-out, in nanoseconds.
    var timeout: UInt64 = 0
    /// The longest wait that ended otherwise.
    var wait: UInt64 = 0
    /// True if it began after the end of a step that stands later.
    var isOutOfOrder = false
    /// True for a call that overlapped a call which stands earlier.
    var isOverlapping = false
  }
  private struct StepKey: Hashable {
    var deed: Sketch.Deed
    /// True where an attempt comes back to a deed after other steps.
    var isSecond = false
  }

  /// Nested fan-outs multiply, and the design must still run.
  private static let mostRepeats = 20
  /// For calls to a node without steps, below which nothing multiplies.
  private static let mostLeafRepeats = 100
  /// Of a call in a graph file.
  private static let defaultTimeoutMilliseconds = 1_000
  /// In nanoseconds. Some libraries take the start of a span from a clock of milliseconds.
  private static let clockError: UInt64 = 1_000_000

  let node: Int
  let trigger: Sketch.Trigger
  /// By node: true if it has no recorded steps.
  private let isLeaf: [Bool]
  private var steps: [Step] = []
  /// Positions in `steps`, in the order in which they run.
  private var order: [Int] = []
  private var positions: [StepKey: Int] = [:]
  private var wholeCount = 0

  init(node: Int, trigger: Sketch.Trigger, isLeaf: [Bool]) {
    self.node = node
    self.trigger = trigger
    self.isLeaf = isLeaf
  }

  func has(_ deed: Sketch.Deed) -> Bool { positions[StepKey(deed: deed)] != nil }

  /// The span of a step whose place does not fit every attempt.
  var spanOutOfOrder: Int? { steps.first(where: \.isOutOfOrder)?.first.span }

  /// A new step goes before the next known step of its attempt. Add the longest attempts first, and failed ones last.
  mutating func add(_ attempt: Attempt, spans: [TraceSpan]) {
    var (groups, keys): ([StepKey: [Sighting]], [StepKey]) = ([:], [])
    let second = secondVisit(in: attempt, spans: spans)
    for (index, sighting) in attempt.sightings.enumerated() {
      let isSecond = second.map { index >= $0 && attempt.sightings[$0].deed == sighting.deed } ?? false
      let key = StepKey(deed: sighting.deed, isSecond: isSecond)
      if groups[key] == nil { keys.append(key) }
      groups[key, default: []].append(sighting)
    }
    // A failed attempt may have stopped early, so it counts only if it took a path that no successful one did.
    let hasOwnPath =
      attempt.hasFailed && keys.contains { key in positions[key].map { steps[$0].isOnlyInFailures } ?? true }
    let isWhole = attempt.isWhole && (!attempt.hasFailed || hasOwnPath)
    var next: Int?
    for key in keys.reversed() {
      guard let group = groups[key], positions[key] != nil || steps.count < Sketch.mostActions else { continue }
      let position = positions[key] ?? steps.count
      if position == steps.count {
        positions[key] = position
        steps.append(Step(key: key, first: group[0], isOnlyInFailures: attempt.hasFailed))
        order.insert(position, at: next.flatMap(order.firstIndex) ?? order.count)
      }
      if isWhole { steps[position].attempts.append(wholeCount) }
      Self.count(group, of: attempt, spans: spans, into: &steps[position])
      next = position
    }
    if isWhole { wholeCount += 1 }
    if keys.count > 1, attempt.messageCount == 1 {
      checkOrder(of: groups, spans: spans)
      findOverlaps(of: groups, spans: spans)
    }
  }

  /// The position of the second A in A, B, A. More returns than one suggest a loop, which must not be unrolled.
  private func secondVisit(in attempt: Attempt, spans: [TraceSpan]) -> Int? {
    let all = attempt.sightings
    guard all.count > 2, attempt.messageCount == 1, !all.contains(where: \.isSuperseded) else { return nil }
    var (latest, found): ([Sketch.Deed: Int], Int?) = ([:], nil)
    for (index, sighting) in all.enumerated() {
      guard let last = latest.updateValue(index, forKey: sighting.deed), last < index - 1 else { continue }
      let (earlier, span) = (spans[all[last].span], spans[sighting.span])
      guard found == nil, !span.isResent, !earlier.isError, earlier.end <= span.start else { return nil }
      // A second path to a recorded write would turn it into a read.
      guard case .call(let callee) = sighting.deed, isLeaf[callee] else { return nil }
      found = index
    }
    return found
  }

  private mutating func checkOrder(of groups: [StepKey: [Sighting]], spans: [TraceSpan]) {
    var firstEnd = UInt64.max
    for position in order.reversed() {
      guard let group = groups[steps[position].key] else { continue }
      let first = spans[group[0].span]
      // A database step stands at the first of its statements.
      let begun = !first.isDatabase ? spans[group[group.count - 1].span] : first
      if firstEnd <= begun.start { steps[position].isOutOfOrder = true }
      if first.start < first.end { firstEnd = min(firstEnd, first.end) }
    }
  }

  private mutating func findOverlaps(of groups: [StepKey: [Sighting]], spans: [TraceSpan]) {
    var (firstStart, lastEnd) = (UInt64.max, UInt64.min)
    for position in order {
      guard case .call = steps[position].key.deed, let group = groups[steps[position].key] else { continue }
      let (start, end) = (spans[group[0].span].start, spans[group[0].span].end)
      let (from, to) = (max(start, firstStart), min(end, lastEnd))
      if to > from, to - from > Self.clockError { steps[position].isOverlapping = true }
      (firstStart, lastEnd) = (min(firstStart, start), max(lastEnd, end))
    }
  }

  /// Cuts the counts to what a run can afford.
  ///
  /// - Returns: the span of a step that was cut.
  mutating func limitCounts() -> Int? {
    var span: Int?
    for (position, step) in steps.enumerated() {
      switch step.key.deed {
      case .call(let callee): if isLeaf[callee] { steps[position].limit = Self.mostLeafRepeats }
      case .put: break
      case .look, .read, .write: continue
      }
      if step.count > steps[position].limit || step.retries > Self.mostRepeats { span = span ?? step.first.span }
    }
    return span
  }

  /// The steps in their order. Those that only some attempts have stand in a branch.
  func actions(spans: [TraceSpan]) -> [Sketch.Action] {
    var actions: [Sketch.Action] = []
    var rest = order.map { steps[$0] }[...]
    while let step = rest.first {
      guard isConditional(step) else {
        actions.append(action(rest.removeFirst(), spans: spans))
        continue
      }
      // Neighbours that always come together share a branch, and those that never do share a decision.
      var (branches, covered): ([[Step]], Set<Int>) = ([], [])
      while let first = rest.first, isConditional(first), covered.isDisjoint(with: first.attempts) {
        let branch = Array(rest.prefix { $0.attempts == first.attempts })
        branches.append(branch)
        covered.formUnion(first.attempts)
        rest.removeFirst(branch.count)
      }
      let decision = decision(actions.count, weights: branches.map { $0[0].attempts.count })
      for (position, branch) in branches.enumerated() {
        for step in branch {
          actions.append(action(step, spans: spans))
          actions[actions.count - 1].branches = [Sketch.Branch(decision: decision, position: position)]
        }
      }
    }
    return actions
  }

  /// A second call is a retry if the one before it had failed, or if it says so.
  private static func count(_ group: [Sighting], of attempt: Attempt, spans: [TraceSpan], into step: inout Step) {
    var (count, retries) = (0, 0)
    var previous: TraceSpan?
    for sighting in group where !sighting.isSuperseded {
      let span = spans[sighting.span]
      let overlaps = previous.map { $0.end > span.start && $0.end - span.start > Self.clockError } ?? false
      if span.isResent || previous?.isError == true && previous?.endpoint == span.endpoint && !overlaps {
        retries += 1
      } else {
        (count, retries) = (count + 1, 0)
        if overlaps { step.isConcurrent = true }
      }
      step.retries = max(step.retries, retries)
      if span.isTimeout { step.timeout = max(step.timeout, span.end - span.start) }
      if !span.isTimeout { step.wait = max(step.wait, span.end - span.start) }
      previous = span
    }
    step.count = max(step.count, count / attempt.messageCount)
  }

  /// A step that nine in ten attempts have counts as certain, because recordings lose spans.
  private func isConditional(_ step: Step) -> Bool {
    !step.attempts.isEmpty && step.attempts.count * 10 < wholeCount * 9
  }

  private func decision(_ number: Int, weights: [Int]) -> Sketch.Decision {
    let seen = weights.reduce(0, +)
    var decision = Sketch.Decision(
      number: number, question: "seen in \(seen) of \(wholeCount) attempts",
      answers: weights.indices.map { "path\(number + $0 + 1)" }, weights: weights)
    if seen < wholeCount {
      decision.answers.append("skip\(number + 1)")
      decision.weights.append(wholeCount - seen)
    }
    return decision
  }

  private func action(_ step: Step, spans: [TraceSpan]) -> Sketch.Action {
    let span = spans[step.first.span]
    var action = Sketch.Action(node: node, deed: step.first.deed, line: Int(span.line), file: Int(span.file))
    var remarks = step.first.remark.map { [$0] } ?? []
    if !isConditional(step), step.attempts.count < wholeCount {
      remarks.append("guessed: always, though seen in \(step.attempts.count) of \(wholeCount) whole attempts")
    }
    switch action.deed {
    case .call, .put:
      (action.manner.count, action.manner.isConcurrent) = (min(step.count, step.limit), step.isConcurrent)
      action.manner.isParallel = step.isOverlapping
      if step.count > step.limit { remarks.append("seen up to \(step.count) times") }
    // One step stands for all statements of its kind.
    case .look, .read, .write: break
    }
    if case .call = action.deed, span.part == .startsWorkflow {
      (action.isOneWay, action.manner.isReliable) = (true, true)
      remarks.append("guessed: that it does not wait for the workflow")
    } else if case .call = action.deed {
      action.manner.retries = min(step.retries, Self.mostRepeats)
      // A span lasts a little longer than its time-out.
      let milliseconds = Int(min(step.timeout / 1_000_000, 3_600_000))
      let unit = milliseconds >= 950 ? 100 : milliseconds >= 95 ? 10 : 1
      action.manner.timeoutMilliseconds = (milliseconds + unit / 2) / unit * unit
      if step.retries > 0 || milliseconds > 0 { remarks.append("guessed from calls that failed") }
      let wait = Int(min(step.wait / 1_000_000, 3_600_000))
      if wait >= (milliseconds > 0 ? milliseconds + milliseconds / 10 + 1 : Self.defaultTimeoutMilliseconds) {
        // A recording rarely has the slowest call, so the guess leaves room.
        action.manner.timeoutMilliseconds = (2 * wait + 999) / 1_000 * 1_000
        remarks.append("guessed: a timeout above the longest wait, \(wait)ms")
      }
    }
    if step.isOutOfOrder { remarks.append("also seen after a later step") }
    action.remark = remarks.isEmpty ? nil : remarks.joined(separator: "; ")
    return action
  }
}
