import Glibc
import Synchronization
public import Testing

/// Tests a claim on many cases, and counts those to which it applied. A law that skips too many shows nothing.
public enum Law {
  /// What became of one case. A case that breaks the law records an issue, as any test does.
  public enum Outcome: Equatable, Sendable {
    case checked
    /// The reason is counted, so it should not name the case.
    case skipped(String)
  }

  /// Runs the cases, prints the counts, and fails if too few were checked.
  ///
  /// - Parameters:
  ///   - minimumPercent: the share that must be checked, with every tenth. It is rounded up.
  ///   - enough: for a costly law over seeds. A tenth ends after this many, or as soon after as the minimum holds, so
  ///     the number cannot make the law fail. It has to exceed the small sample, whose seeds come first.
  ///   - label: tells the lines of a test with arguments apart.
  public static func check<Case>(
    _ cases: some Sequence<Case>, minimumPercent: Int, enough: Int = .max, label: String? = nil,
    sourceLocation: SourceLocation = #_sourceLocation, _ body: (Case) throws -> Outcome
  ) {
    let enough = Sweep.endsEarly ? enough : .max
    let line = count(cases, minimumPercent: minimumPercent, enough: enough, label: label, at: sourceLocation, body)
    // One unbuffered write, so that the test runner's own output cannot split the line.
    _ = write(STDERR_FILENO, line + "\n", line.utf8.count + 1)
  }

  /// Runs the cases, and returns the line with their counts.
  static func count<Case>(
    _ cases: some Sequence<Case>, minimumPercent: Int, enough: Int = .max, label: String? = nil,
    at sourceLocation: SourceLocation, _ body: (Case) throws -> Outcome
  ) -> String {
    var (total, checked) = (0, 0)
    var skipped: [String: Int] = [:]
    var failed: [String] = []
    var minimum: Int { max(1, (total * minimumPercent + 99) / 100) }
    var hasMinimum: Bool { checked + failed.count >= minimum }
    for input in cases {
      total += 1
      switch outcome(at: sourceLocation, { try body(input) }) {
      case .checked: checked += 1
      case .skipped(let reason): skipped[reason, default: 0] += 1
      case nil: failed.append(String(describingForTest: input))
      }
      if total >= enough, hasMinimum { break }
    }
    let name = [Test.current.map { $0.displayName ?? $0.name }, label].compactMap(\.self).joined(separator: ", ")
    var line = "law: \(name): \(checked) checked, \(skipped.values.reduce(0, +)) skipped"
    let reasons = skipped.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }
    if !reasons.isEmpty { line += " (\(reasons.joined(separator: "; ")))" }
    if !failed.isEmpty { line += ", failed for \(failed.joined(separator: ", "))" }

    if !hasMinimum {
      Issue.record("at least \(minimum) of \(total) cases must be checked; \(line)", sourceLocation: sourceLocation)
    }
    return line
  }

  /// Nil if the case throws or records an issue.
  private static func outcome(at sourceLocation: SourceLocation, _ body: () throws -> Outcome) -> Outcome? {
    let hasFailed = Mutex(false)
    var outcome: Outcome?
    // The matcher is the only way to see the issues of one case. It matches none, so each still fails the test.
    withKnownIssue(isIntermittent: true) {
      do { outcome = try body() } catch is ExpectationFailedError {
        // `#require` has recorded it.
      } catch { Issue.record(error, sourceLocation: sourceLocation) }
    } matching: { _ in
      hasFailed.withLock { $0 = true }
      return false
    }
    return hasFailed.withLock { $0 } ? nil : outcome
  }
}
