import LabEngine
import ProgressGraph
import Reporting
import Results
import Testing
import Tracing

/// Method: a baseline of a search that listed each subject, applied to one that tells them as one.
@Suite struct AlikeBaselineTests {
  private func report(_ groups: [[String]]) -> Report {
    var report = Sample.check()
    report.graphs[0].search?.violations = groups.map { subjects in
      var violation = ViolationReport(code: .dup, subject: subjects[0], faults: [], steps: 1, isDeclared: false)
      violation.alike = Array(subjects.dropFirst())
      return violation
    }
    return report
  }

  /// Version 0.3.0 named all clean failures after the node that gave up in one witness.
  @Test(arguments: [true, false], ["0.3.0", "0.4.0"])
  func `only an older baseline knows a clean failure under another subject`(isClean: Bool, engine: String) throws {
    var before = report([["a"]])
    before.graphs[0].search?.violations[0].isCleanFailure = isClean
    before.graphs[0].search?.violations[0].expectations = ["eventually mail"]
    var after = before
    after.graphs[0].search?.violations[0].subject = "b"
    let text = String(decoding: Baseline(of: before, file: "known.json").bytes, as: UTF8.self)
    try Baseline.read(Array(text.replacing(RunFile.engineVersion, with: engine).utf8), file: "known.json")
      .apply(to: &after)
    let isKnown = isClean && engine == "0.3.0"
    #expect(after.graphs[0].search?.violations[0].isKnown == isKnown && after.graphs[0].findings.isEmpty == isKnown)
  }

  @Test(arguments: [(["a", "b"], true, 0), (["b"], true, 1), (["a", "b", "c"], false, 0)])
  func aFailureIsKnownWhenAllItsSubjectsAre(subjects: [String], isKnown: Bool, stale: Int) {
    for listed in [[["a"], ["b"]], [["a", "b"]]] {
      var checked = report([subjects])
      Baseline(of: report(listed), file: "known.json").apply(to: &checked)
      #expect(checked.graphs[0].search?.violations.map(\.isKnown) == [isKnown])
      #expect(checked.graphs[0].findings.count == stale)
    }
  }
}
