import LogBench
import Primitives
import Testing

/// Method: the primary-backup log of these tests, whose one fault is a knob, through every mode of the bench.
@Suite struct BenchTests {
  private static func order(_ mode: BenchOrder.Mode, weakened: Bool, _ limits: [Budget: Int] = [:]) -> BenchOrder {
    var order = BenchOrder(.raft)
    order.mode = mode
    if weakened { order.weakened = [.init("wait_for_copies", "off")] }
    order.limits[.elections] = 1
    order.limits[.crashes] = 1
    for budget in Budget.allCases { if let limit = limits[budget] { order.limits[budget] = limit } }
    return order
  }

  private static func report(_ order: BenchOrder, goesOn: (BenchProgress) -> Bool = { _ in true }) throws
    -> BenchReport
  {
    try Bench(order, of: PrimaryBackupBench.self).carryOut(crew: OneByOne(), goesOn: goesOn)
  }

  @Test func `a search of the sound log sees everything and finds nothing`() throws {
    let finding = try Self.report(Self.order(.exhaustive, weakened: false)).finding
    #expect(finding.verdict == .pass && finding.isComplete && finding.violation == nil)
    #expect(finding.acknowledging > 0 && finding.distinctStates > 100)
  }

  @Test func `a search of the weakened log ends with a shortest violation`() throws {
    let finding = try Self.report(Self.order(.exhaustive, weakened: true)).finding
    #expect(finding.verdict == .fail && finding.brokenLaws == ["C1"])
    // Append, acknowledged at once; promote somebody else; the write that makes the promotion count completes.
    #expect(finding.violation?.steps.count == 3)
    #expect(finding.violation?.steps.last?.broken.first?.id == "C1")
  }

  @Test func `random schedules find it as well, shrunk, and the sound log survives the same seeds`() throws {
    let weak = try Self.report(Self.order(.seeds(200), weakened: true)).finding
    #expect(weak.verdict == .fail && weak.violation?.law.id == "C1" && weak.violation?.seed != nil)
    #expect((weak.violation?.steps.count ?? .max) <= 3)
    let sound = try Self.report(Self.order(.seeds(200), weakened: false)).finding
    #expect(sound.verdict == .pass && sound.acknowledging > 20)
  }

  @Test func `a run replays from its choices, and equal seeds make equal runs`() throws {
    let order = Self.order(.run, weakened: false)
    let report = try Self.report(order)
    #expect(try Self.report(order) == report)
    let replayed = try Bench(order, of: PrimaryBackupBench.self)
      .replay(report.steps.map(\.choice), words: report.steps.map(\.words))
    #expect(replayed.isWhole && replayed.steps == report.steps)
  }

  @Test func `a wiped disk is beyond what the log tolerates`() throws {
    let finding = try Self.report(
      Self.order(.exhaustive, weakened: false, [.crashes: 0, .wipes: 1])
    ).finding
    #expect(finding.verdict == .beyond && finding.violation?.isWithinTolerance == false && finding.isComplete)
  }

  @Test func `a bound or an interruption leaves the verdict open`() throws {
    var order = Self.order(.exhaustive, weakened: false)
    order.stateBound = 50
    let bounded = try Self.report(order).finding
    #expect(bounded.verdict == .inconclusive && !bounded.isComplete && bounded.distinctStates == 50)
    let stopped = try Self.report(Self.order(.seeds(2_000), weakened: false)) { _ in false }.finding
    #expect(stopped.verdict == .inconclusive && !stopped.isComplete)
  }

  @Test(arguments: [true, false])
  func `a search that was stopped goes on from its checkpoint to the same end`(isTrusted: Bool) throws {
    var order = Self.order(.exhaustive, weakened: false)
    (order.wantsCheckpoint, order.trustsCheckpoint) = (true, isTrusted)
    let whole = try Self.report(order).finding
    order.stateBound = 300
    let checkpoint = try #require(try Self.report(order).finding.checkpoint)
    order.stateBound = 1 << 20
    let bench = try Bench(order, of: PrimaryBackupBench.self)
    let rest = try bench.carryOut(from: checkpoint, crew: OneByOne()) { _ in true }.finding
    #expect(rest.verdict == .pass && rest == whole)
    for position in [0, 40, checkpoint.count / 2, checkpoint.count - 20] {
      var damaged = checkpoint
      damaged[position] ^= 0x10
      #expect(throws: BenchRefusal(complaint: .foreignCheckpoint)) {
        try bench.carryOut(from: damaged, crew: OneByOne()) { _ in true }
      }
    }
    // Of another search.
    order.limits[.elections] = 2
    #expect(throws: BenchRefusal(complaint: .foreignCheckpoint)) {
      try Bench(order, of: PrimaryBackupBench.self).carryOut(from: checkpoint, crew: OneByOne()) { _ in true }
    }
  }

  /// A knob stands for a rule that another version has changed.
  @Test func `a checkpoint passes its audit however often it was resumed, and fails it under other rules`() throws {
    var checkpoint: [UInt8]?
    func resume(upTo states: Int, weakened: Bool) throws -> [UInt8]? {
      var order = Self.order(.exhaustive, weakened: weakened)
      (order.stateBound, order.wantsCheckpoint) = (states, true)
      let bench = try Bench(order, of: PrimaryBackupBench.self)
      return try bench.carryOut(from: checkpoint, crew: OneByOne()) { _ in true }.finding.checkpoint
    }
    for states in [1, 30, 100, 200, 300] { checkpoint = try resume(upTo: states, weakened: false) }
    #expect(throws: BenchRefusal(complaint: .foreignCheckpoint)) { try resume(upTo: 400, weakened: true) }
  }

  @Test(arguments: Reductions.effective) func `each reduction keeps the laws that are broken`(_ name: String) throws {
    for weakened in [true, false] {
      var order = Self.order(.exhaustive, weakened: weakened, [.appends: name == "payloads" ? 2 : 1, .crashes: 0])
      order.seesEverything = true
      let all = try Self.report(order).finding
      order.reductions.turnOff(name)
      let without = try Self.report(order).finding
      #expect(without.brokenLaws == all.brokenLaws && without.verdict == all.verdict)
      #expect(without.distinctStates >= all.distinctStates)
    }
  }

  @Test func `an order that cannot be carried out says why`() {
    var order = Self.order(.run, weakened: false)
    order.weakened = [.init("wait_for_copis", "off")]
    #expect(throws: BenchRefusal(complaint: .unknownKnob("wait_for_copis", known: ["wait_for_copies"]))) {
      try Bench(order, of: PrimaryBackupBench.self)
    }
    order.weakened = [.init("wait_for_copies", "perhaps")]
    #expect(
      throws: BenchRefusal(
        complaint: .badValue(name: "wait_for_copies", value: "perhaps", takes: ["true", "false"]))
    ) { try Bench(order, of: PrimaryBackupBench.self) }
  }
}
