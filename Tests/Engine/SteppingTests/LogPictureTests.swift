import ClusterModel
import EngineTesting
import GraphNodes
import LabTesting
import LabWorld
import LogPictures
import Primitives
import ProgressGraph
import Simulation
import Testing

@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// Method: a queue over each protocol, with an orderer that dies while messages are on their way. After every action
/// the picture of the log is held against its machines and against every picture before it.
@Suite struct LogPictureTests {
  /// What a run's pictures have shown, and what was wrong with them.
  private struct Gallery {
    /// By position, what was drawn as committed there first.
    private(set) var committed: [UInt64: String] = [:]
    private(set) var mistakes: [String] = []
    /// The last one in which no machine was up.
    private(set) var darkest: LogPicture?
    private(set) var last: LogPicture?

    mutating func hang(_ picture: LogPicture, held: Set<String>, step: Int) {
      if picture.rows.allSatisfy({ !$0.isUp }) { darkest = picture }
      last = picture
      var shown: [UInt64: Set<String>] = [:]
      for row in picture.rows {
        for (offset, cell) in row.cells.enumerated() where cell.state != .hole && cell.state != .garbage {
          let (position, content) = (row.firstPosition + UInt64(offset), "\(cell.text)/\(cell.epoch)")
          shown[position, default: []].insert(content)
          if cell.text != "·", !held.isSuperset(of: cell.text.split(separator: ",").map(String.init)) {
            mistakes.append("s\(step): nobody holds \(content)")
          }
          guard cell.state == .committed else { continue }
          let first = committed[position] ?? content
          if first != content { mistakes.append("s\(step): \(content) is committed where \(first) was") }
          committed[position] = first
        }
      }
      for (position, content) in committed where shown[position]?.contains(content) != true {
        mistakes.append("s\(step): \(content) was committed at \(position), and is gone")
      }
    }
  }

  private func gallery(log: String, faults: [String]) throws -> Gallery {
    let (loaded, graph) = try graph(
      """
      name: pictures
      channels: {orders: {kind: queue, log: {\(log)}}}
      nodes:
        web: {kind: client, do: [{send: orders, key: order_id}]}
        worker: {trigger: orders, do: [{write: row, key: order_id}]}
      scenarios: {busy: {load: {count: 4, every: 20ms}}}
      """)
    guard case .plan(let plan) = Lab.plan(loaded, scenario: "busy", faults: faults, as: "fault") else {
      Issue.record("\(Lab.plan(loaded, scenario: "busy", faults: faults, as: "fault"))")
      return Gallery()
    }
    let deployment = Deployment(graph, logs: .replicated)
    let placement = try #require(deployment.placements.first)
    var track = LabTrack(deployment, plan, RunOptions(), tracedSteps: .max)
    var gallery = Gallery()
    repeat {
      let cluster = track.execution.simulator.cluster
      let picture = cluster.picture(of: placement, committed: track.commits.histories[0]) {
        $0.members.map(deployment.graph.word).joined(separator: ",")
      }
      let held = placement.replicas.flatMap { cluster[$0].heldRecords.map(deployment.graph.word) }
      gallery.hang(picture, held: Set(held), step: track.step)
    } while track.advance()
    return gallery
  }

  @Test(
    arguments: Sweep.table(
      [
        ("protocol: ideal", nil), ("protocol: raft", 1), ("protocol: kafka", 1), ("protocol: bookkeeper", 5),
        ("protocol: multipaxos", 4), ("protocol: virtual_log", 1),
        ("protocol: virtual_log, placement: disaggregated", 1), ("protocol: sequenced_log", 4),
        ("protocol: object_log, flush_interval: 5ms", 5),
      ], small: 2))
  func `what is drawn as committed is held, and never taken back`(_ log: String, _ orderer: Int?) throws {
    let faults = orderer.map { ["{crash: orders/log/\($0), at: 45ms, restart: 3s}"] } ?? []
    let gallery = try gallery(log: log, faults: faults)
    #expect(gallery.mistakes.prefix(3) == [])
    // Four orders, and as many acknowledgements.
    let words = gallery.committed.values.flatMap { $0.prefix { $0 != "/" }.split(separator: ",") }
    #expect((1...4).allSatisfy { number in words.contains { $0 == "order-\(number)" } }, "\(words)")
    #expect(words.count { $0 == "ack" } >= 4)
  }

  /// Its machines announce what is committed in their log, and not in the loglet.
  @Test(arguments: ["raft", "kafka"])
  func `a loglet in the log of another protocol is committed as far as a majority has it`(_ loglet: String) throws {
    let picture = try gallery(log: "protocol: virtual_log, loglet: \(loglet)", faults: []).last
    #expect(picture?.facts.first == "committed 8", "\(picture?.facts ?? [])")
  }

  @Test func `a log that forgets what it committed is seen to`() throws {
    // The leader counts only itself, and loses its disk before anybody has a copy.
    let faults = [
      "{crash: orders/log/2, at: 0s, restart: 2s}", "{crash: orders/log/3, at: 0s, restart: 2s}",
      "{crash: orders/log/1, at: 100ms, disk: wipe, restart: 60s}",
    ]
    let gallery = try gallery(log: "protocol: raft, weaken: {replication_quorum: 1}", faults: faults)
    #expect(gallery.mistakes.first?.hasSuffix("and is gone") == true)
  }

  @Test func `the committed point outlives whoever knew of it`() throws {
    // All servers stop at once: none remembers how far the log was committed.
    let faults = (1...3).map { "{crash: orders/log/\($0), at: 100ms}" }
    let gallery = try gallery(log: "protocol: raft", faults: faults)
    let picture = try #require(gallery.darkest)
    #expect(picture.facts.contains { $0.hasPrefix("committed ") && $0 != "committed 0" })
    #expect(picture.rows.contains { row in row.cells.contains { $0.state == .committed } })
  }
}
