import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// Remedies that give a client library its careful settings.
extension Proposer {
  /// For each batch that outlasts its hold or its function, the largest round size that leaves a margin.
  var smallerBatches: [Proposal] {
    readers.compactMap { reading in
      let each = coupling.slowest.work[reading.handler.index] ?? reading.node.latency.typical
      let limit = min(reading.channel.hold - reading.reader.window, reading.node.maxRuntime ?? .forever)
      guard each < limit, each * Int64(reading.reader.batch) >= limit else { return nil }
      let size = [1_000, 500, 200, 100, 50, 20, 10, 5, 2].first { each * Int64($0 + ($0 + 3) / 4) < limit } ?? 1
      return [set("batch", .count(size), on: reading, .batch)]
    }
  }

  /// A record that is retried in place can block the others, so each edit also comes with a dead-letter queue.
  var retriesInPlace: [Proposal] {
    readers.flatMap { reading -> [Proposal] in
      guard reading.reader.skipsFailures || reading.reader.onError == .later else { return [] }
      var retry = set("on_error", "retry", on: reading, .retryInPlace)
      retry.assumption = Assumption(
        "the code of `\(clipped(reading.node.name))` tries a failed record again before it goes on",
        ask: "can `\(clipped(reading.node.name))` try a failed record again before it goes on?")
      let edited = Proposer(draft.making([retry]), about: [])
      let retrying = Consumption(of: reading.reader.channel, by: reading.handler, in: edited.graph)
      // Without a limit, one bad record would stop its partition, where it used to be skipped.
      let isEndless = reading.reader.limit(at: reading.node) == nil
      let parking = edited.deadLetters(for: retrying)
      return [[isEndless ? retry.costing(.lastResort) : retry]] + (parking.isEmpty ? [] : [[retry] + parking])
    }
  }

  var committedReads: [Proposal] {
    readers.filter { !index.abortedOutput(seenBy: $0.reader).isEmpty }.map {
      [set("isolation", "read_committed", on: $0, .readCommitted)]
    }
  }

  /// Few clients offer the choice, so this only takes back a `kill` that the file states.
  var requeues: [Proposal] {
    channels.filter { graph[$0].onShutdown == .kill && draft.writes("on_shutdown", of: .channel(graph[$0].name)) }
      .map { [set("on_shutdown", "requeue", on: $0, .requeue)] }
  }

  var resumptions: [Proposal] {
    nodes.filter { graph[$0].abandonsRuns }.map { node in
      var change = set("on_restart", "resume", on: node, .resume)
      change.assumption = Assumption(
        "your code finds the open runs of `\(clipped(graph[node].name))`, and resumes them",
        ask: "can your code find the open runs of `\(clipped(graph[node].name))`, and resume them?")
      return [change]
    }
  }

  /// A product's client may not wait by default, so there the file has to say that it does.
  func confirmation(of step: StepID) -> Change {
    if let channel = graph[step].verb.output, graph[channel].product != nil {
      return set("await", "true", on: step, .confirmation)
    }
    return Change(.confirmation, subject(of: step), [.remove(graph.part(step), "await")])
  }
}
