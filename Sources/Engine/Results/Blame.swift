public import Primitives

/// The mistake behind one failing run (Sources/Engine/Checking/README.md#blames). Runs with one `id` share an entry.
public struct Blame: Equatable, Codable, Sendable {
  /// JSON reports print the raw values.
  public enum Kind: String, CaseIterable, Codable, Sendable {
    case path, expiry, race, noDeadLetters, replay
    case repetition = "repeat"
    case weakLog, unconfirmed, earlyAck, gap, timer, other
    /// The findings of one rule that no run shows.
    case rule
  }

  public struct ID: Hashable, Codable, Sendable {
    public let kind: Kind
    /// Only compared. It is empty where all mistakes of this kind in a design are one.
    public let site: String

    package init(_ kind: Kind, at site: String = "") {
      self.kind = kind
      self.site = site
    }
  }

  /// What it takes for the damage to happen. Where a case names no actor, that is `handler`.
  public enum Condition: Equatable, Codable, Sendable {
    /// The faults, holds and slow answers of `run`; none for a run that fails by itself.
    case faults
    /// The same, if they come between two lasting steps.
    case interrupted(isBeforeWrite: Bool)
    case takes(branch: String)
    case fails(reason: String)
    case expires(row: String, after: SimDuration)
    case overwrites(row: String)
    case drops(channel: String)
    case retriesForever(channel: String)
    case replays
    case getsAgain(channel: String)
    case callsAgain(callee: String)
    case retries(step: String)
    case resumes
    case runsAgain
    case secondRequest
    /// A request has the values of an earlier one (`run.same`) that has long ended, perhaps by this branch.
    case comesAgain(afterBranch: String?)
    case firesOnEachInstance
    case replicaCrashes(of: String, isOnly: Bool)
    case unconfirmed(channel: String)
    case acknowledgesEarly
    case givesUp(on: String)
    case waitsForever(for: String)
    /// Only one interleaving is known to show it.
    case rareOrder

    /// The branch of a `choose` without which the damage does not happen; nil if it needs none.
    public var branch: String? {
      if case .comesAgain(let branch) = self { return branch }
      return if case .takes(let branch) = self { branch } else { nil }
    }
  }

  /// A usual remedy that the design already has where it fails, so that advice has to go further.
  public enum FailedRemedy: Equatable, Codable, Sendable {
    case key
    /// The write that would undo this row is in the `tx` that fails.
    case compensation(row: String)
    /// The parked work has a `redrive` owner.
    case owner
  }

  /// A step label that the file does not have, such as `order-2`, and what the file calls that step.
  public struct NumberedLabel: Hashable, Codable, Sendable {
    public let label: String
    public let name: String

    package init(_ label: String, of name: String) { (self.label, self.name) = (label, name) }
  }

  public package(set) var id: ID
  public package(set) var condition: Condition
  /// `pay`, or `pay.refund`; nil if the mistake is in no handler or node.
  public package(set) var handler: String?
  /// The deciding step or setting.
  public package(set) var span: SourceSpan?
  /// The product whose default that setting is; nil if the file has it.
  public package(set) var product: String?
  public package(set) var failedRemedy: FailedRemedy?
  /// The failing run without the faults, holds and choices that it does not need.
  public package(set) var run = RunSpecification(faults: [])
  /// Of the failure in that run.
  public package(set) var account: AnomalyAccount?
  /// The effects that its request lacks and has, as far as the broken expectations name them.
  public package(set) var missing: [String] = []
  public package(set) var remaining: [String] = []
  /// The effects that were applied, and then compensated.
  public package(set) var undone: [String] = []
  /// The field by which a broken expectation counts its effect, if that is not the request.
  public package(set) var field: String?
  /// False if it breaks only expectations that the file implies.
  public package(set) var isStated = true
  /// Those of its design. Faults and conditions name steps by their labels, and a headline must not.
  public package(set) var numberedLabels: [NumberedLabel] = []

  package init(_ id: ID, if condition: Condition, in handler: String? = nil, at span: SourceSpan?) {
    self.id = id
    self.condition = condition
    self.handler = handler
    self.span = span
  }

  public var cause: Cause { max(run.faults.cause, run.isInterleaving ? .race : .noFault) }
}
