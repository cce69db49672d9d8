public import CouplingAnalysis
public import LabEngine
import Primitives
import ProgressGraph

/// What an outage does to another node, mildest first (docs/coupling.md#outages).
public enum Impact: String, CaseIterable, Comparable, Sendable {
  case unaffected, behind, starved, degraded, waits, compensates, fails

  public static func < (left: Impact, right: Impact) -> Bool {
    left != right && allCases.first { $0 == left || $0 == right } == left
  }

  /// The predicate of a sentence about so many nodes.
  public func words(count: Int = 1) -> String {
    let s = count == 1 ? "s" : ""
    return switch self {
    case .unaffected: count == 1 ? "is unaffected" : "are unaffected"
    case .behind: "fall\(s) behind"
    case .starved: count == 1 ? "misses work" : "miss work"
    case .degraded: "answer\(s) without it"
    case .waits: "wait\(s)"
    case .compensates: "give\(s) up and compensate\(s)"
    case .fails: "fail\(s)"
    }
  }

  /// At most five columns, for a narrow box.
  public var label: String {
    switch self {
    case .unaffected: ""
    case .behind: "lags"
    case .waits, .fails: rawValue
    case .starved: "miss"
    case .degraded: "skips"
    case .compensates: "undo"
    }
  }

  public func glyph(isASCII: Bool) -> String {
    switch self {
    case .unaffected: isASCII ? "." : "·"
    case .behind: isASCII ? "~" : "≈"
    case .starved: isASCII ? "o" : "○"
    case .degraded: "-"
    case .waits: "w"
    case .compensates: "u"
    case .fails: isASCII ? "x" : "✗"
    }
  }
}

public enum OutageLength: String, CaseIterable, Sendable { case brief, long }

/// The run behind a claim, and the step at which it shows.
public struct Witness: Equatable, Sendable {
  public let plan: RunPlan
  public let step: Int
  /// The run without the fault that it was compared with.
  public let baseline: RunPlan

  /// Equal for the witnesses of one run.
  public var identity: String { "\(plan.faults[0].text) \(plan.load.starts) \(plan.choices.text)" }
}

/// What one outage does to one node.
public struct ImpactClaim: Sendable {
  public internal(set) var impact = Impact.unaffected
  /// Nil for an estimate, and for a place that no run without faults uses.
  public internal(set) var witness: Witness?
  /// True if the node is in the blast radius: an attempt fails, also one that is redelivered, or a caller has to wait.
  var isBlocked = false
}

/// What happens when a node's work runs again.
public struct RetryClaim: Sendable {
  public let verdict: RetryVerdict
  /// The effects that the witness repeats, in the node and in the work that it starts.
  public internal(set) var effects: [String] = []
  /// Nil for an estimate.
  public internal(set) var witness: Witness?
  /// The effects that only other runs repeat.
  public internal(set) var otherEffects: [(name: String, witness: Witness)] = []
  /// True if the runs found no repeat, but the estimate has one that may need a race or a second fault.
  public internal(set) var isDoubtful = false
  var repeatsMessage = false
  /// The nodes whose work the witness runs again.
  var rerun: [NodeID] = []

  public var allEffects: [String] { effects + otherEffects.map(\.name) }
}
