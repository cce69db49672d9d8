import DesignRules
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results

/// The places of a design that can be blamed. A site is a position in the file, so the copies of an anchor are one.
struct BlameSites {
  let index: GraphIndex
  private let loaded: LoadedGraph

  var graph: Graph { index.graph }

  init(_ graph: Graph, in loaded: LoadedGraph) {
    index = GraphIndex(graph)
    self.loaded = loaded
  }

  // MARK: Places

  /// False for the steps, nodes and channels that a deployment adds.
  func has(_ step: StepID) -> Bool { step.index < graph.steps.count }
  func has(_ node: NodeID) -> Bool { node.index < graph.nodes.count }
  func has(_ channel: ChannelID) -> Bool { channel.index < graph.channels.count }

  func span(of step: StepID) -> SourceSpan { quoted(loaded.decoded.sources.span(of: step)) }
  func span(of node: NodeID) -> SourceSpan { quoted(loaded.decoded.sources.span(of: node)) }
  func span(of node: NodeID, key: String) -> SourceSpan { quoted(loaded.decoded.sources.span(of: node, key: key)) }
  func span(of channel: ChannelID) -> SourceSpan { quoted(loaded.decoded.sources.span(of: channel)) }
  func span(at path: [String]) -> SourceSpan? { loaded.decoded.sources.span(at: path).map(quoted) }

  func span(of target: FaultTarget) -> SourceSpan? {
    switch target {
    case .node(let node), .journalReplica(let node, _): has(node) ? span(of: node) : nil
    case .channel(let channel), .logReplica(let channel, _): has(channel) ? span(of: channel) : nil
    }
  }

  /// The product from which a channel has its log; nil if the file describes that.
  func productOfLog(_ channel: ChannelID) -> String? {
    has(channel) && span(at: ["channels", graph[channel].name, "log"]) == nil ? graph[channel].product : nil
  }

  /// The product from which a consumer has its `ack`; nil if the file has that.
  func productOfAcknowledgement(_ node: NodeID) -> String? {
    guard span(at: ["nodes", graph[node].name, "ack"]) == nil else { return nil }
    let products = graph[node].handlers.flatMap { graph[$0].channels }.compactMap { graph[$0].product }.withoutRepeats
    return products.count == 1 ? products[0] : nil
  }

  func node(of step: StepID) -> NodeID { graph[graph[step].handler].node }

  /// The handler of a step as a headline names it. The steps of a scan or a task go by the handler that has them.
  func owner(of step: StepID) -> String { graph.title(of: graph.writtenHandler(of: graph[step].handler)) }

  func site(of step: StepID) -> String {
    let span = loaded.decoded.sources.span(of: step)
    return "\(span.line):\(span.column)"
  }

  /// Without those that are also the file's own name for another step.
  var numberedLabels: [Blame.NumberedLabel] {
    let numbered = loaded.decoded.sources.numberedSteps
    let renamed = Set(numbered.map(\.step))
    let written = Set(graph.stepIDs.filter { !renamed.contains($0) }.map { graph[$0].label })
    return numbered.map { Blame.NumberedLabel(graph[$0.step].label, of: $0.name) }
      .filter { !written.contains($0.label) }.withoutRepeats
  }

  /// The site of the handler that has this step.
  func site(around step: StepID) -> String { site(of: graph[graph[step].handler].steps[0]) }

  private func quoted(_ span: SourceSpan) -> SourceSpan { SourceSpan(span, in: loaded.decoded.source) }

  // MARK: Blames

  /// For a step that did not happen. A call counts by the block that catches its failure, or by handler and callee.
  func gap(at step: StepID) -> (id: Blame.ID, step: StepID) {
    if graph[step].verb.category == .message, step.index > 0 {
      let previous = StepID(step.index - 1)
      let isNeighbor = graph[previous].handler == graph[step].handler
      if isNeighbor, graph[previous].verb.category == .message,
        index.block(around: previous) == index.block(around: step)
      {
        return gap(at: previous)
      }
    }
    guard case .call(let call) = graph[step].verb else { return (Blame.ID(.gap, at: site(of: step)), step) }
    let catcher = graph.nesting(of: step).first { graph[$0].verb.onError != .fail || graph[$0].within != nil }
    if let catcher, catcher != step { return (Blame.ID(.gap, at: site(of: catcher)), step) }
    return (Blame.ID(.gap, at: "\(site(around: step)) \(graph[call.target].name)"), step)
  }

  /// For a step that happens again. Nobody can change an external, so its caller gets the blame.
  func repetition(of step: StepID, calledAt known: StepID? = nil) -> (id: Blame.ID, step: StepID) {
    let isExternal = graph[node(of: step)].kind == .external
    let blamed = (isExternal ? known ?? index.callers(of: graph[step].handler).first : nil) ?? step
    return (Blame.ID(.repetition, at: site(around: blamed)), blamed)
  }

  /// The lasting steps that follow on the usual path: in no other branch, no handler of errors and no early exit.
  func lastingSteps(after step: StepID) -> [StepID] {
    let (own, around) = (graph.blocks(around: step), graph.nesting(of: step).dropFirst())
    func isUsual(_ block: Block) -> Bool {
      if own.contains(block) { return true }
      let isDone = block.owner == step && [.transaction, .body, .strand].contains(block.kind)
      let isOnFailure = [.fallback, .compensation].contains(block.kind) || block.name == "else"
      return !around.contains(block.owner) && !isDone && !isOnFailure && !graph.ends(block.steps)
    }
    return index.steps(of: graph[step].handler).filter { other in
      other > step && graph[other].verb.hasSideEffect && !index.areForDifferentEvents(step, other)
        && graph.blocks(around: other).allSatisfy(isUsual)
    }
  }

  /// The blame that a run would get if this finding is right; nil unless it is a design rule's.
  func predicted(by finding: Diagnostic) -> Blame.ID? {
    guard let guide = RuleBook.guide(to: finding.code), finding.span.file == nil else { return nil }
    return guide.blame.flatMap { id(of: $0, at: finding) } ?? Blame.ID(.rule, at: finding.code)
  }

  /// Nil if the finding does not have the place that this blame needs.
  private func id(of blame: RuleBlame, at finding: Diagnostic) -> Blame.ID? {
    switch blame {
    case .earlyAck: Blame.ID(.earlyAck)
    case .noDeadLetters: Blame.ID(.noDeadLetters)
    case .weakLog: Blame.ID(.weakLog)
    case .replay: Blame.ID(.replay)
    case .timer: Blame.ID(.timer, at: finding.subject)
    case .race: step(of: finding).flatMap { graph[$0].rowName }.map { Blame.ID(.race, at: graph[$0]) }
    case .repetition: step(of: finding).map { repetition(of: $0).id }
    case .gap:
      step(of: finding).flatMap { lastingSteps(after: graph.transaction(around: $0) ?? $0).first }
        .map { gap(at: $0).id }
    }
  }

  /// The step that a finding marks, or one of whose values it marks.
  private func step(of finding: Diagnostic) -> StepID? {
    let steps = index.node(named: finding.subject).map { graph[$0].handlers.flatMap(index.steps(of:)) } ?? []
    func marked(among steps: [StepID]) -> StepID? {
      let starts = steps.map { (step: $0, span: span(of: $0)) }.filter { $0.span.file == finding.span.file }
      return starts.filter { $0.span.line == finding.span.line && $0.span.column <= finding.span.column }
        .max { $0.span.column < $1.span.column }?.step
    }
    return marked(among: steps) ?? marked(among: graph.stepIDs)
  }
}
