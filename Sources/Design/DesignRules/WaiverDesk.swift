public import ProgressGraph

/// Holds the findings against the file's `allow` list, and the list against the findings.
///
/// A waiver counts for the findings of its rule that are about what it names under `on`; without `on` for all of
/// the rule. One that is past its `until`, or that waives nothing, is a finding itself: nobody should
/// have to wonder whether an old excuse still excuses something.
public struct WaiverDesk {
  private let waivers: [Waiver]
  private let options: RuleOptions

  public init(_ graph: Graph, _ options: RuleOptions) {
    waivers = graph.waivers
    self.options = options
  }

  /// Settles what the owners accept, and complains of what they accept in vain.
  ///
  /// - Parameter isAsked: whether the findings under a code would be among these: the list waives those of several
  ///   parts of the program, and each looks after its own.
  /// - Returns: the rulings in their order, then the complaints.
  public func decide(_ rulings: [Ruling], isAsked: (String) -> Bool) -> [Ruling] {
    var isUsed = Array(repeating: false, count: waivers.count)
    var positions: [String: [Int]] = [:]
    for (position, waiver) in waivers.enumerated() { positions[waiver.rule, default: []].append(position) }
    var rulings = rulings
    for index in rulings.indices {
      for position in positions[rulings[index].code] ?? [] where waivers[position].covers(rulings[index].finding) {
        isUsed[position] = true
        if rulings[index].because == nil, !hasExpired(waivers[position]) {
          rulings[index].because = waivers[position].because
        }
      }
    }
    return rulings + waivers.indices.compactMap { complaint(about: $0, isUsed: isUsed[$0], isAsked) }
  }

  /// Dates are written so that the alphabet sorts them.
  private func hasExpired(_ waiver: Waiver) -> Bool {
    guard let until = waiver.until, let today = options.today else { return false }
    return until < today
  }

  private func complaint(about position: Int, isUsed: Bool, _ isAsked: (String) -> Bool) -> Ruling? {
    let waiver = waivers[position]
    let subject = waiver.subject ?? waiver.rule
    let place = Place.path(["allow", String(position), "rule"])
    guard isUsed else {
      guard isAsked(waiver.rule) else { return nil }
      let whom = waiver.subject.map { " about `\($0)`" } ?? ""
      return Ruling(
        code: RuleBook.unusedWaiverCode, grade: .warning,
        finding: Finding(
          subject, "there is no \(waiver.rule)\(whom) any more, so this entry waives nothing", at: place),
        fix: "delete the entry")
    }
    guard let until = waiver.until, hasExpired(waiver) else { return nil }
    return Ruling(
      code: RuleBook.expiredWaiverCode, grade: .warning,
      finding: Finding(
        subject, "this waiver of \(waiver.rule) ended on \(until), and the finding is still there",
        at: .path(["allow", String(position), "until"])),
      fix: "mend what it excused, or decide anew and write the next date")
  }
}

extension Waiver {
  fileprivate func covers(_ finding: Finding) -> Bool {
    guard let subject else { return true }
    return finding.subject == subject || finding.names.contains(subject)
  }
}
