import Documents
import Infrastructure
import LabEngine
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Method: the same edits are made on a design with a shared file and citations, and on its plain spelling.
@Suite struct SharedFileEditTests {
  private static let plain = """
    nodes:
      web: {kind: client, do: [{call: shop.place, retry: 2}]}
      shop:
        handlers:
          place:
            - {write: order}
            - {send: mails}
            - {call: bank}
      mailer: {trigger: mails, do: [{effect: mail}]}
    channels:
      mails: queue
    """
  private static let design = """
    include: a.yaml
    nodes:
      web: {kind: client, do: [{call: shop.place, retry: 2}]}
    """
  private static let shared = """
    shared: true
    nodes:
      shop:
        handlers:
          place:
            source: shop.py#place
            do:
              - {write: order, source: "shop.py#place: save("}
              - {send: mails}
              - {call: bank}
      mailer: {trigger: mails, do: [{effect: mail}]}
    channels:
      mails: queue
    """

  private static func step(_ label: String) -> Change.Part { .step(node: "shop", handler: "place", label: label) }

  private static let edits: [(operations: [Change.Operation], files: [String])] = [
    ([.set(step("order"), "key", "id")], ["a.yaml"]),
    ([.set(.node("web"), "timeout", "9s"), .set(.channel("mails"), "dlq", "true")], ["d.yaml", "a.yaml"]),
    ([.group(step("order"), through: step("mails"))], ["a.yaml"]),
    ([.move(step("order"), behind: step("bank"))], ["a.yaml"]),
    ([.append(.path(["nodes", "shop", "handlers"]), "place", ["effect": "audit"])], ["a.yaml"]),
    ([.set(["expect", "once"], to: ["mail"])], ["d.yaml"]),
    (
      [.handOff(Handoff(first: step("bank"), last: step("bank"), queue: "pays", consumer: "payer", owner: "ops"))],
      ["a.yaml"]
    ),
  ]

  @Test(arguments: edits.indices) func `an edit goes to the file that has the line`(position: Int) throws {
    let (operations, files) = Self.edits[position]
    let bundle = try #require(
      SharedFiles.bundle(Array(Self.design.utf8), named: "d.yaml") { _ in Array(Self.shared.utf8) })
    let edited = try #require(Draft(Lab.load(bundle, file: "d.yaml"))?.performing(operations))
    let expected = try #require(Draft(Lab.load(Array(Self.plain.utf8), file: "d.yaml"))?.performing(operations))
    #expect(edited.graph == expected.graph && edited.patch.byFile.map(\.file) == files)
    #expect(edited.loaded.text.ranges(of: "source: ").count == 2)
  }
}
