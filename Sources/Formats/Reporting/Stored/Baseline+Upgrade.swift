public import Checking
import LabEngine
import Results
import Tracing

/// Tells the differences from a baseline that are due to another release from those that are due to an edit.
extension Baseline {
  /// The options that decide what a command finds, as words that are only compared.
  public struct Options: Equatable, Codable, Sendable {
    var rules: [String]
    /// Empty for `lint`.
    var search: [String]

    /// - Parameters:
    ///   - rules: such as `HW103=off`.
    ///   - check: nil for `lint`.
    public init(rules: [String], check: CheckOptions?) {
      self.rules = rules
      search =
        check.map { check in
          [
            "seed=\(check.run.seed)", "logs=\(check.run.logs.rawValue)", "faults=\(check.faults)",
            "seeds=\(check.seeds)", "depth=\(check.depth.rawValue)",
          ] + (check.isExhaustive ? ["exhaustive"] : []) + (check.mostActions == .max ? ["every-fault"] : [])
        } ?? []
    }

    init(rules: [String], search: [String]) { (self.rules, self.search) = (rules, search) }
  }

  struct Design: Equatable, Codable, Sendable {
    var file: String
    var digest: String
  }

  /// True if this part of the check got the same design and options as when another release wrote the baseline.
  func hasOnlyOtherRelease(_ part: CheckPart, of graph: GraphReport) -> Bool {
    guard let engine, engine != RunFile.engineVersion, let written = writtenWith, let used = usedWith,
      written.rules == used.rules, designs.contains(where: { $0.file == graph.file && $0.digest == graph.digest })
    else { return false }
    return switch part {
    case .load, .rules: true
    case .scenarios, .search, .seeds, .interleavings: written.search == used.search
    // The digest covers neither saved runs nor spans.
    case .budgets, .replay, .spans: false
    }
  }

  /// True if the release of the baseline did not look for it yet.
  func predates(_ diagnostic: Diagnostic) -> Bool { Releases.isOrdered(engine, before: Releases.since(diagnostic)) }

  /// The violation with only the ways that the release of the baseline tried; nil if that leaves no run.
  func triedByItsRelease(_ violation: ViolationReport, in search: SearchReport) -> ViolationReport? {
    // Other searches add no ways, so a run of theirs could hide behind a milder one.
    guard search.faults <= 1, search.seeds == 0, search.interleavings == nil else { return violation }
    if violation.isRandom == true { return Releases.isOrdered(engine, before: Releases.randomRound) ? nil : violation }
    func isNewer(_ run: RunSpecification) -> Bool { Releases.isOrdered(engine, before: Releases.since(run)) }
    var tried = violation
    tried.ways.removeAll { isNewer($0.run) }
    return tried.ways.isEmpty && !violation.ways.isEmpty && isNewer(RunSpecification(violation)) ? nil : tried
  }

  func note(onNew problem: Problem) -> Diagnostic {
    note("does not have this, which is due to the upgrade: \(problem.code), \(problem.message)", at: problem.span)
  }

  func note(onGone entry: Entry) -> Diagnostic {
    var span = entry.span ?? .fileStart
    span.file = file
    return note("has this, which is no longer found: \(entry.code), \(entry.message)", at: span)
  }

  private func note(_ words: String, at span: SourceSpan?) -> Diagnostic {
    Diagnostic(
      code: Lab.otherReleaseCode, severity: .note, message: "the baseline of headway \(engine ?? "") \(words)",
      hint: "check without `--baseline` to see it, and write the baseline again with `--write-baseline`",
      span: span ?? .fileStart)
  }
}
