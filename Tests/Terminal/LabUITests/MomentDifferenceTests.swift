import LabEngine
import LabGraph
import LabTesting
import LogPictures
import Primitives
import ProgressGraph
import Reporting
import Screen
import SessionText
import Stepping
import Testing
import Tracing

@testable import LabUI

/// What changed is visible. A step marks what it changed in every pane, the inspector tells old and new,
/// and any two steps can be compared.
@Suite struct MomentDifferenceTests {
  private func session(seed: UInt64) throws -> LabSession {
    var design = RandomGraph(seed: seed)
    let graph = try #require(Lab.load(Array(design.text().utf8), file: "fuzz.yaml").graph, "seed \(seed)")
    let plan = try #require(Lab.plan(graph, scenario: "fuzz", faults: []))
    return LabSession(graph, plan, RunOptions(seed: seed))
  }

  /// Everything that is known at a moment, by where it stands.
  private func known(_ moment: LabMoment, in graph: Graph) -> [String: String] {
    var known: [String: String] = [:]
    for place in graph.nodeIDs.map(Edge.End.node) + graph.channelIDs.map(Edge.End.channel) {
      for fact in moment[place].facts {
        // An event goes by what happened and how often, and not by its step.
        var key = "\(graph.name(of: place))|\(fact.event == nil ? fact.label : fact.value)"
        while fact.event != nil, known[key] != nil { key += "+" }
        known[key] = fact.event == nil ? fact.value : "happened"
      }
    }
    for log in moment.logs {
      for row in log.picture.rows {
        known["log|\(log.name)|\(row.name)"] = "\(row.role) \(row.isUp) \(row.isPaused) \(row.facts)"
        for (place, cell) in zip(row.places, row.cells) {
          known["log|\(log.name)|\(row.name)|\(place)"] = "\(cell)"
        }
      }
      if !log.picture.facts.isEmpty { known["log|\(log.name)"] = "\(log.picture.facts)" }
    }
    for property in moment.properties {
      // Two anomalies of one name are two things to know.
      let count = known.keys.count { $0.hasPrefix("property|\(property.name)|") }
      known["property|\(property.name)|\(count)"] = "\(property.verdict) \(property.detail)"
    }
    return known
  }

  /// Method: two random steps of each of 40 random runs; the list must have as many lines as a comparison of
  /// dictionaries finds differences, and each node's and channel's line must have the values of both.
  @Test func theListIsTheDifferenceOfTheStates() throws {
    var found = 0
    for seed in 0..<40 as Range<UInt64> {
      let session = try session(seed: seed)
      let graph = session.graph
      var chance = SeededGenerator(seed: seed)
      let steps = (0..<2).map { _ in Int.random(in: 0...session.history.tip, using: &chance) }
      let (old, new) = (
        session.moment(at: LabPoint(branch: 0, step: steps[0])), session.moment(at: LabPoint(branch: 0, step: steps[1]))
      )
      let (before, after) = (known(old, in: graph), known(new, in: graph))
      let differing = Set(before.keys).union(after.keys).filter { before[$0] ?? "" != after[$0] ?? "" }
      let changes = MomentDifference(from: old, to: new, in: graph).changes
      #expect(changes.count == differing.count, "seed \(seed), steps \(steps)")
      for change in changes {
        guard case .place = change.subject, ![change.before, change.after].contains("happened") else { continue }
        let key = "\(change.name)|\(change.label)"
        #expect(change.before == before[key] ?? "" && change.after == after[key] ?? "", "seed \(seed), \(key)")
      }
      found += changes.count
    }
    #expect(found > 400)
  }

  /// Method: at random steps, the names that the list of places marks are those of which a fact differs from the step
  /// before; a log marks the replicas whose row differs.
  @Test func whatAStepChangedIsMarked() throws {
    var marks = 0
    for seed in 0..<20 as Range<UInt64> {
      let session = try session(seed: seed)
      let graph = session.graph
      var chance = SeededGenerator(seed: seed)
      let step = Int.random(in: 1...max(1, session.history.tip), using: &chance)
      let (old, new) = (
        session.moment(at: LabPoint(branch: 0, step: step - 1)), session.moment(at: LabPoint(branch: 0, step: step))
      )
      for place in graph.nodeIDs.map(Edge.End.node) + graph.channelIDs.map(Edge.End.channel) {
        let words = { (moment: LabMoment) in moment[place].facts.map { "\($0.label) \($0.value)" } }
        let differs = words(old) != words(new)
        #expect(new[place].facts.contains { $0.before != nil } == differs, "seed \(seed), step \(step), \(place)")
        marks += differs ? 1 : 0
      }
      for (before, after) in zip(old.logs, new.logs) {
        for (older, newer) in zip(before.picture.rows, after.picture.rows) {
          let isTold = after.picture.hasChanged(newer, since: after.before)
          #expect(isTold == (newer != older), "seed \(seed), step \(step), \(after.name)")
        }
      }
    }
    #expect(marks > 10)
  }
}
