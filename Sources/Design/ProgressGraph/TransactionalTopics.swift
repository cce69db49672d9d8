public import Primitives

/// The topics in which no producer can store a record twice.
extension Graph {
  /// True for a topic whose records all come from exactly-once jobs, and so are committed once.
  public func hasOnlyTransactionalWriters(_ channel: ChannelID) -> Bool {
    let writers = steps.filter { $0.verb.output == channel }.map { self[$0.handler].node }
    let areTransactional = writers.allSatisfy { self[$0].kind == .stream && self[$0].guarantee == .exactlyOnce }
    guard self[channel].kind == .topic, !writers.isEmpty, areTransactional else { return false }
    let isEntry = workflow.entryPoints.contains {
      if case .channel(channel, _) = $0.source { true } else { false }
    }
    return !isEntry && GraphIndex(self).channels(parkingIn: channel).isEmpty
  }
}
