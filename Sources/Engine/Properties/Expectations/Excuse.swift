import Primitives
public import ProgressGraph

/// Why a violation does not count, with its evidence in the run (docs/expectations-reference.md#excuses).
public struct Excuse: Equatable, Sendable {
  /// The closed list of excuses. A violation that has none of them stands.
  public enum Kind: String, CaseIterable, Codable, Sendable {
    case callerTold, parked, waiting, gaveUp, compensated, superseded, expired, notOnPath, ignored, tolerated

    /// True for a claim about the future, which counts only if the recovery confirms it.
    public var isProvisional: Bool { self == .parked || self == .waiting }
  }

  public let kind: Kind
  /// The handler whose work is the evidence; nil if that is no single one.
  let handler: HandlerID?
  /// The event of the run that shows it.
  public let step: Int

  /// A clause without a full stop.
  public func text(in graph: Graph) -> String {
    let node = handler.map { "`\(graph[graph[$0].node].name)`" } ?? "a node"
    return switch kind {
    case .callerTold: "\(node) got an error or no answer"
    case .parked: "the work of \(node) is parked for an operator"
    case .waiting: "\(node) keeps waiting or retrying"
    case .gaveUp: "\(node) gave up, and the failure is on record"
    case .compensated: "the work of \(node) was compensated"
    case .superseded: "a newer version or another trigger replaced the work of \(node)"
    case .expired: "the record for \(node) expired after a day or more"
    case .notOnPath: "\(node) took a path without the effect"
    case .ignored: "\(node) ignored an error, and the file does not list the effect under `once` or `eventually`"
    case .tolerated: "the file tolerates it"
    }
  }
}

/// An expectation that a run would violate without this excuse.
public struct ExcusedViolation: Equatable, Sendable {
  public let expectation: Expectation
  public let excuse: Excuse
}
