import LabEngine
package import Primitives
package import ProgressGraph
package import Properties
package import Results

/// What a run did, without breaking an expectation, other than finish its requests and say so.
package enum RunIncident: Sendable {
  /// With the `Anomaly.tolerance` of its unfinished work.
  case request(RequestOutcome, tolerance: Int?)
  case anomaly(Anomaly)

  /// A search keeps one run for each.
  package enum Key: Hashable, Sendable {
    /// With the handlers that hold its work, and the effects that partial work leaves.
    case request(RequestResult, isToldOK: Bool, [HandlerID?], remaining: [NameID], failedRecovery: RequestResult?)
    case anomaly(AnomalyCode, AnomalySubject)
  }

  var key: Key {
    switch self {
    case .request(let request, _):
      .request(
        request.result, isToldOK: request.told == .ok, [request.holder] + request.alsoParked.map(\.holder),
        remaining: request.result == .partial ? request.remaining : [],
        failedRecovery: request.recovery?.failure)
    case .anomaly(let anomaly): .anomaly(anomaly.code, anomaly.subject)
    }
  }

  static func all(in run: SearchTally.Run) -> [RunIncident] {
    let judgement = run.judgement
    guard judgement.expectations.allSatisfy({ $0.holds }) else { return [] }
    var all: [RunIncident] = []
    for group in judgement.requests where group.outcome.isSurprising {
      let codes: [AnomalyCode] = group.outcome.result == .done ? [.orphan] : [.lost, .stuck, .partial, .saga, .parked]
      let accepted = judgement.anomalies.first {
        $0.tolerance != nil && $0.root == group.root && codes.contains($0.code)
      }
      all.append(.request(group.outcome, tolerance: accepted?.tolerance))
    }
    for anomaly in judgement.anomalies where anomaly.recovery == nil {
      switch anomaly.code {
      // A repeated message matters only by what its consumers repeat.
      case .dup: if anomaly.reason != .sentTwice { all.append(.anomaly(anomaly)) }
      case .ooo: if !run.hasNoOrder { all.append(.anomaly(anomaly)) }
      case .stale, .diverge, .state: all.append(.anomaly(anomaly))
      case .lost, .stuck, .parked, .partial, .saga, .orphan, .overload: break
      }
    }
    return all
  }
}

extension RequestOutcome {
  /// False where the caller knows what became of it, or the design meant it to end so.
  fileprivate var isSurprising: Bool {
    switch result {
    case .done: caller != nil && told != .ok
    case .refused: false
    case .undone, .failed: isAccepted && !isDeclined
    case .parked, .waiting, .partial, .lost: true
    }
  }
}

/// A value that a run has shown, with what repeats that run.
package struct Sighting<Value: Sendable>: Sendable {
  package let value: Value
  package let faults: [Fault]
  package let seed: UInt64
  package let choices: ForcedChoices
  package let starts: [Int]
  package var same: [NameID]?
  private let load: String?

  init(_ value: Value, in run: SearchTally.Run) {
    self.value = value
    faults = run.faults
    seed = run.seed
    choices = run.choices
    starts = run.starts
    load = run.load
  }

  /// Without the seed.
  package func run(in graph: Graph) -> RunSpecification {
    var run = RunSpecification(faults, choices: choices, same: same, starts: starts, in: graph)
    run.load = load
    return run
  }
}

extension RunSpecification {
  /// A run of a search, by names.
  package init(_ faults: [Fault], choices: ForcedChoices, same: [NameID]?, starts: [Int], in graph: Graph) {
    self.init(faults: faults.map(FaultText(graph: graph).named))
    self.choices = choices
    self.same = same?.map { graph[$0] }
    if !starts.isEmpty { self.starts = graph.names(ofStarts: starts) }
  }
}
