import Explaining
public import Reporting
public import Stepping

extension Explanation {
  public var title: String {
    switch question {
    case .violation(let name): "Why is \(name) broken?"
    case .holds(let name): "\(name) holds"
    case .notJudged(let name, let reason): "\(name) is not tested: \(reason)"
    case .untraced(let step): "No events are kept after step \(step); try a smaller load"
    case .wait(let name): "Why does \(name) wait?"
    }
  }
}

extension Story {
  public init(_ explanation: Explanation) {
    self.init(title: explanation.title, lines: [])
    guard let evidence = explanation.evidence else { return }
    switch evidence.topic {
    case .anomaly(let anomaly): self = Story(of: anomaly, evidence.chain, graph: evidence.graph)
    case .wait(let place, let step, let target):
      lines = Self.lines(ofWaitAt: place, for: target, at: step, evidence.chain, in: evidence.graph)
    }
  }
}
