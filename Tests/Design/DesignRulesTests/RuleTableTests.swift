import DesignRules
import GraphFile
import LabTesting
import ProgressGraph
import Testing

/// `docs/rules.md` is made from the rules; `HEADWAY_ACCEPT=1` writes it anew.
@Suite struct RuleTableTests {
  private static let path = Repository.path("docs/rules.md")

  @Test func thePageIsCurrent() {
    let text = Self.page
    #expect(RuleBook.guides.allSatisfy { text.contains("| \($0.code) | ") }, "a rule belongs to no section")
    if TextFile.acceptsChanges { #expect(TextFile.write(text, to: Self.path)) }
    #expect(TextFile.read(Self.path) == text, "run this test with HEADWAY_ACCEPT=1")
  }

  @Test func codesGoUpAndStandOnce() {
    let codes = RuleBook.guides.map(\.code)
    #expect(codes == codes.sorted() && Set(codes).count == codes.count)
  }

  @Test(arguments: RuleBook.guides.map(\.code))
  func aFileCanWaiveEveryRule(_ code: String) throws {
    let example = try #require(RuleBook.guide(to: code)).passing
    let text = example + "\nallow: [{rule: \(code), because: why}]\n"
    #expect(GraphReader.decode(text, file: "a.yaml").rejectingUnknownWaivers().graph?.waivers.first?.rule == code)
  }

  @Test func aRuleThatDoesNotExistCannotBeWaived() {
    let known = Set(RuleBook.guides.map(\.code) + [RuleBook.clientDefaultCode])
    for number in 100..<600 where !known.contains("HW\(number)") {
      let text = "nodes: {a: {do: [{write: b}]}}\nallow: [{rule: HW\(number), because: why}]\n"
      let decoded = GraphReader.decode(text, file: "a.yaml").rejectingUnknownWaivers()
      let errors = decoded.diagnostics.filter { $0.severity == .error }
      #expect(decoded.graph == nil, "HW\(number)")
      #expect(errors.map { "\($0.code) \($0.span.line):\($0.span.column)" } == ["HW035 2:16"])
    }
  }

  @Test func anUnknownWaiverIsReportedOnceBesideOtherErrors() {
    let text = """
      nodes: {a: {do: [{write: b}], colour: red}}
      allow:
        - {rule: HW2O1, because: why}
        - {rule: HW599, because: why}
      """
    let errors = GraphReader.decode(text, file: "a.yaml").rejectingUnknownWaivers().diagnostics
    #expect(errors.map { "\($0.code) \($0.span.line)" } == ["HW012 1", "HW035 3", "HW035 4"])
  }

  /// One line for each finding: what it is, why it matters and what to do about it.
  @Test(arguments: RuleBook.guides.map(\.code))
  func theGuideIsComplete(_ code: String) throws {
    let guide = try #require(RuleBook.guide(to: code))
    #expect(guide.title.count <= 60 && !guide.title.hasSuffix("."))
    #expect(guide.what.hasSuffix(".") && guide.why.hasSuffix("."))
    #expect(!guide.fix.isEmpty && guide.fix.count <= 130 && !guide.fix.hasSuffix("."))
    #expect(!guide.references.isEmpty && guide.references.allSatisfy { $0.contains("https://") })
  }

  private static let sections = [
    ("HW1", "Triggers and delivery"),
    ("HW2", "Work that is repeated"),
    ("HW3", "Calls and coupling"),
    ("HW4", "Workflows and compensation"),
    ("HW5", "Ordering, streams, agents and tables"),
  ]

  private static func codes(where counts: (RuleGuide) -> Bool) -> String {
    RuleBook.guides.filter(counts).map(\.code).joined(separator: ", ")
  }

  private static let rulesAndRuns = """
    ## Rules and runs

    A rule predicts an anomaly, and `check` also searches for it. A finding cites a run only if the rule's cause is in \
    that run: a record that its consumer drops is no evidence against the log.

    If the search tried the cause and no run shows the anomaly, `check` lowers the error to a warning and says so. \
    Half-done work that is parked or waiting does not count while `all_or_none` holds and no step is a `fail`. This \
    applies to \(codes(where: \.isRefutable)). Most other rules depend on what the search does not try, such as a lost \
    disk, load or two faults. The error also stays:

    - in `lint`, in infrastructure files, and if you have configured the rule's severity;
    - if the search is incomplete, tried only representatives, or left out a single fault or a path, such as a \
    group of entry points, a combination of branches, or a kind of fault that the rule needs;
    - if a later request was left out, or a run with a late request or answer was judged only for lasting harm;
    - if no run reached an input, a handler or an effect of the nodes that the finding names;
    - under `max_outage`, for HW102, HW109 and HW403;
    - if the node is a client or `managed`, or has work that only a fault starts, such as an `undo` or a dead letter.

    A finding needs no waiver if [`tolerate`](graph-file.md#expectations) covers every anomaly that it predicts, for \
    every effect that it is about. Otherwise `check` accepts it if runs show those anomalies, and each is tolerated, \
    as when half-done work lacks only an effect that may be `LOST`. Unless an entry has \
    [`under`](expectations-reference.md#accepting-a-risk), that takes a rule and a search that could lower the error. \
    These rules are about structure, and always need one: \
    \(codes { $0.cause == nil }).
    """

  private static var page: String {
    var text = """
      # Design rules

      `headway lint` and `headway check` apply these rules to a design without running it. \
      `headway explain HW201` explains a rule, with a design that fails and one that passes. \
      To accept a finding, add a [waiver](expectations-reference.md#accepting-a-risk). \
      The rules that are marked below apply to [infrastructure files](repositories.md) as they are, and the others \
      once an overlay has `expect`, `workflow` or `budgets`.

      \(rulesAndRuns)

      """
    for (prefix, title) in sections {
      text += "\n## \(title)\n\n| code | finding | severity | infrastructure files |\n|---|---|---|---|\n"
      for guide in RuleBook.guides where guide.code.hasPrefix(prefix) {
        let mark = guide.onPlatform == nil ? "" : "yes "
        text += "| \(guide.code) | \(guide.title) | \(guide.grade.rawValue) | \(mark)|\n"
      }
    }
    return text
  }
}
