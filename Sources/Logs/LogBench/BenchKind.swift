import LogContract
public import Primitives

/// The protocols that the bench has.
public enum BenchKind: String, CaseIterable, Sendable {
  case raft, multipaxos, kafka, bookkeeper
  case virtualLog = "virtual_log"
  case sequencedLog = "sequenced_log"
  case objectLog = "object_log"
}

/// Something to do with whichever log a kind names.
protocol BenchTask {
  associatedtype Outcome
  func perform<Log: BenchedLog>(_ log: Log.Type) throws(BenchRefusal) -> Outcome
}

extension BenchKind {
  /// The one place where names become types.
  func perform<Work: BenchTask>(_ task: Work) throws(BenchRefusal) -> Work.Outcome {
    switch self {
    case .raft: try task.perform(RaftBench.self)
    case .multipaxos: try task.perform(MultiPaxosBench.self)
    case .kafka: try task.perform(KafkaBench.self)
    case .bookkeeper: try task.perform(BookKeeperBench.self)
    case .virtualLog: try task.perform(VirtualLogBench.self)
    case .sequencedLog: try task.perform(SequencedBench.self)
    case .objectLog: try task.perform(ObjectBench.self)
    }
  }

  /// What can be left out of the protocol.
  public var knobs: [BenchKnob] { described.knobs }

  /// What can be chosen of it.
  public var settings: [BenchKnob] { described.settings }

  /// The protocol in a line, for lists.
  public var title: String { described.title }

  private struct Description: BenchTask {
    func perform<Log: BenchedLog>(_ log: Log.Type) -> (title: String, knobs: [BenchKnob], settings: [BenchKnob]) {
      (
        Log.title,
        Log.Configuration.knobs.map { BenchKnob(name: $0.name, values: $0.values, meaning: $0.meaning) },
        Log.Configuration.settings.map { BenchKnob(name: $0.name, values: $0.values, meaning: $0.meaning) }
      )
    }
  }

  private var described: (title: String, knobs: [BenchKnob], settings: [BenchKnob]) {
    (try? perform(Description())) ?? ("", [], [])
  }
}

extension BenchOrder {
  /// - Parameters:
  ///   - checkpoint: of an exhaustive search by the same order that was not complete.
  ///   - crew: whoever shares the work; the outcome is the same for any.
  ///   - goesOn: asked now and then; false ends the work without a verdict.
  /// - Throws: the first thing that is wrong with the order.
  public func carryOut(
    from checkpoint: [UInt8]? = nil, crew: any Crew, goesOn: (BenchProgress) -> Bool
  ) throws(BenchRefusal) -> BenchReport {
    // The closure lives no longer than this call.
    try withoutActuallyEscaping(goesOn, do: { goesOn throws(BenchRefusal) in
      try kind.perform(CarryingOut(order: self, checkpoint: checkpoint, crew: crew, goesOn: goesOn))
    })
  }

  private struct CarryingOut: BenchTask {
    let order: BenchOrder
    let checkpoint: [UInt8]?
    let crew: any Crew
    let goesOn: (BenchProgress) -> Bool

    func perform<Log: BenchedLog>(_ log: Log.Type) throws(BenchRefusal) -> BenchReport {
      try Bench<Log>(order).carryOut(from: checkpoint, crew: crew, goesOn: goesOn)
    }
  }

  /// Does the choices of a saved run again, as far as they exist.
  public func replay(_ choices: [Int], words: [String]) throws(BenchRefusal) -> BenchReplay {
    try kind.perform(Replaying(order: self, choices: choices, words: words))
  }

  private struct Replaying: BenchTask {
    let order: BenchOrder
    let choices: [Int]
    let words: [String]

    func perform<Log: BenchedLog>(_ log: Log.Type) throws(BenchRefusal) -> BenchReplay {
      try Bench<Log>(order).replay(choices, words: words)
    }
  }
}
