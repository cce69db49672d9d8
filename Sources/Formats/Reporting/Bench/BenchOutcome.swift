public import LogBench

/// What came of an order, with what its surroundings know: where the violation was saved and how long it took.
public struct BenchOutcome: Equatable, Sendable {
  public var report: BenchReport
  /// The run file of the violation, as the program names it.
  public var run: String?
  /// Told only where somebody asks: the same command gives the same bytes.
  public var milliseconds: Int64?

  public init(_ report: BenchReport, run: String? = nil, milliseconds: Int64? = nil) {
    (self.report, self.run, self.milliseconds) = (report, run, milliseconds)
  }

  /// States gone through in a second, seen before or not; nil where the time was too short to tell, or not asked for.
  var statesPerSecond: Int? {
    guard let milliseconds, milliseconds > 0 else { return nil }
    return report.finding.transitions * 1_000 / Int(milliseconds)
  }
}

extension BenchOrder {
  /// The command that carries out this order, as a shell takes it. What has its default is left out.
  var command: String {
    var words = ["headway", "log", kind.rawValue]
    words += settings.flatMap { ["--set", $0.words] }
    words += weakened.flatMap { ["--weaken", $0.words] }
    for budget in Budget.allCases where limits[budget] != Budgets.usual[budget] {
      words += ["--\(budget.name)", "\(limits[budget])"]
    }
    if clients != 1 { words += ["--clients", "\(clients)"] }
    if let lateAnswers { words += ["--late-answers", "\(lateAnswers)"] }
    if let script { words += ["--script", script.name] }
    switch mode {
    case .run: break
    case .seeds(let count): words += ["--seeds", "\(count)"]
    case .exhaustive: words += ["--exhaustive"]
    }
    if mode != .exhaustive, seed != 1 { words += ["--seed", "\(seed)"] }
    for name in reductions.turnedOff { words += ["--without", name] }
    if stateBound != BenchOrder(kind).stateBound, mode != .run { words += ["--budget", "\(stateBound)"] }
    if seesEverything { words += ["--go-on"] }
    return words.map(quoted).joined(separator: " ")
  }

  /// The order that shows what this one found: the schedule itself, where it was one of many.
  func again(_ violation: BenchViolation?) -> BenchOrder {
    guard case .seeds = mode, let seed = violation?.seed else { return self }
    var order = self
    // A run ends behind its script.
    order.mode = script == nil ? .run : .seeds(1)
    order.seed = seed
    return order
  }
}

extension BenchOrder.Choice {
  var words: String { "\(name)=\(value)" }
}

extension BenchReport {
  /// The name under which the violation is saved, such as `raft-persist_vote-R-I1.json`: the protocol, what was
  /// weakened, the law. Nil where nothing was broken.
  public var fileName: String? {
    guard let violation = finding.violation else { return nil }
    return ([order.kind.rawValue] + weakened.map(\.name) + [violation.law.id]).joined(separator: "-") + ".json"
  }
}
