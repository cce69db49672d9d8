import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Tracing

/// Steers the choices of a run by a trace: the branch of each decision, and which attempts fail at their start.
///
/// A plan names choices by their ordinal, which every fault can shift. So a run is made, corrected and made again.
struct SeenBranches {
  private struct Sighting {
    let branch: Int
    let attempt: Int?
  }

  private let outline: TraceOutline
  /// Indexed by step: the option that it needs of each decision.
  private let branches: [[StepID: Int]]
  /// For each `choose`, the tries of its steps in the order of their starts. For lookup only.
  private var sightings: [StepID: [Sighting]] = [:]
  /// For each node, whether each of its attempts failed before any step succeeded. For lookup only.
  private var failures: [NodeID: [Bool]] = [:]

  init(_ outline: TraceOutline) {
    let graph = outline.graph
    self.outline = outline
    branches = graph.stepIDs.map { step in
      var around: [StepID: Int] = [:]
      for block in graph.blocks(around: step).prefix(while: { $0.kind != .compensation }) {
        for (decision, option) in graph.options(leadingTo: block) { around[decision] = option }
      }
      return around
    }
    for event in outline.byStart where outline.isPossible[event] {
      if let step = outline.steps(of: event).first {
        for choose in branches[step.index].keys.sorted() {
          guard let branch = branches[step.index][choose] else { continue }
          sightings[choose, default: []].append(Sighting(branch: branch, attempt: outline.events[event].parent))
        }
      } else if let node = outline.node(of: event) {
        failures[node, default: []].append(outline.events[event].result == .failed && outline.children[event].isEmpty)
      }
    }
  }

  /// The choices for the next run; the same ones if this run has decided as the trace did.
  func corrected(_ choices: ForcedChoices, after log: ChoiceLog, _ entries: [RunAttempts.Entry]) -> ForcedChoices {
    var choices = choices
    var draws: [NodeID: Int] = [:]
    var cursors: [StepID: Int] = [:]
    for choice in log.choices {
      var wanted: Int?
      if let (step, turn, root) = choice.decision {
        var done = entries[..<choice.entries].count { entry in
          guard entry.root == root, let tried = entry.step, branches[tried.index][step] != nil else { return false }
          return outline.seen.visibleSteps.contains(tried) && entry.outcome != .discarded
        }
        // Strands all decide before any of them has done a step.
        if !outline.keepsOrder[step.index] { done = max(done, cursors[step] ?? 0) }
        cursors[step] = done + 1
        wanted = option(of: step, turn: turn, after: done)
      } else if let node = choice.node {
        wanted = failures[node]?.dropFirst(draws[node] ?? 0).first == true ? 1 : 0
        draws[node, default: 0] += 1
      }
      if let wanted, wanted != choice.option { choices[choice.ordinal] = wanted }
    }
    return choices
  }

  /// - Parameter done: how many of the sightings the run has behind it.
  private func option(of step: StepID, turn: Int, after done: Int) -> Int? {
    let all = sightings[step] ?? []
    if done < all.count, turn <= 1 || done == 0 || all[done].attempt == all[done - 1].attempt {
      return all[done].branch
    }
    let silent = outline.graph.optionNames(at: step).indices.prefix(outline.graph.inlineBlocks(of: step).count).filter {
      branch in
      !outline.graph.stepIDs.contains { branches[$0.index][step] == branch && outline.seen.visibleSteps.contains($0) }
    }
    guard case .choose(let choose) = outline.graph[step].verb else { return silent.first }
    // An empty branch ends a loop. A loop that has none ends by an option beyond its branches.
    let empty = silent.first { choose.branches[$0].steps.isEmpty }
    return empty ?? (turn > 1 ? choose.branches.count : silent.first)
  }
}

extension Graph {
  /// The decisions that send a run into this block, each with its option.
  fileprivate func options(leadingTo block: Block) -> [(StepID, Int)] {
    let verb = self[block.owner].verb
    if verb.isDecision {
      let option = block.kind == .fallback ? responses(at: block.owner).firstIndex(of: .silence) : block.position
      return option.map { [(block.owner, $0)] } ?? []
    }
    // An arm of `is` needs the decisions that lead its callee to that reply.
    guard let callee = verb.callee, block.kind == .alternative else { return [] }
    let replies = stepIDs.filter {
      self[$0].handler == callee && self[$0].verb == .reply(value: verb.arms[block.position].name)
    }
    guard replies.count == 1 else { return [] }
    return blocks(around: replies[0]).filter { $0.kind != .compensation && self[$0.owner].verb.isDecision }.flatMap(
      options(leadingTo:))
  }
}

/// The choices of a run, numbered as `ForcedChoices` numbers them.
struct ChoiceLog {
  struct Choice {
    let ordinal: Int
    let option: Int
    let node: NodeID?
    /// How many entries the run had by then.
    let entries: Int
    /// Nil for the draw of whether an attempt fails.
    var decision: (step: StepID, turn: Int, root: UInt64)?
  }

  private(set) var choices: [Choice] = []
  private var asked: [(machine: MachineID, serial: UInt32)] = []

  /// Takes in the last action of the run, before which the run had so many entries.
  mutating func record(_ run: Execution, entries: Int) {
    for note in run.workNotes.notes {
      switch note.content {
      case .asks(let serial): asked.append((note.machine, serial))
      case .decides(let serial, let option):
        let ordinal = (asked.lastIndex { $0 == (note.machine, serial) } ?? 0) + 1
        let node = run.deployment.node(at: note.machine)
        choices.append(Choice(ordinal: ordinal, option: option, node: node, entries: entries))
      case .observed(.chose(let work, let step, _, let turn)):
        choices[choices.count - 1].decision = (step, turn, work.root)
      case .observed, .shortCircuited, .crashed, .waits, .wakes: break
      }
    }
  }
}
