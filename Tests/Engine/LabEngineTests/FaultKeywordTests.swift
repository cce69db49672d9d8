import GraphFile
import Primitives
import ProgressGraph
import Results
import Testing

@testable import LabEngine

/// Method: examples of every keyword are read and printed, and their description is compared with the manual.
@Suite struct FaultKeywordTests {
  private let graph: Graph

  init() throws {
    let text = """
      channels: {jobs: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        flow: {trigger: jobs, work: durable, do: [{call: pay}, {effect: mail}]}
        pay: {instances: 2, do: [{effect: charge}]}
      """
    graph = try #require(Lab.load(Array(text.utf8), file: "design.yaml").graph)
  }

  private func read(_ text: String) throws -> Fault { try GraphReader.decodeFault(text, in: graph).get() }

  /// What follows the keyword, as it is printed.
  private func examples(of keyword: FaultKeyword) -> [String] {
    switch keyword {
    case .crash:
      [
        "pay/2, during: charge, restart: 3s, nth: 2", "jobs/log/1, at: 5ms, restart: never, disk: wipe",
        "flow/journal/2, after: mail, restart: 1s, disk: lose_unsynced",
      ]
    case .pause: ["pay, before: work, for: 3s", "jobs/broker, at: 1s, for: 1500us"]
    case .down: ["pay, at: 0s, for: 1h", "pay/1, after: mail, for: 3s"]
    case .slow, .skew: ["pay, at: 1s, by: 2s, for: 3s"]
    case .deploy: ["pay, at: 1s, grace: 5s", "flow, after: work, grace: 30s, changes: mail"]
    case .partition: ["[flow, pay], at: 1s, for: 3s", "flow -> jobs, before: mail, for: 3s"]
    case .drop: ["flow -> pay", "jobs, nth: 3", "pay/charge", "flow/mail, nth: 2"]
    case .duplicate, .reorder: ["flow -> pay", "jobs, nth: 3"]
    case .delay: ["pay -> flow, by: 2s", "jobs, by: 1m, nth: 2"]
    case .poison: ["pay/charge", "flow/mail, nth: 2"]
    case .hold: ["jobs/broker, until: work", "pay, before: charge, until: flow/mail, times: 2, nth: 2"]
    case .redrive: ["jobs", "jobs, at: 1m"]
    }
  }

  @Test(arguments: FaultKeyword.allCases)
  func `a fault is printed as it was read`(keyword: FaultKeyword) throws {
    let texts = FaultText(graph: graph)
    for example in examples(of: keyword) {
      let text = "{\(keyword.rawValue): \(example)}"
      let fault = try read(text)
      #expect(fault.kind.keyword == keyword)
      #expect(texts.text(of: fault) == text)
      #expect(texts.named(fault).bound(in: graph) == fault)
      #expect(fault.kind.mapped(node: \.self, channel: \.self, step: \.self) == fault.kind)
      #expect((fault.kind.lasting(.seconds(77)).duration == .seconds(77)) == keyword.has(.outage), "\(text)")
    }
  }

  @Test func `the words of under are those of the manual`() {
    let words = "crash pause down slow skew deploy partition drop duplicate delay reorder race long_outage poison"
    #expect(words.split(separator: " ").map { FaultCondition(rawValue: String($0)) } == FaultCondition.allCases)
    #expect(FaultCondition(rawValue: "hold") == nil && FaultCondition(rawValue: "redrive") == nil)
  }
}
