import Documents
import ProgressGraph

/// Writes a sketch as a graph file that a person goes on with: it loads and runs, and says what it had to guess.
struct SketchText {
  private var sketch: Sketch
  private let plan: SketchPlan
  private let names: SketchNames
  private var lines: [String] = []
  /// The nodes that lack a recorded step, with the reason.
  private var lacks: [(node: Int, reason: String)] = []
  private(set) var notes: [ImportNote]

  /// - Parameter origin: what it was made from, for the head of the file.
  init(_ source: Sketch, origin: String) {
    sketch = source
    sketch.settleKinds()
    Self.addOutside(to: &sketch)
    // Once more, for the outside may have called a stream job.
    sketch.settleKinds()
    plan = SketchPlan(sketch)
    names = SketchNames(sketch)
    notes = names.notes
    lines = [
      "# Made by `headway import` from \(SketchNames.oneLine(origin)).",
      "# The source shows only which nodes communicate. Add retries, idempotency keys and expectations yourself;",
      "# until then this is the naive design. Anything that the source does not state is marked `guessed`.",
    ]
    lines += sketch.omissions.map { "# Simplified: \(SketchNames.oneLine($0))." }
    lines.append("name: \(SketchNames.scalar(SketchNames.name(sketch.name, forbidden: "")))")
    writeChannels()
    lines.append("nodes:")
    for node in sketch.nodes.indices { write(node) }
    noteCircles()
    if sketch.isRecorded { writeSpanKeys() }
  }

  var text: String { lines.joined(separator: "\n") + "\n" }

  /// A run has to begin somewhere: where the source has no client, one starts whatever nothing else does.
  private static func addOutside(to sketch: inout Sketch) {
    guard !sketch.nodes.contains(where: { $0.kind == .client }) else { return }
    let (isCalled, isOpen) = (sketch.called(), sketch.openToRequests())
    var isFilled = sketch.channels.map { $0.source != nil }
    for action in sketch.actions { if case .put(let channel) = action.deed { isFilled[channel] = true } }
    for parked in sketch.channels.compactMap(\.deadLetters) { isFilled[parked] = true }
    var entries = sketch.nodes.indices.filter { !isCalled[$0] && isOpen[$0] && sketch.nodes[$0].kind != .external }
    let sources = sketch.channels.indices.filter { !isFilled[$0] }
    if entries.isEmpty, sources.isEmpty, let first = sketch.nodes.indices.first { entries = [first] }
    guard !entries.isEmpty || !sources.isEmpty else { return }
    let outside = sketch.node(
      "\0outside", named: sketch.nodes.contains { $0.name == "outside" } ? "the outside" : "outside")
    sketch.changeNode(outside) {
      $0.kind = .client
      $0.remark = "guessed: a run needs a client to start it"
    }
    for entry in entries { sketch.add(Sketch.Action(node: outside, deed: .call(entry), line: 1)) }
    for channel in sources { sketch.add(Sketch.Action(node: outside, deed: .put(channel), line: 1)) }
  }

  // MARK: Parts

  private mutating func writeChannels() {
    guard !sketch.channels.isEmpty else { return }
    lines.append("channels:")
    for (position, channel) in sketch.channels.enumerated() {
      var settings = channel.settings
      if let source = channel.source { settings.append((key: "from", value: names.channel(source))) }
      if let parked = channel.deadLetters { settings.append((key: "dlq", value: names.channel(parked))) }
      let kind = channel.kind.rawValue
      let value = settings.isEmpty ? kind : flowMap([(key: "kind", value: kind)] + settings)
      let remarks = [channel.remark, channel.evidence.map { "guessed from \($0)" }].compactMap(\.self)
      lines.append("  \(names.channel(position)): \(value)" + comment(all: remarks))
    }
  }

  private mutating func write(_ node: Int) {
    let facts = sketch.nodes[node]
    lines.append("  \(names.node(node)):" + comment(facts.remark))
    if facts.kind != .service { lines.append("    kind: \(facts.kind.rawValue)") }
    if let engine = facts.engine { lines.append("    engine: \(engine)") }
    if let team = facts.team { lines.append("    team: \(SketchNames.scalar(SketchNames.name(team, forbidden: "")))") }
    if let milliseconds = facts.milliseconds { lines.append("    latency: \(max(1, milliseconds))ms") }
    let handlers = plan.handlers[node]
    let timers = sketch.timers.filter { $0.node == node }
    if isWhole(node) {
      let isPlain = handlers.count == 1 && handlers[0].trigger == .request && timers.isEmpty
      if !isPlain { lines.append("    trigger: " + triggers(of: node, timers.map(\.text))) }
      if facts.kind == .external, isPlain, handlers[0].actions.isEmpty { return }
      lines.append("    do:")
      writeSteps(of: handlers[0], node, indent: "      ")
    } else {
      for timer in timers {
        lines.append("    # `\(timer.text)` also starts this node; with these handlers, a timer needs its own node")
        let message = "`\(timer.text)` is left out: `\(facts.name)` has other triggers, so a timer needs its own node"
        notes.append(ImportNote(line: timer.line, message))
      }
      lines.append("    handlers:")
      for handler in handlers {
        switch handler.trigger {
        case .request: lines.append("      \(Self.requestHandler):")
        case .channel(let channel): lines.append("      \(names.channel(channel)):")
        }
        writeSteps(of: handler, node, indent: "        ")
      }
    }
  }

  /// How a node names its handler for calls, where channels have others.
  private static let requestHandler = "request"

  /// True where each trigger of a node leads to the same steps.
  private func isWhole(_ node: Int) -> Bool {
    plan.handlers[node].allSatisfy { $0.actions == plan.handlers[node][0].actions }
  }

  private func triggers(of node: Int, _ timers: [String]) -> String {
    let isCalled = sketch.actions.contains { if case .call(node) = $0.deed { true } else { false } }
    let requests = timers.isEmpty || isCalled ? ["rpc"] + timers : timers
    let handlers = plan.handlers[node]
    let triggers = handlers.flatMap { handler in
      switch handler.trigger {
      case .request: requests
      case .channel(let channel): [names.channel(channel)]
      }
    }
    guard triggers.count > 1 else { return triggers[0] }
    let isGuess = handlers[0].actions.contains { sketch.actions[$0].triggers == nil }
    return YamlValue.list(triggers.map(YamlValue.verbatim)).text(isJSON: false)
      + comment(isGuess ? "guessed: each trigger runs all of these steps" : nil)
  }

  private mutating func writeSteps(of handler: SketchPlan.Handler, _ node: Int, indent: String) {
    writeActions(handler.actions, of: node, depth: 0, indent: indent)
    if handler.actions.isEmpty {
      var remarks = ["guessed: a placeholder step, so that lost work is detected"]
      let text = keep(names.state(of: node), .state(node: node), &remarks)
      lines.append("\(indent)- \(text)" + comment(remarks.last))
    }
  }

  /// - Parameter depth: in how many branches these actions stand already.
  private mutating func writeActions(_ positions: [Int], of node: Int, depth: Int, indent: String) {
    let causes = plan.handlers[node].filter { !$0.isReply }
    let isDealtOut = !isWhole(node) && causes.count > 1
    let isTaker = causes.contains { $0.trigger != .request }
    var decided: Set<Int> = []
    for (index, position) in positions.enumerated() {
      let action = sketch.actions[position]
      if let decision = action.branches.dropFirst(depth).first?.decision {
        guard decided.insert(decision.number).inserted else { continue }
        write(decision, among: positions, of: node, depth: depth, indent: indent)
        continue
      }
      var remarks = [action.remark].compactMap(\.self)
      if isDealtOut && action.triggers == nil || isTaker && action.isCauseGuessed {
        remarks.append("guessed: which trigger causes it")
      }
      var text = step(action)
      if case .write(let name) = action.deed {
        text = keep(names.kept(name, by: node), .action(action.original ?? position), &remarks)
        if text != step(action) { lacks.append((node, "a recorded write is imported as a read")) }
      }
      text = repeating(text, action.manner)
      let isJoined = joinsPrevious(index, in: positions)
      if action.manner.isParallel, !isJoined { remarks.append("also seen overlapping an earlier call") }
      guard isJoined || joinsPrevious(index + 1, in: positions) else {
        lines.append("\(indent)- \(text)" + comment(all: remarks))
        continue
      }
      if !isJoined { lines.append("\(indent)- parallel:" + comment("these calls overlap")) }
      lines.append("\(indent)    - " + (text.hasPrefix("{") ? "[\(text)]" : "[{\(text)}]") + comment(all: remarks))
    }
  }

  /// True for a call that runs in parallel with the call before it.
  private func joinsPrevious(_ index: Int, in positions: [Int]) -> Bool {
    guard index > 0, index < positions.count else { return false }
    let (earlier, action) = (sketch.actions[positions[index - 1]], sketch.actions[positions[index]])
    guard case .call = earlier.deed else { return false }
    return action.manner.isParallel && earlier.branches == action.branches
  }

  private mutating func write(
    _ decision: Sketch.Decision, among positions: [Int], of node: Int, depth: Int, indent: String
  ) {
    let guess = decision.weights.isEmpty ? "guessed from its shape" : "guessed: that a retry decides alike"
    lines.append("\(indent)- choose:" + comment(all: [decision.question, guess]))
    let byBranch = Dictionary(grouping: positions) { sketch.actions[$0].branches.dropFirst(depth).first }
    for (position, name) in SketchNames.branches(of: decision).enumerated() {
      let own = byBranch[Sketch.Branch(decision: decision, position: position)] ?? []
      lines.append("\(indent)    \(name):" + (own.isEmpty ? " []" : ""))
      writeActions(own, of: node, depth: depth + 1, indent: indent + "      ")
    }
    guard !decision.weights.isEmpty else { return }
    let weights = zip(SketchNames.branches(of: decision), decision.weights).map { (key: $0, value: String($1)) }
    lines += ["\(indent)  weights: \(flowMap(weights))", "\(indent)  recorded: true"]
  }

  private func repeating(_ step: String, _ manner: Sketch.Manner) -> String {
    guard manner.count > 1 else { return step }
    let steps = step.hasPrefix("{") ? "[\(step)]" : "[{\(step)}]"
    return manner.isConcurrent
      ? "{each: \(manner.count), do: \(steps)}" : "{choose: {again: \(steps)}, loop: \(manner.count), recorded: true}"
  }

  /// A write happens once for each start, or else it counts as doubled. No source says that it must: where several ways
  /// lead to it, the step only reads.
  private func keep(_ name: String, _ keeping: SketchPlan.Keeping, _ remarks: inout [String]) -> String {
    guard plan.repeated.contains(keeping) else { return "write: \(name)" }
    remarks.append("guessed: a read, because several paths lead here")
    return "read: \(name)"
  }

  private func step(_ action: Sketch.Action) -> String {
    switch action.deed {
    case .write(let name): return "write: \(names.kept(name, by: action.node))"
    case .read(let name): return "read: \(names.kept(name, by: action.node))"
    case .look(let table): return "read: \(names.channel(table))"
    case .put(let channel):
      let verb = sketch.channels[channel].kind == .queue ? "send" : "publish"
      return "\(verb): \(names.channel(channel))"
    case .call(let target):
      let name = names.node(target, handler: isWhole(target) ? nil : Self.requestHandler)
      var (entries, manner) = ([(key: "call", value: name)], action.manner)
      if action.isOneWay { entries.append(("await", "false")) }
      if manner.isReliable { entries.append(("reliable", "true")) }
      if manner.timeoutMilliseconds > 0 { entries.append(("timeout", "\(manner.timeoutMilliseconds)ms")) }
      if manner.retries > 0 { entries.append(("retry", "\(manner.retries)")) }
      return entries.count > 1 ? flowMap(entries) : "call: \(name)"
    }
  }

  private mutating func noteCircles() {
    for position in plan.leftOut {
      let action = sketch.actions[position]
      let what = step(action)
      let node = names.nodes[action.node]
      lines.append("# left out of \(node): `\(what)`, which would cause an endless loop")
      let message = "`\(node)` leads back to itself through `\(what)`, which is left out"
      notes.append(ImportNote(line: action.line, file: action.file, message))
      lacks.append((action.node, "a recorded step is left out, because it would cause an endless loop"))
    }
  }

  /// Lets `observe` accept the recording that the design is made from.
  private mutating func writeSpanKeys() {
    let selectors = names.selectors(in: sketch)
    if !selectors.isEmpty { lines += ["spans:", "  names:"] + selectors.map { "    \($0.name): \($0.selector)" } }
    var isAllowed: Set<Int> = []
    for (node, reason) in lacks where isAllowed.insert(node).inserted {
      if isAllowed.count == 1 { lines.append("allow:") }
      let entry = [("rule", "HW601"), ("on", names.node(node)), ("because", SketchNames.scalar(reason))]
      lines.append("  - " + flowMap(entry.map { (key: $0.0, value: $0.1) }))
    }
  }

  /// The values are written unchanged, because `SketchNames` has already quoted them.
  private func flowMap(_ entries: [(key: String, value: String)]) -> String {
    YamlValue.map(entries.map { YamlValue.Entry(key: $0.key, value: .verbatim($0.value)) }).text(isJSON: false)
  }

  private func comment(_ text: String?) -> String { comment(all: text.map { [$0] } ?? []) }

  /// Each is shortened by itself, so that a long text of the source does not push a `guessed` off the line.
  private func comment(all texts: [String]) -> String {
    texts.isEmpty ? "" : "  # " + texts.map(SketchNames.oneLine).joined(separator: "; ")
  }
}
