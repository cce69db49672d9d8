import Explaining
import Primitives
import ProgressGraph
public import Reporting
import Results
public import Stepping
import Text

extension Explanation {
  public var title: String {
    switch question {
    case .violation(let name): "Why is \(name) broken?"
    case .holds(let name): "\(name) holds"
    case .notJudged(let name, let reason): "\(name) is not tested: \(reason)"
    case .untraced(let step): "No events are kept after step \(step); try a smaller load"
    case .wait(let name): "Why does \(name) wait?"
    case .course: "What becomes of the work?"
    }
  }
}

extension Story {
  public init(_ explanation: Explanation) {
    self.init(title: explanation.title, lines: [])
    guard let evidence = explanation.evidence else { return }
    switch evidence.topic {
    case .anomaly(let anomaly):
      self = Story(of: anomaly, evidence.chain, graph: evidence.graph)
      addMeasurements(of: explanation, about: anomaly.subject, in: evidence.graph)
    case .course(let ending, _): tell(evidence.chain, ending, load: explanation.load, in: evidence.graph)
    case .wait(let place, let step, let target):
      lines = Self.lines(ofWaitAt: place, for: target, at: step, evidence.chain, in: evidence.graph)
    }
  }

  /// Adds what no event shows: rates, and the copies of a record.
  private mutating func addMeasurements(of explanation: Explanation, about subject: String, in graph: Graph) {
    guard var last = lines.popLast() else { return }
    func place(_ name: String) -> Edge.End? {
      graph.node(named: name).map { .node($0) } ?? graph.channel(named: name).map { .channel($0) }
    }
    for cause in explanation.load?.causes(ofOverloadAt: subject) ?? [] {
      let text = cause.words.filter { $0 != "`" }
      lines.append(Line(text: text, step: last.step, place: place(cause.name), kind: .failure))
    }
    for copies in explanation.copies {
      let line = Line(text: copies.words, step: copies.event.step, place: place(subject), kind: .failure)
      lines.insert(line, at: lines.firstIndex { $0.step > line.step } ?? lines.count)
      last.step = max(last.step, line.step)
    }
    lines.append(last)
  }

  private mutating func tell(_ chain: CausalChain, _ ending: RunEnding, load: LoadReport?, in graph: Graph) {
    lines = Self.lines(of: chain, in: graph)
    let hasFault = lines.contains { $0.kind == .fault }
    if hasFault, ending.isClean { title = "Why does the work survive?" }
    if let fault = chain.trace.firstIndex(where: { $0.kind == .fault }), chain.root != nil,
      chain.trace[fault...].allSatisfy({ $0.root == nil }), ending.isClean
    {
      title = "The fault comes after the work is done"
    }
    if !hasFault, !ending.hasUnstruckFault {
      let hasTurns = chain.links.map { chain.trace[$0.position] }.contains { $0.verb == .chose && $0.count > 0 }
      title = hasTurns ? "What happens, turn by turn?" : "What happens without a fault?"
    }
    if let words = load?.recoveryWords { lines.append(Line(text: words, step: ending.step, kind: .recovery)) }
    let kind: TraceEvent.Kind = ending.isClean ? .recovery : ending.failures.isEmpty ? .failure : .anomaly
    lines.append(Line(text: ending.words, step: ending.step, place: lines.last { $0.place != nil }?.place, kind: kind))
  }
}

extension RecordCopies {
  fileprivate var words: String {
    guard count > 0 else {
      return event.verb == .truncated ? "\(event.actor) truncates the last copy" : "no copy of the record is left"
    }
    let disks = synced == count ? "" : synced == 0 ? ", in memory only" : ", \(synced) on disk"
    return "\(clipped(log)) acknowledges the record with \(count) \(count == 1 ? "copy" : "copies")\(disks)"
  }
}

extension RunEnding {
  /// True if the run has shown that all work gets done, and nothing else.
  fileprivate var isClean: Bool {
    !isCut && !hasUnstruckFault && failures.isEmpty && others.allSatisfy { $0.code == .orphan } && !requests.isEmpty
      && requests.allSatisfy { $0.result == .done }
  }

  fileprivate var words: String {
    func names(_ anomalies: [FailureID]) -> String { enumerated(anomalies.map(\.damage.unquoted), limit: 2) }
    // The result of the request already says that its caller has missed the answer.
    let allowed = others.filter { $0.code != .orphan }
    let parts = [
      isCut ? "the run is cut off at a limit" : "result: \(requests.headline ?? "no request")",
      failures.isEmpty ? nil : "still broken: \(names(failures))",
      allowed.isEmpty ? nil : "not forbidden: \(names(allowed))",
      hasUnstruckFault ? "the run never gets to the point of a fault" : nil,
    ]
    return parts.compactMap(\.self).joined(separator: "; ")
  }
}
