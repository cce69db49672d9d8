import ArgumentParser
import DesignRules
import Documents
import Reporting
import Results

/// What was wrong before, so that only new problems fail.
struct BaselineArguments: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Accept the problems listed in this file, and report entries that no longer occur. See `--write-baseline`.",
      valueName: "file"), completion: .file())
  var baseline: String?

  @Option(
    help: ArgumentHelp(
      "Write all current problems to this file, and continue as with `--baseline`.", valueName: "file"),
    completion: .file())
  var writeBaseline: String?

  func validate() throws {
    guard baseline == nil || writeBaseline == nil else {
      throw ValidationError("`--write-baseline` and `--baseline` exclude each other.")
    }
  }

  var isInUse: Bool { baseline != nil || writeBaseline != nil }

  /// What is read.
  var inputs: [String] { baseline.map { [$0] } ?? [] }

  /// Looks at both files before any work is done.
  ///
  /// - Parameters:
  ///   - paths: of the designs; what lies outside the current folder has no name that holds in every checkout.
  ///   - rules: what is switched off nobody looks for.
  ///   - options: nil if they do not decide alone what the command finds.
  ///   - files: what the command reads and writes beside them.
  func open(
    for paths: [String], _ rules: RuleOptions, options: Baseline.Options? = nil, sparing files: inout TakenFiles
  ) throws -> BaselineDesk {
    if writeBaseline != nil { try Self.refuseForeign(paths) }
    let known = try Self.read(baseline, for: paths, rules, options: options)
    guard let path = writeBaseline else { return BaselineDesk(known: known) }
    let file = try files.open(path, for: "--write-baseline")
    return BaselineDesk(target: (file, GraphPaths.shown(path)), options: options)
  }

  private static func refuseForeign(_ paths: [String]) throws {
    guard let foreign = paths.first(where: { $0 != "." && GraphPaths.below($0) == nil }) else { return }
    throw CommandFailure.cannot("a baseline uses paths relative to the current folder, and '\(foreign)' is outside it")
  }

  /// The baseline at this path, with the other parameters of `open`; nil if there is no path.
  static func read(_ path: String?, for paths: [String], _ rules: RuleOptions, options: Baseline.Options?) throws
    -> Baseline?
  {
    guard let path else { return nil }
    try refuseForeign(paths)
    let shown = GraphPaths.shown(path)
    do {
      var known = try Baseline.read(try InputFile.read(path, limit: Baseline.sizeLimit), file: shown)
      known.note(isThere: GraphPaths.exists)
      known.leaveOut { rules.isOff($0) }
      known.excuseAbsence { rules.omitsWarnings(of: $0) }
      known.usedWith = options
      return known
    } catch let failure as InputFile.Failure {
      throw CommandFailure.cannot("cannot read the baseline '\(path)': \(failure.message)")
    } catch let failure as JSONError {
      throw CommandFailure.invalid("baseline", in: shown, failure)
    }
  }
}

/// Holds a finished report against the baseline, or makes one of it.
struct BaselineDesk {
  var known: Baseline?
  /// Where a new one goes, and its name as it is to be printed.
  var target: (file: OutputFile, name: String)?
  /// What a new one records of the command.
  var options: Baseline.Options?

  /// - Returns: why no baseline was written where one was to be: the report comes first.
  func settle(_ report: inout Report) -> CommandFailure? {
    guard let target else {
      known?.apply(to: &report)
      return nil
    }
    // Half a list would call the other half new.
    guard report.isComplete, report.verdict != .error, !report.graphs.contains(where: \.isCutShort) else {
      let hint = report.graphs.contains { $0.search?.rounds.stop == .size } ? "; use `--depth faults`" : ""
      return .cannot("'\(target.name)' was not written: not every design was checked completely\(hint)")
    }
    let baseline = Baseline(of: report, file: target.name, options: options)
    do {
      try target.file.write(baseline.bytes)
    } catch {
      return .cannot(error.message)
    }
    baseline.apply(to: &report)
    return nil
  }
}
