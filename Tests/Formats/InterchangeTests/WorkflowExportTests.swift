import Foundation
import Interchange
import Testing

/// Method: a design with answers and blocks is exported as JSON, and read back with Foundation.
@Suite struct WorkflowExportTests {
  private typealias Object = [String: Any]

  @Test func `each step has its place and its settings`() throws {
    let graph = try Designs.graph(
      """
      nodes:
        bot:
          serial: {by: id, busy: replace}
          do:
            - do: [{wait: {approved: [{effect: refund}], rejected: []}, from: outside}]
              retry: 2
              within: 1h
              on_error: {timeout: [{effect: alarm}]}
      expect: {implies: [{if: refund, then: approved, always: true}], never: [alarm]}
      """)
    let root = try #require(JSONSerialization.jsonObject(with: Data(GraphJSON.bytes(of: graph))) as? Object)
    #expect(root["implies"] as? [String] == ["if refund then approved always"])
    #expect(root["neverEffects"] as? [String] == ["alarm"])
    let node = try #require((root["nodes"] as? [Object])?.first)
    #expect((node["settings"] as? [String: String])?["serial"] == "{by: id, busy: replace}")
    let steps = try #require(node["stepSettings"] as? [Object])
    #expect(steps.map { $0["under"] as? [String] } == [nil, ["do"], ["wait", "approved"], ["on_error", "timeout"]])
    let settings = steps.compactMap { $0["settings"] as? [String: String] }
    #expect(settings[0]["retry"] == "2" && settings[0]["within"] == "1h")
    #expect(settings[1]["wait"] == "[approved, rejected]" && settings[1]["from"] == "outside")
  }
}
