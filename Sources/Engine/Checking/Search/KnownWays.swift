import LabEngine
import Primitives
public import Results

/// How a failure has become better.
public struct Improvement: Equatable, Sendable {
  /// The mildest way that is gone.
  public let was: FailureWay
  /// The mildest way that is left; nil if no single fault or race leads to the failure now.
  public let now: FailureWay?
  /// True if the failure needs more than before, and false if a way that is as mild is left.
  public let isRarer: Bool
}

/// The ways in which a failure arose in one check. Baselines and `diff` compare another check with it.
public struct KnownWays: Equatable, Codable, Sendable {
  /// Mildest first.
  public let ways: [FailureWay]
  /// The last round that its check finished. What a later round finds may have been there too.
  public let lastRound: SearchRound
  /// Where a crash did not cause the failure, in the nodes where another one did.
  public let safeWindows: [CrashWindow]

  public init(_ ways: [FailureWay], through lastRound: SearchRound, safeWindows: [CrashWindow]) {
    self.safeWindows = safeWindows
    self.ways = ways
    self.lastRound = lastRound
  }

  /// Those of the violations in a search that are the same failure as this one; nil if it finished no round.
  public init?(of violation: ViolationReport, in search: SearchReport) {
    guard let lastRound = SearchRound.allCases.last(where: search.rounds.hasFinished) else { return nil }
    var ways: [FailureWay] = []
    let all = search.violations.filter(violation.isSameFailure).flatMap(\.ways).mildestFirst
    var windows: [CrashWindow] = []
    for found in all where found.way.window == nil && !ways.contains(where: { $0.covers(found) }) {
      ways.append(found.way)
      windows += found.windowsOfNode
    }
    let failing = all.compactMap(\.way.window)
    self.init(ways, through: lastRound, safeWindows: windows.withoutRepeats.filter { !failing.contains($0) })
  }

  /// The mildest way of a violation that is new or needs less than before, with its run; nil if there is none.
  public func worsening(of violation: ViolationReport) -> (change: Worsening, witness: WayWitness)? {
    worsenings(of: violation).first
  }

  /// All such ways, mildest first.
  func worsenings(of violation: ViolationReport) -> [(change: Worsening, witness: WayWitness)] {
    lacking(among: violation.ways).map { (worsening(to: $0.way), $0) }
  }

  /// How these ways are better than those of an earlier check, which come mildest first; nil if they are not.
  func improvement(since earlier: [WayWitness]) -> Improvement? {
    let lost = lacking(among: earlier).map(\.way)
    guard let mildest = earlier.first?.way, ways.first?.isMilder(than: mildest) != true else { return nil }
    if lost.first == mildest, ways.first.map(mildest.isMilder) != false {
      return Improvement(was: mildest, now: ways.first, isRarer: true)
    }
    // Such a way comes and goes by accident.
    return lost.first { $0.kind != .anyFault }.map { Improvement(was: $0, now: ways.first, isRarer: false) }
  }

  /// The same for the ways of a baseline. They have no runs, so this check must have searched as far as that one.
  package func improvement(since earlier: KnownWays) -> Improvement? {
    let anyLoad = ways.filter { !$0.needsFault }.flatMap(\.places)
    return improvement(
      since: earlier.ways.map {
        WayWitness($0, load: $0.needsFault ? anyLoad : $0.places, run: RunSpecification(faults: []), steps: 0)
      })
  }

  /// Those ways of another check that this one has tried, and does not have.
  func lacking(among others: [WayWitness]) -> [WayWitness] { others.filter { hasTried($0) && isNew($0) } }

  func hasTried(_ found: WayWitness) -> Bool { found.round <= lastRound }

  private func worsening(to now: FailureWay) -> Worsening {
    let mildest = ways.first { $0.variant == now.variant } ?? ways.first
    guard now.window == nil else { return Worsening(was: mildest, now: now, isMilder: false) }
    let harsher =
      ways.first { ($0.kind, $0.variant, $0.places) == (now.kind, now.variant, now.places) }
      ?? mildest.flatMap { now.isMilder(than: $0) ? $0 : nil }
    return Worsening(was: harsher ?? mildest, now: now, isMilder: harsher != nil || ways.isEmpty)
  }

  /// A step that was added has a window that was never safe.
  func isNew(_ found: WayWitness) -> Bool {
    found.way.window.map(safeWindows.contains) ?? !ways.contains { $0.covers(found) }
  }
}

extension FailureWay {
  static let branchPrefix = "branch "

  fileprivate func isMilder(than other: FailureWay) -> Bool {
    cause < other.cause || kind == .always && other.kind == .noFault
  }

  /// True if a team that accepts this way has accepted the other one too.
  func covers(_ found: WayWitness) -> Bool {
    let other = found.way
    // Where work ends after a fault depends on its timing, if that work fails anyway or is also in a race.
    let isVariantAccidental = other.kind == .anyFault || kind == .always && other.needsFault
    // A variant with an ending does not say which mechanism it has.
    let isNewMechanism =
      Mechanism(rawValue: other.variant) != nil && (variant.isEmpty || Mechanism(rawValue: variant) != nil)
    guard variant == other.variant || isVariantAccidental && !isNewMechanism, cause <= other.cause else { return false }
    if needsFault { return other.kind == .anyFault || kind == other.kind && places == other.places }
    // What needs no fault also shows with further requests, and in runs with a fault, whose branches are not recorded.
    let required = places.filter { other.cause == .noFault || !$0.hasPrefix(Self.branchPrefix) }
    return required.allSatisfy(found.load.contains) && (kind == .always || other.kind != .always)
  }
}

extension WayWitness {
  /// The round by whose end a search has made this run.
  fileprivate var round: SearchRound {
    let holds = run.faults.count(where: \.isHold)
    if way.needsFault { return holds == 0 ? .longFaults : .racesAfterFaults }
    if holds == 0 { return run.distance == nil ? .noFault : .simpleRaces }
    return holds == 1 || holds == 2 && run.faults.count(where: \.isLateRequest) == 1 ? .simpleRaces : .deepRaces
  }
}

extension [WayWitness] {
  /// A way comes before those that it covers.
  var mildestFirst: [WayWitness] {
    func rank(_ found: WayWitness) -> (Cause, Int, Int, Int) {
      (found.way.cause, found.way.kind.caseIndex, found.way.window == nil ? 0 : 1, found.load.count)
    }
    return sorted { rank($0) < rank($1) }
  }
}

extension ViolationReport {
  /// True if one entry of a baseline stands for both.
  package func isSameFailure(as other: ViolationReport) -> Bool {
    isSameAnomaly(as: other) && breaksRidesOut == other.breaksRidesOut && other.isEvidence != true
  }

  /// Makes another of its runs the one that reports show. That run has yet to be traced.
  package mutating func show(_ witness: WayWitness) {
    let run = witness.run
    guard faults != run.faults || load != run.load || choices != run.choices || same != run.same || starts != run.starts
    else { return }
    faults = run.faults
    choices = run.choices
    load = run.load
    same = run.same
    starts = run.starts
    steps = witness.steps
    seed = nil
    path = nil
    trace = []
  }
}
