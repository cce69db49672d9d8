import Exploration
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// Reduces the faults of a failing run until each of them is needed, then each to the earliest and shortest that will
/// do.
struct FaultShrinker {
  let deployment: Deployment
  let seed: UInt64
  /// The way that the run goes.
  var choices = ForcedChoices.none
  let thing: SearchTally.Thing
  let load: Load
  /// Once it says stop, no further run shows the thing, and the faults stay as they are.
  var pace: () -> Pace = { .goOn }

  struct Shrunk {
    var faults: [Fault]
    var steps: Int
  }

  /// The finding with its faults reduced; nil where its run does not show it.
  static func shrink(_ finding: SearchTally.Finding, in deployment: Deployment, pace: @escaping () -> Pace)
    -> SearchTally.Finding?
  {
    let shrinker = FaultShrinker(
      deployment: deployment, seed: finding.seed, choices: finding.choices, thing: finding.thing,
      load: finding.run(in: deployment.graph).load(in: deployment.graph), pace: pace)
    guard let shrunk = shrinker.shrink(finding.faults) else { return nil }
    var smaller = finding
    smaller.faults = shrunk.faults
    smaller.steps = shrunk.steps
    return smaller
  }

  /// - Parameter faults: of a run that shows the thing.
  /// - Returns: faults none of which can be left out; nil where the run does not show it.
  func shrink(_ faults: [Fault]) -> Shrunk? {
    guard let steps = steps(under: faults) else { return nil }
    var shrunk = Shrunk(faults: faults, steps: steps)
    repeat {
      Shrinker(.earliestFirst).minimize(&shrunk.faults) { fewer in
        guard let steps = self.steps(under: fewer) else { return nil }
        shrunk.steps = steps
        return fewer
      }
    } while simplify(&shrunk)
    return shrunk
  }

  /// The length of the run under these faults; nil where it does not show the thing.
  func steps(under faults: [Fault]) -> Int? {
    var run = Execution(deployment, load: load, faults: faults, choices: choices, seed: seed)
    run.finishSkippingLoops(pace: pace)
    guard !run.isStopped else { return nil }
    let found = SearchTally.findings(in: run.judgement)
    return found.contains { $0.thing == thing } ? run.simulator.steps : nil
  }

  private func simplify(_ shrunk: inout Shrunk) -> Bool {
    var hasChanged = false
    for position in shrunk.faults.indices {
      while let simpler = simpler(shrunk, at: position) {
        shrunk = simpler
        hasChanged = true
      }
    }
    return hasChanged
  }

  private func simpler(_ shrunk: Shrunk, at position: Int) -> Shrunk? {
    let texts = FaultText(graph: deployment.graph)
    for variant in variants(of: shrunk.faults[position]) {
      var faults = shrunk.faults
      faults[position] = variant
      faults[position].text = texts.text(of: variant)
      if let steps = steps(under: faults) { return Shrunk(faults: faults, steps: steps) }
    }
    return nil
  }

  /// Each strictly simpler, the simplest first.
  private func variants(of fault: Fault) -> [Fault] {
    var variants: [Fault] = (1..<max(1, min(fault.nth, 16))).map { nth in
      var earlier = fault
      earlier.nth = nth
      return earlier
    }
    let length = fault.kind.duration
    if fault.kind.isFiniteOutage, length > .seconds(1) {
      var shorter = fault
      shorter.kind = fault.kind.lasting(.seconds(max(1, length.microseconds / 2_000_000)))
      variants.append(shorter)
    }
    return variants
  }
}
