import Checking
import DesignRules
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Method: seeded random designs with a comment on every line. What the search claims of each remedy is looked at with
/// whole checks, which know nothing of it.
@Suite struct RemedyLawTests {
  private static func design(_ seed: UInt64) -> String {
    var graph = RandomGraph(seed: seed)
    let text = seed.isMultiple(of: 2) ? graph.text() : RandomSystem.text(seed: seed)
    return text.split(separator: "\n").enumerated().map { "\($1)  # note \($0);\n" }.joined()
  }

  /// An edit may also be there only to stop a repeat or a `STATE` that no expectation forbids.
  private func addsRepeats(_ design: LoadedGraph, to other: LoadedGraph) -> Bool {
    var options = CheckOptions(run: idealLogs)
    options.notesHarms = true
    let runs = [design, other].map { Lab.check($0, options).search?.harms ?? [] }
    let repeats = runs.map { $0.flatMap(\.harms).count(where: \.hasFixedSubject) }
    return repeats[0] > repeats[1]
  }

  @Test func remediesPassKeepCommentsAndAreMinimal() throws {
    var audit = OfferAudit()
    Law.check(Sweep.seeds(14, from: 1), minimumPercent: 33) { seed in
      let text = Self.design(seed)
      let loaded = load(text)
      guard let original = Draft(loaded) else { return .skipped("the file cannot be edited") }
      let found = plan(loaded, mostRuns: 700)
      audit.expectSameBehavior(in: found, for: loaded)
      guard !found.fixes.isEmpty else { return .skipped("no remedy") }
      let warned = Set(check(loaded).findings.map { "\($0.code) \($0.subject)" })
      func holds(_ design: LoadedGraph) -> Bool {
        let report = check(design)
        return report.verdict(failOn: .error) == .pass
          && report.findings.allSatisfy { warned.contains("\($0.code) \($0.subject)") }
      }
      for fix in found.fixes {
        let context: Comment = "seed \(seed):\n\(fix.text)"
        #expect(holds(load(fix.text)), context)
        let notes = text.split(separator: "\n").indices.map { "# note \($0);" }
        #expect(notes.allSatisfy(fix.text.contains), context)
        #expect(!found.fixes.contains { fix.isWorse(than: $0) }, context)
        // A broken saga also loses its warnings, which `holds` lets pass.
        let completesSaga = warned.contains { $0.hasPrefix("HW403") }
        for change in fix.changes where !(completesSaga && [.undo, .cancels].contains(change.kind)) {
          // An edit may also end an error of `lint` that only a full check lowers to a warning.
          let without = original.making(fix.changes.filter { $0 != change }).loaded
          let passesLint = Lab.lint(without, RuleOptions()).verdict(failOn: .error) == .pass
          guard !addsRepeats(without, to: fix.design) else { continue }
          #expect(!holds(without) || !passesLint, "\(change.kind) of \(context)")
        }
      }
      return .checked
    }
    #expect(audit.fixes > 0)
  }

  @Test func aPatchLeadsFromTheOldTextToTheNew() {
    for seed in UInt64(1)...40 {
      let (old, new) = (Self.design(seed), Self.design(seed + 2).dropLast(Int(seed % 2)))
      var lines = old.split(separator: "\n").map { $0 + "\n" }
      for hunk in FilePatch(file: "", from: Array(old.utf8), to: Array(new.utf8)).hunks.reversed() {
        lines.replaceSubrange(hunk.line - 1..<hunk.line - 1 + hunk.removed.count, with: hunk.added.map { $0[...] })
      }
      #expect(lines.joined() == new, "seed \(seed)")
    }
  }
}
