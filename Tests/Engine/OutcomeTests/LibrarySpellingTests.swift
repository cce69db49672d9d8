import Checking
import Documents
import EngineTesting
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// The laws of docs/judge.md#laws-of-spelling that an edit of the text can apply to any design.
///
/// Method: each design of the library is checked before and after the edit, with single faults.
@Suite struct LibrarySpellingTests {
  @Test func `a read that decides nothing changes no verdict in the library`() {
    compare(minimumPercent: 60) { text, graph in
      let row = YamlValue.verbatim("{by: probe_id, states: [active, blocked], initial: active}")
      if graph.rows.isEmpty {
        try text.set(["rows"], to: .map([.init(key: "probe", value: row)]))
      } else {
        try text.set(["rows", "probe"], to: row)
      }
      // A scenario counts on the times of its steps.
      if !graph.scenarios.isEmpty { try text.remove(["scenarios"]) }
      let readers = graph.nodes.filter { $0.kind != .stream && $0.kind != .client }.count { node in
        let step = YamlValue.verbatim("{read: probe, is: {blocked: [{stop: blocked}]}}")
        return (try? text.append(step, to: ["nodes", node.name, "do"])) != nil
      }
      return readers > 0
    }
  }

  @Test func `stating the inferred fields changes no verdict in the library`() {
    let names = Files.library.filter { name in
      (try? Files.load(name).graph)?.expectations.oncePerValue.contains { !$0.isStated } == true
    }
    compare(Sweep.sample(names, small: 5), minimumPercent: 20) { text, graph in
      let expected = graph.expectations
      let entries = expected.once.map { name in
        expected.countingField(of: name).map { "{\(graph[name]): \(graph[$0])}" } ?? graph[name]
      }
      try text.set(["expect", "once"], to: .list(entries.map(YamlValue.verbatim)))
      return true
    }
  }

  /// - Parameter edit: returns false if it does not apply.
  private func compare(
    _ names: [String] = Sweep.sample(Files.library, small: 5), minimumPercent: Int,
    _ edit: (inout YamlText, Graph) throws -> Bool
  ) {
    Law.check(names, minimumPercent: minimumPercent) { name in
      let original = try Files.load(name)
      var text = try YamlText(Array(try Files.text(name).utf8))
      guard try edit(&text, try #require(original.graph)), case let edited = Lab.load(text.bytes, file: name),
        edited.graph != nil
      else { return .skipped("the edit does not apply") }
      guard let before = broken(in: original), let after = broken(in: edited) else { return .skipped("too many runs") }
      #expect(before == after, "\(name)")
      return .checked
    }
  }

  /// The expectations that the search breaks, without their fields. The laws leave out the implied group of a handler:
  /// a further step can fail, and leave that half done.
  private func broken(in loaded: LoadedGraph) -> Set<String>? {
    var options = CheckOptions(run: RunOptions(logs: .ideal))
    (options.isTraced, options.studiesOutages, options.skipsRaces) = (false, false, true)
    options.omittedScenarios = Set(loaded.graph?.scenarios.map(\.name) ?? [])
    let report = Lab.check(loaded, options) { $0.tried < 5_000 ? .goOn : .stop }
    guard let search = report.search, search.runs < 5_000 else { return nil }
    let names = search.violations.flatMap(\.expectations).filter { !$0.hasPrefix("all_or_none") || $0.contains(",") }
    return Set(names.map { $0.replacing(#/ by \w+$/#, with: "") })
  }
}
