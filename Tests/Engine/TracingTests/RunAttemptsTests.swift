import Checking
import EngineTesting
import GraphNodes
import LabEngine
import LabTesting
import MachineContract
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// Method: the attempts of every small scenario of the library are counted against the engine's own observations.
@Suite struct RunAttemptsTests {
  @Test(arguments: Sweep.table(Files.library, small: 5))
  func `every application has one successful try, and every attempt its cause`(name: String) throws {
    let graph = try #require(try Files.load(name).graph)
    let deployment = Deployment(graph, logs: .ideal)
    for scenario in graph.scenarios where scenario.load.count <= 20 {
      let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
      let run = RunAttempts(of: RunRecipe(plan: plan), in: deployment, seed: 1) { .goOn }
      let entries = try #require(run).entries
      let isEffect = { (step: StepID) in step.index < graph.steps.count && graph[step].verb.ownEffect != nil }
      let tried = entries.filter { $0.outcome == .succeeded }.compactMap(\.step).filter(isEffect)
      #expect(tried.sorted() == applications(plan, deployment).filter(isEffect).sorted(), "\(scenario.name)")
      let uncaused = entries.filter { entry in
        guard let handler = entry.handler, entry.parent == nil else { return false }
        return !graph[handler].startsItself && !graph[handler].isRepair && entry.node != graph.workflow.start
      }
      #expect(uncaused.isEmpty, "\(scenario.name)")
      let unfinished = entries.filter { entry in
        guard let step = entry.step, let attempt = entry.parent, entry.outcome == .unfinished else { return false }
        return entries[attempt].outcome == .succeeded && !graph.isLeftBehind(step)
      }
      #expect(unfinished.isEmpty, "\(scenario.name)")
    }
  }

  @Test func `the try of a transition fails only if its guard does`() throws {
    let design = """
      rows: {job: {by: id, states: [open, done]}}
      workflow: {unique: [id]}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{write: job, to: open}, {write: job, from: [done], to: open, else: []}]}
      """
    let graph = try #require(Lab.load(Array(design.utf8), file: "job.yaml").graph)
    let run = RunAttempts(of: RunRecipe(plan: .calm(of: graph)), in: Deployment(graph, logs: .ideal), seed: 1) { .goOn }
    let tries = try #require(run).entries.filter { $0.step.map { graph[$0].isTransition } == true }
    #expect(tries.map(\.outcome) == [.succeeded, .failed])
  }

  private func applications(_ plan: RunPlan, _ deployment: Deployment) -> [StepID] {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, seed: 1)
    var steps: [StepID] = []
    while run.advanceToWork(atMost: .max, pace: { .goOn }) {
      for note in run.workNotes.notes {
        if case .observed(.effect(let effect)) = note.content { steps.append(effect.step) }
        // Transitions and writes in memory are applied too, though they are no effects.
        if case .observed(.row(let write)) = note.content, write.outcome == .wrote,
          deployment.graph[write.step].isTransition || deployment.graph.rowStorage(at: write.step) == .memory
        {
          steps.append(write.step)
        }
        if case .observed(.deduplicated(_, let step)) = note.content { steps.append(step) }
      }
    }
    return steps
  }
}
