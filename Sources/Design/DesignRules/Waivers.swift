public import GraphFile
public import ProgressGraph
import Text

/// Applies a design's `allow` list to its findings, and reports entries that are unused or expired.
///
/// A waiver is one entry of `allow`. It covers its rule's findings about the name under `on`, or all if it has no `on`.
public struct Waivers {
  private let waivers: [Waiver]
  private let options: RuleOptions

  public init(_ graph: Graph, _ options: RuleOptions) {
    waivers = graph.waivers
    self.options = options
  }

  /// Returns the findings, with `because` set where a waiver or a tolerance covers them, then those about waivers.
  ///
  /// - Parameter isChecked: true for the rule codes that were checked to produce `findings`. Rules and budgets share
  /// one `allow` list, and each check reports only its own unused entries.
  public func apply(to findings: [Finding], isChecked: (String) -> Bool) -> [Finding] {
    var isUsed = Array(repeating: false, count: waivers.count)
    var isNeeded = isUsed
    let positions = Dictionary(grouping: waivers.indices) { waivers[$0].rule }
    var findings = findings
    for index in findings.indices {
      for position in positions[findings[index].code] ?? [] where waivers[position].covers(findings[index]) {
        isUsed[position] = true
        if !findings[index].isExempt, findings[index].tolerance == nil { isNeeded[position] = true }
        if findings[index].because == nil, !hasExpired(waivers[position]) {
          findings[index].because = waivers[position].because
        }
      }
      findings[index].because = findings[index].because ?? findings[index].tolerance
    }
    // A waiver that matches, but is not needed, is neither unused nor can it expire.
    let judged = waivers.indices.filter { isNeeded[$0] || !isUsed[$0] }
    return findings + judged.compactMap { finding(about: $0, isUsed: isUsed[$0], isChecked) }
  }

  /// True if the waiver's `until` date has passed. ISO dates can be compared as strings.
  private func hasExpired(_ waiver: Waiver) -> Bool {
    guard let until = waiver.until, let today = options.today else { return false }
    return until < today
  }

  private func finding(about position: Int, isUsed: Bool, _ isChecked: (String) -> Bool) -> Finding? {
    let waiver = waivers[position]
    let subject = waiver.subject ?? waiver.rule
    guard isUsed else {
      guard isChecked(waiver.rule) else { return nil }
      let scope = waiver.subject.map { " about `\($0)`" } ?? ""
      return Finding(
        subject, "there is no \(waiver.rule)\(scope) any more, so this entry waives nothing",
        at: .path(["allow", String(position), "rule"]), code: RuleBook.unusedWaiverCode, grade: .warning,
        fix: "delete the entry")
    }
    guard let until = waiver.until, hasExpired(waiver) else { return nil }
    return Finding(
      subject, "this waiver of \(waiver.rule) ended on \(until), and the finding is still there",
      at: .path(["allow", String(position), "until"]), code: RuleBook.expiredWaiverCode, grade: .warning,
      fix: "fix the finding, or set a later date")
  }
}

extension Waiver {
  fileprivate func covers(_ finding: Finding) -> Bool {
    guard let subject else { return true }
    return finding.subject == subject || finding.names.contains(subject)
  }
}

extension Decoded {
  /// Adds an error for each `allow` entry that names an unknown rule. Parsing checks only the form of a rule code.
  public func rejectingUnknownWaivers() -> Decoded {
    var (result, names) = (self, NearestName())
    // For backward compatibility, accept any code in HW6xx (replication) and HW7xx (budgets), even an unknown one.
    for (code, span) in sources.waivedRules where code < "HW600" && RuleBook.guide(to: code) == nil {
      guard code != RuleBook.clientDefaultCode else { continue }
      let meant = names.nearest(to: code, among: RuleBook.guides.map(\.code))
      result.graph = nil
      result.diagnostics.append(
        Diagnostic(
          code: .unknownCode, message: "`\(code)` is not the code of a rule",
          hint: meant.map { "did you mean `\($0)`?" }, span: span))
    }
    if result.diagnostics.count > diagnostics.count { result.diagnostics.sort { $0.span < $1.span } }
    return result
  }
}
