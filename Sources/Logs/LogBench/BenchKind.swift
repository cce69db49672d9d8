public import Primitives

/// The protocols that the bench has.
public enum BenchKind: String, CaseIterable, Sendable {
  case raft, multipaxos, kafka, bookkeeper
  case virtualLog = "virtual_log"
  case sequencedLog = "sequenced_log"
  case objectLog = "object_log"
}

extension BenchKind {
  /// The one place where names become types.
  var log: any BenchedLog.Type {
    switch self {
    case .raft: RaftBench.self
    case .multipaxos: MultiPaxosBench.self
    case .kafka: KafkaBench.self
    case .bookkeeper: BookKeeperBench.self
    case .virtualLog: VirtualLogBench.self
    case .sequencedLog: SequencedBench.self
    case .objectLog: ObjectBench.self
    }
  }

  /// What can be left out of the protocol.
  public var knobs: [BenchKnob] { log.knobs }

  /// What can be chosen of it.
  public var settings: [BenchKnob] { log.settings }

  /// The protocol in a line, for lists.
  public var title: String { log.title }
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
    try Bench(self).carryOut(from: checkpoint, crew: crew, goesOn: goesOn)
  }

  /// Does the choices of a saved run again, as far as they exist.
  public func replay(_ choices: [Int], words: [String]) throws(BenchRefusal) -> BenchReplay {
    try Bench(self).replay(choices, words: words)
  }
}
