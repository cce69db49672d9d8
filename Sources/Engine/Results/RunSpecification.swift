public import Primitives

/// All that repeats one run of a check, on a command line or on an edited design.
///
/// The fields are those of `ViolationReport`.
public struct RunSpecification: Equatable, Codable, Sendable {
  public var scenario: String?
  public var faults: [NamedFault]
  public var choices = ForcedChoices.none
  public var load: String?
  public var same: [String]?
  public var starts: [String]?
  public var seed: UInt64?
  public var isInterleaving = false
  public var savedRun: String?
  /// The defaults of real clients that have to be written into the design first.
  public var realDefaults: [DefaultName]?

  /// True for two triggers, 1 ms apart, in place of the usual number.
  package var isPair: Bool?
  package init(faults: [NamedFault]) { self.faults = faults }

  public init(_ scenario: ScenarioReport) {
    faults = scenario.faults
    self.scenario = scenario.name
  }

  public init(_ violation: ViolationReport) {
    faults = violation.faults
    choices = violation.choices
    load = violation.load
    same = violation.same
    starts = violation.starts
    seed = violation.seed
    isInterleaving = violation.path != nil
    savedRun = violation.run
  }
}
