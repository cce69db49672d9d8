import Explaining
import GraphDrawing
import Primitives
import ProgressGraph
import Reporting
import Results

extension StorySteps {
  init(of story: Story, _ chain: CausalChain, in graph: Graph) {
    self.init()
    // The deployment adds steps of its own, such as the relay of an outbox.
    func place(of site: StepID?) -> Edge.End? {
      site.flatMap { $0.index < graph.steps.count ? .node(graph[graph[$0].handler].node) : nil }
    }
    let roots = Set(([chain.root] + chain.links.map { chain.trace[$0.position].root }).compactMap(\.self))
    let events = chain.trace.filter { $0.root.map(roots.contains) == true && place(of: $0.site) != nil }
    lines = story.lines.map { $0.place != nil && place(of: $0.site) == $0.place ? $0.site : nil }
    before = zip(story.lines, lines).filter { $1 == nil && $0.kind == .fault }.compactMap { line, _ in
      events.last { $0.step <= line.step && place(of: $0.site) == line.place }?.site
    }
    taken = (events.compactMap(\.site) + lines.compactMap(\.self)).withoutRepeats
    rows = (lines.compactMap(\.self) + taken).compactMap { graph[$0].row?.declared }.withoutRepeats
    let uses = events.filter { $0.root == chain.root && $0.attempt != nil }
    rowKeys = graph.rows.map { row in
      uses.last { $0.site.flatMap { graph[$0].row?.declared }.map { graph.rows[$0].field } == row.field }?.key
    }
  }
}
