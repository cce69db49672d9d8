import CouplingAnalysis
import Primitives
import ProgressGraph
import Testing

/// For how long work can come again, added up by hand for each way to ask.
@Suite struct RedriveHorizonTests {
  private func horizon(_ nodes: String, channels: String = "{}") throws -> SimDuration? {
    let web = "web: {kind: client, do: [{call: a, timeout: 2s}]}"
    let report = try coupling("channels: \(channels)\nnodes:\n  \(web)\n\(nodes)")
    return try report.redrive[#require(report.graph[report.node("last")].handlers.first)]
  }

  @Test func `a call is asked for as long as its attempts and pauses take`() throws {
    #expect(try horizon("  a: {do: [{call: last}]}\n  last: {do: [{write: x}]}") == .zero)
    // Three attempts of 5s, and pauses of 1s and 2s.
    let retried = "  a: {do: [{call: last, timeout: 5s, retry: 2, backoff: 1s}]}\n  last: {do: [{write: x}]}"
    #expect(try horizon(retried) == .seconds(18))
    #expect(try horizon(retried.replacing("retry: 2", with: "retry: forever")) == nil)
    #expect(try horizon("  a: {work: durable, do: [{call: last}]}\n  last: {do: [{write: x}]}") == nil)
  }

  @Test func `a channel delivers until its deliveries or its retention end`() throws {
    let nodes = "  a: {do: [{send: jobs}]}\n  last: {trigger: jobs, do: [{write: x}]}"
    #expect(try horizon(nodes, channels: "{jobs: {kind: queue, retention: 3h}}") == .hours(3))
    let parked = "{jobs: {kind: queue, retention: 3h, lease: 1m, dlq: true, max_deliveries: 4}}"
    #expect(try horizon(nodes, channels: parked) == .seconds(240))
    // Whoever puts dead letters back has as much time as the queue gives.
    #expect(try horizon(nodes, channels: parked.replacing("4}", with: "4, redrive: ops}")) == .hours(3))
    #expect(try horizon(nodes + "\n  ops: {trigger: jobs.dlq, do: [{write: y}]}", channels: parked) == .hours(3))
    #expect(try horizon(nodes.replacing("jobs, do", with: "jobs, ack: before, do"), channels: parked) == .zero)
  }

  @Test func `what asks again adds up on the way down`() throws {
    let nodes = """
        a: {do: [{send: jobs}]}
        b: {trigger: jobs, do: [{call: last, timeout: 5s, retry: 1, backoff: 1s}]}
        last: {do: [{write: x}]}
      """
    let jobs = "{jobs: {kind: queue, lease: 1m, dlq: true, max_deliveries: 4}}"
    #expect(try horizon(nodes, channels: jobs) == .seconds(240 + 11))
  }
}
