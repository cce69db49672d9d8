package import Explaining
public import Primitives
public import ProgressGraph
public import Results

/// A `CausalChain` in words: a short line for each link, and last the anomaly.
public struct Story: Equatable, Sendable {
  public struct Line: Equatable, Sendable {
    /// One clause of plain text, without a full stop.
    public var text: String
    public var step: Int
    /// Where it happened. A lost or late message counts as happening at its receiver.
    public var place: Edge.End?
    /// The step of the design at which it happened, if any. It can be one that the deployment adds.
    public var site: StepID?
    /// `.fault` for an injected fault, and `.anomaly` for the last line.
    public var kind: TraceEvent.Kind

    package init(text: String, step: Int, place: Edge.End? = nil, site: StepID? = nil, kind: TraceEvent.Kind) {
      self.text = text
      self.step = step
      self.place = place
      self.site = site
      self.kind = kind
    }
  }

  /// A question in plain words: `Why was charge done twice?`.
  public var title: String
  /// In the order of the run. Empty where there is nothing to explain.
  public var lines: [Line]

  public init(title: String, lines: [Line]) { (self.title, self.lines) = (title, lines) }

  /// - Parameter graph: adds settings to the lines, such as `retry: 2`.
  public init(of anomaly: AnomalyReport, in trace: [TraceEvent], graph: Graph? = nil) {
    self.init(of: anomaly, CausalChain(to: anomaly, in: trace), graph: graph)
  }

  /// At most `limit` events, those that matter most. A node that acts twice in a row is named once.
  static func outline(of anomaly: AnomalyReport, in trace: [TraceEvent], blamed blame: Blame?, limit: Int) -> [String] {
    let chain = CausalChain(to: anomaly, in: trace, as: (limit, { blame?.isShown(by: $0) ?? false }))
    // The headline has the anomaly, so its line is the first to go.
    let words = ChainWords(chain, graph: nil, standsAlone: true)
    let lines = Story(of: anomaly, in: words).lines.prefix(limit).map(\.text)
    let actors = Set(trace.map { shortName($0.node) + " " })
    return zip([""] + lines, lines).map { previous, line in
      let actor = line.prefix { $0 != " " } + " "
      return actors.contains(String(actor)) && previous.hasPrefix(actor) ? String(line.dropFirst(actor.count)) : line
    }
  }

  package init(of anomaly: AnomalyReport, _ chain: CausalChain, graph: Graph?) {
    self.init(of: anomaly, in: ChainWords(chain, graph: graph))
  }

  private init(of anomaly: AnomalyReport, in words: ChainWords) {
    let chain = words.chain
    let ending = StoryEnding(anomaly: anomaly, words: words)
    let causes = chain.links.map(words.line)
    var last = ending.line
    last.step = max(last.step, causes.last?.step ?? 0)
    self.init(title: ending.title, lines: chain.trace.isEmpty ? [] : causes + [last])
  }

  /// A line for each link.
  package static func lines(of chain: CausalChain, in graph: Graph) -> [Line] {
    chain.links.map(ChainWords(chain, graph: graph).line)
  }

  /// - Parameter target: what the place waits for, if its chain does not show that.
  package static func lines(
    ofWaitAt place: Edge.End, for target: String?, at step: Int, _ chain: CausalChain, in graph: Graph
  ) -> [Line] {
    let words = ChainWords(chain, graph: graph)
    let causes = chain.links.map(words.line)
    guard let awaited = chain.end.map({ words.awaited(by: chain.trace[$0]) }) ?? target.map(shortName) else {
      return causes
    }
    return causes + [
      Line(text: "\(shortName(graph.name(of: place))) waits for \(awaited)", step: step, place: place, kind: .timer)
    ]
  }
}
