import Checking
import DesignDiff
import DesignRules
import EngineTesting
import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Reporting
import Results
import Testing

/// A rename changes nothing for a baseline or for `diff`, and hides no regression from them.
///
/// Method: names are replaced in the text of a flawed design. The gate must then say of it, and of a mutant of it, what
/// it says without the rename.
@Suite struct RenameLawTests {
  private static let options = {
    var options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions())
    options.notesWays = true
    options.isTraced = false
    options.depth = .faults
    return options
  }()

  @Test func `of random designs`() {
    Law.check(Sweep.designs(200, small: 6), minimumPercent: 50, enough: 9) { seed in
      try check(RandomFirstDraft.text(seed: seed), seed: seed)
    }
  }

  @Test func `of the library`() {
    Law.check(Sweep.sample(Files.library, small: 3), minimumPercent: 60) { name in
      let text = try Files.text(name)
      let (before, after) = (try graph(text).loaded, try graph(renaming(in: text, seed: 1)(text)).loaded)
      let diff = try #require(Lab.diff(from: before, to: after))
      guard !diff.renames.pairs.isEmpty else { return .skipped("no rename is certain") }
      // Journals and stored states know the old name.
      let others = diff.changes.map(\.change.change).filter { !$0.contains(/changes its steps|state `|scenario/) }
      #expect(others.isEmpty, "\(diff.renames.pairs)")
      return .checked
    }
  }

  private func check(_ text: String, seed: UInt64) throws -> Law.Outcome {
    let original = try report(on: text)
    guard original.verdict == .fail else { return .skipped("it passes") }
    let baseline = try Baseline.read(Baseline(of: original, file: "known.json").bytes, file: "known.json")
    func open(_ design: String) throws -> [String] {
      var checked = try report(on: design)
      baseline.apply(to: &checked)
      return checked.graphs[0].unmergedProblems.filter { $0.isOpen && $0.severity > .note }.map(\.code).sorted()
    }
    let rename = try renaming(in: text, seed: seed)
    #expect(try open(rename(text)).isEmpty, "\(rename(text))")
    let mutants = [
      text.replacing(/, key: \w+/, with: "", maxReplacements: 1),
      text.replacing(/\{effect: \w+\}/, maxReplacements: 1) { "\($0.output), \($0.output)" },
      text.replacing("dlq: true", with: "max_deliveries: 1").replacing(/, redrive: \w+/, with: ""),
    ]
    for mutant in mutants where mutant != text && Lab.load(Array(mutant.utf8), file: "test.yaml").graph != nil {
      let (plain, renamed) = (try open(mutant), try open(rename(mutant)))
      #expect(plain.allSatisfy(renamed.contains), "\(rename(mutant))")
    }
    return .checked
  }

  private func report(on text: String) throws -> Report {
    Report(command: .check, seed: 1, logs: .ideal, graphs: [Lab.check(try graph(text).loaded, Self.options)])
  }

  /// Replaces one or two names that are no words of the format, teams or schemas. The new ones sort first or last.
  private func renaming(in text: String, seed: UInt64) throws -> (String) -> String {
    var generator = SeededGenerator(seed: seed)
    let design = try graph(text).graph
    let schema = GraphReader.jsonSchema()
    let labels = design.nodes.map(\.team) + design.channels.flatMap { [$0.redrive, $0.schema] }.compactMap(\.self)
    let data = design.steps.compactMap(\.verb.ownEffect).map { design[$0] }
    let names = (design.nodes.map(\.name) + design.channels.map(\.name) + data).withoutRepeats
      .filter { $0.wholeMatch(of: /\w+/) != nil && !schema.contains("\"\($0)\"") }
      .filter { name in !labels.contains { $0.contains(name) } }
    let chosen = names.shuffled(using: &generator).prefix(1 + Int(seed % 2))
    let prefix = Bool.random(using: &generator) ? "a_" : "z_"
    return {
      $0.replacing(/[A-Za-z0-9_]+/) { chosen.contains(String($0.output)) ? prefix + $0.output : String($0.output) }
    }
  }
}
