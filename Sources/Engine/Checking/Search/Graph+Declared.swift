package import Primitives
import ProgressGraph
import Results

extension Graph {
  /// True if the file declares everything that violates an expectation in this run.
  func declaresViolations(of run: ScenarioReport) -> Bool { run.violatingCodes.allSatisfy(declares) }

  package func names(downstreamOf channel: ChannelID) -> [String] {
    let next = Dictionary(grouping: edges(), by: \.from)
    var reached: Set<Edge.End> = []
    var waiting = [Edge.End.channel(channel)]
    while let end = waiting.popLast() {
      if reached.insert(end).inserted { waiting += next[end]?.map(\.to) ?? [] }
    }
    let effects = steps.filter { reached.contains(.node(self[$0.handler].node)) }.compactMap(\.verb.ownEffect)
    return effects.map { self[$0] } + nodeIDs.filter { reached.contains(.node($0)) }.map { self[$0].name }
      + channelIDs.filter { reached.contains(.channel($0)) }.map { self[$0].name }
  }
}
