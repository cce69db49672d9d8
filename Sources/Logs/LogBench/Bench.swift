import ClusterModel
import Exploration
public import Primitives

/// The bench for one protocol: makes the log that an order describes and puts it through what the order asks for.
public struct Bench: Sendable {
  public let order: BenchOrder
  public let log: any BenchedLog
  /// What the script of the order comes to.
  private let prologue: BenchTeller

  /// - Parameter type: a protocol other than the one that the order names.
  /// - Throws: the first thing that is wrong with the order.
  public init(_ order: BenchOrder, of type: (any BenchedLog.Type)? = nil) throws(BenchRefusal) {
    self.order = order
    log = try (type ?? order.kind.log).make(for: order)
    var teller = BenchTeller(log, limits: order.limits)
    if let script = order.script { try teller.play(script) }
    prologue = teller
  }

  /// - Parameters:
  ///   - checkpoint: of an exhaustive search that was not complete; other modes know nothing of it.
  ///   - goesOn: asked now and then; false ends the work without a verdict.
  /// - Throws: where the checkpoint is of another search, or damaged.
  public func carryOut(
    from checkpoint: [UInt8]? = nil, crew: any Crew, goesOn: (BenchProgress) -> Bool
  ) throws(BenchRefusal) -> BenchReport {
    // A path ends where a law is broken: behind a script that breaks one there is nothing to search.
    if order.script != nil, !prologue.path.history.broken.isEmpty { return run() }
    switch order.mode {
    case .exhaustive:
      var search = BenchSearch(order, after: prologue)
      guard let finding = search.run(from: checkpoint, crew: crew, goesOn: goesOn) else {
        throw BenchRefusal(complaint: .foreignCheckpoint)
      }
      return report(finding)
    case .seeds(let count):
      let walks = BenchWalks(prologue: prologue, firstSeed: order.seed, count: count)
      return report(walks.run(crew: crew, goesOn: goesOn))
    case .run:
      return run()
    }
  }

  private func run() -> BenchReport {
    guard order.script == nil else {
      var report = report(of: prologue)
      report.order.mode = .run
      return report
    }
    let walk = BenchWalk(from: prologue.start(with: .none), seed: order.seed)
    return report(of: prologue.followed(by: walk.choices), seed: order.seed)
  }

  private func report(_ finding: BenchFinding, steps: [BenchStep] = []) -> BenchReport {
    let teller = BenchTeller(log, limits: order.limits)
    return BenchReport(
      order: order, configuration: log.values, warnings: log.warnings.map { "C9 QuorumSanity: \($0)" },
      machines: teller.cluster.machineIDs.map(log.name), start: teller.picture, finding: finding, steps: steps)
  }

  /// Does the choices of a saved run again, as far as they exist.
  ///
  /// - Parameter words: what each step was called. Where a number means something else by now, its words decide.
  public func replay(_ choices: [Int], words: [String]) -> BenchReplay {
    var teller = prologue
    let isWhole = zip(choices, words).allSatisfy { teller.take(teller.choice($0, called: $1) ?? $0) }
    return BenchReplay(report: report(of: teller, isWhole: isWhole), isWhole: isWhole)
  }

  /// Reports one schedule.
  ///
  /// - Parameter seed: nil if the schedule is not random.
  private func report(of teller: BenchTeller, seed: UInt64? = nil, isWhole: Bool = true) -> BenchReport {
    let steps = teller.steps
    let isWithin = teller.rules.tolerates(teller.path)
    let broken = teller.path.history.broken
    let law = broken.first
    let finding = BenchFinding(
      verdict: law == nil ? .pass : isWithin ? .fail : .beyond, transitions: steps.count, distinctStates: 0,
      depth: steps.count, isComplete: isWhole,
      violation: law.map { BenchViolation(law: $0, isWithinTolerance: isWithin, seed: seed, steps: steps) },
      brokenLaws: broken.identifiers, acknowledging: teller.path.history.common.hasAcknowledged ? 1 : 0)
    return report(finding, steps: steps)
  }
}

/// An order that cannot be carried out.
public struct BenchRefusal: Error, Equatable, Sendable {
  public let complaint: BenchComplaint

  public init(complaint: BenchComplaint) { self.complaint = complaint }
}
