import Foundation
import GraphDrawing
import Interchange
import LabEngine
import Primitives
import ProgressGraph
import Results
import Stepping
import Testing

/// Exports say what happened, in documents that their programs accept. `Scripts/check-formats` gives them to those
/// programs; here stands what they would pass over in silence: an arrow that is not drawn, a state that is another
/// run's.
@Suite struct ExportFidelityTests {
  private static let crash = "{crash: pay, after: work}"

  /// The naive design with a payment service that dies after it charged; everything in it happens.
  private func record(_ faults: [String] = [crash], design: String = Designs.naive) throws -> RunRecord {
    let loaded = Lab.load(Array(design.utf8), file: "naive.yaml")
    let graph = try #require(loaded.graph)
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "faults") else {
      throw CocoaError(.featureUnsupported)
    }
    return RunRecord(LabSession(graph, plan, RunOptions(seed: 1, logs: .ideal)), seed: 1)
  }

  private func text(_ format: ExportFormat, _ record: RunRecord) throws -> String {
    String(decoding: try #require(format.bytes(of: record)), as: UTF8.self)
  }

  // MARK: Perfetto

  /// Method: what Perfetto asks of arrows, one by one: numeric ids, in pairs, each end within a slice of its track; and
  /// slices of one track that do not overlap.
  @Test func everyArrowOfATraceIsDrawn() throws {
    let record = try record()
    let trace = try text(.trace, record)
    let root = try #require(JSONSerialization.jsonObject(with: Data(trace.utf8)) as? [String: Any])
    let events = try #require(root["traceEvents"] as? [[String: Any]])
    // The times are microseconds in any case; this is how finely they are shown.
    #expect(root["displayTimeUnit"] as? String == "ns")
    func number(_ event: [String: Any], _ key: String) -> Int { event[key] as? Int ?? -1 }
    func ofPhase(_ phase: String) -> [[String: Any]] { events.filter { $0["ph"] as? String == phase } }
    let slices = ofPhase("X")
    let starts = ofPhase("s")
    let ends = ofPhase("f")
    #expect(starts.count > 5)
    #expect(starts.map { number($0, "id") }.sorted() == ends.map { number($0, "id") }.sorted())
    #expect(Set(starts.map { number($0, "id") }).count == starts.count)
    for end in starts + ends {
      #expect(number(end, "id") > 0)
      let around = slices.filter {
        number($0, "tid") == number(end, "tid") && number($0, "pid") == number(end, "pid")
          && number($0, "ts") <= number(end, "ts") && number(end, "ts") < number($0, "ts") + number($0, "dur")
      }
      #expect(around.count == 1, "\(end)")
    }
    #expect(ends.allSatisfy { $0["bp"] as? String == "e" })
    #expect(slices.allSatisfy { number($0, "dur") >= 1 })
    #expect(ofPhase("i").contains { ($0["name"] as? String)?.contains("crashes") == true })
  }

  // MARK: ITF

  /// Method: reads the states back and compares them with those of the session, step by step.
  @Test func aTraceOfStatesIsTheRun() throws {
    let record = try record()
    let root = try #require(
      JSONSerialization.jsonObject(with: Data(text(.itf, record).utf8)) as? [String: Any])
    let variables = try #require(root["vars"] as? [String])
    let states = try #require(root["states"] as? [[String: Any]])
    var session = record.session
    #expect(states.count == session.history.tip + 1)
    for (step, state) in states.enumerated() {
      #expect(Set(state.keys) == Set(variables + ["#meta"]))
      #expect((state["#meta"] as? [String: Int])?["index"] == step)
      #expect((state["step"] as? [String: String])?["#bigint"] == "\(step)")
      session.go(to: step)
      let health = try #require((state["health"] as? [String: [[String]]])?["#map"])
      #expect(health.first { $0[0] == "pay" }?[1] == session.moment.nodes[3].health.rawValue)
      #expect((state["inFlight"] as? [Any])?.count == session.moment.inFlight.count)
    }
  }

  // MARK: Pictures

  @Test func aSequenceDiagramTellsWhatHappened() throws {
    let lines = try text(.mermaid, record()).split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
    #expect(lines.first == "sequenceDiagram")
    #expect(lines.prefix(6).dropFirst().allSatisfy { $0.hasPrefix("participant ") })
    let form = /(?:[a-z]+(?:->>|-->>|--\)|-x|--x)[a-z]+: .+|Note over [a-z]+(?:,[a-z]+)?: .+|participant [a-z]+ as .+)/
    for line in lines.dropFirst() { #expect(line.wholeMatch(of: form) != nil, "\(line)") }
    let told = ["shop->>pay: call web-1", "Note over pay: performs charge for web-1", "Note over pay: crashes"]
    let places = told.compactMap { lines.firstIndex(of: $0) }
    #expect(places.count == 3 && places == places.sorted(), "\(lines)")
    #expect(lines.contains("Note over pay: performs charge for web-1: second time"))
  }

  @Test func `a diagram shows the answers that were given and taken`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow}]}
        flow:
          work: durable
          do: [{reply: started}, {call: bank, is: {declined: [{wait: approved, from: outside}]}}]
        bank: {do: [{reply: declined}]}
      """
    let diagram = try text(.mermaid, record([], design: design))
    #expect(diagram.contains("bank-->>flow: declined web-1") && !diagram.contains(": ok"))
    #expect(diagram.contains("Note over flow: takes the branch for the reply declined"))
    #expect(diagram.contains("Note over flow: continues after approved"))
    let plain = design.replacing(", is: {declined: [{wait: approved, from: outside}]}", with: "")
    #expect(try text(.mermaid, record([], design: plain)).contains("bank-->>flow: ok web-1"))
  }

  @Test func aLostMessageIsACross() throws {
    let lines = try text(.mermaid, record(["{drop: shop -> pay}"]))
    #expect(lines.contains("shop-xpay: call web-1"))
  }

  @Test(arguments: ExportFormat.allCases.filter { $0 != .token })
  func hostileNamesAndEqualRunsGiveEqualDocuments(_ format: ExportFormat) throws {
    let one = try text(format, record([], design: Designs.hostile))
    #expect(try one == text(format, record([], design: Designs.hostile)))
    switch format {
    case .svg: #expect(try XMLDocumentCheck.names(in: one).contains("desc"))
    case .dot:
      let read = DesignImport([DesignImport.File(name: "run.dot", bytes: Array(one.utf8))], from: .dot)
      #expect(read.text != nil, "\(read.remarks)")
    case .json, .trace, .itf, .otlp:
      #expect(try JSONSerialization.jsonObject(with: Data(one.utf8)) is [String: Any])
    case .mermaid, .token: #expect(!one.contains("<script"))
    case .text: #expect(!one.unicodeScalars.contains { $0 != "\n" && $0.properties.generalCategory == .control })
    }
  }
}
