import Documents
import Foundation
import GraphFile
import LabTesting
import Primitives
import ProgressGraph
import Testing

/// Method: the real program in a copy of each folder of `Tests/Templates`, against every field of its `expect.json`.
struct TemplateCaseTests {
  private static let folder = LabTesting.Repository.path("Tests/Templates")
  private static let fields = "about check exit nodes channels started_by findings never absent named sources"

  @Test(arguments: Sweep.table(try FileManager.default.contentsOfDirectory(atPath: folder).sorted(), small: 3))
  func `a case holds`(_ name: String) throws {
    let scratch = try Folder()
    let copy = scratch.url.appendingPathComponent("case")
    try FileManager.default.copyItem(atPath: "\(Self.folder)/\(name)", toPath: copy.path)
    let expected = try document(scratch.text("case/expect.json"))
    try FileManager.default.removeItem(at: copy.appendingPathComponent("expect.json"))
    #expect(expected.entries().map(\.name).filter { !Self.fields.pieces(" ").contains($0) } == [])

    let arguments = expected["check"]?.texts ?? []
    let check = try Program.run(["check"] + arguments + ["--format", "json"], in: copy)
    #expect(String(check.status) == expected["exit"]?.text)
    #expect(ReportedCase(try document(check.output)).mismatches(with: expected) == [])

    var source = try #require(arguments.first)
    if source == "headway.yaml" {
      source = try #require(document(scratch.text("case/headway.yaml")).all("from").first?.text)
    }
    let graph = try #require(GraphReader.decode(Program.run(["import", source], in: copy).output, file: source).graph)
    #expect(ImportedCase(graph: graph).mismatches(with: expected) == [])
  }

  private func document(_ text: String) throws -> Item {
    try #require(YamlDocument.readForeign(Array(text.utf8), file: "case").document)
  }
}

/// The JSON report of a case, for the fields `findings`, `never` and `named`.
private struct ReportedCase {
  private var entries: [Item] = []
  private var violations: [Item] = []

  init(_ report: Item) {
    for graph in report.all("graphs") {
      let open = (graph.all("findings") + graph.all("diagnostics")).filter { $0["suppressed"]?.isOn != true }
      entries += open.map { $0.merged(over: graph.map(["file": graph["file"]])) }
      violations += graph.all("search", "violations").filter { $0["declared"]?.isOn != true }
    }
  }

  func mismatches(with expected: Item) -> [String] {
    let missed = expected.all("findings").filter { wanted in
      !entries.contains {
        wanted.all("code").map(\.text).contains(code(of: $0)) && $0["severity"]?.text == wanted["grade"]?.text
          && stands($0, at: wanted) && (wanted["guess"]?.isOn != true || $0["guess"]?.isOn == true)
      }
    }
    let problems = entries.filter { $0["severity"]?.text != "note" } + violations
    let forbidden = expected.all("never").filter { never in
      problems.contains {
        code(of: $0) == (never["code"] ?? never).text && (never.text != nil || stands($0, at: never))
      }
    }
    let unnamed = expected.all("named").filter { wanted in
      !entries.contains { $0["message"]?.text?.contains(wanted["text"]?.text ?? "") == true && stands($0, at: wanted) }
    }
    return missed.map { "no " + FlowText.text(of: $0.without("why")) }
      + forbidden.map { "reported: " + FlowText.text(of: $0) } + unnamed.map { "no note " + FlowText.text(of: $0) }
  }

  private func code(of entry: Item) -> String? { (entry.at("rule") ?? entry["code"])?.text }

  private func stands(_ entry: Item, at wanted: Item) -> Bool {
    wanted.all("at").contains { place in
      let lines = place.all("lines").compactMap(\.wholeNumber)
      return entry["file"]?.text?.pieces("/").last == place["file"]?.text
        && (lines[0]...lines[1]).contains(entry["line"]?.wholeNumber ?? 0)
    }
  }
}

/// The design that `import` prints for a case, for the fields `nodes`, `channels`, `started_by` and `absent`.
private struct ImportedCase {
  private typealias Values = [String: String?]

  let graph: Graph

  func mismatches(with expected: Item) -> [String] {
    let nodes = expected.entries("nodes").filter { wanted in
      !graph.nodes.contains { $0.name == wanted.name && fits(values(of: $0), wanted.value) }
    }
    let channels = expected.entries("channels").filter { wanted in
      !graph.channels.contains { $0.name == wanted.name && fits(values(of: $0), wanted.value) }
    }
    let starts = expected.entries("started_by").flatMap { node in
      let found = starters(of: node.name)
      return node.value.entries().filter { wanted in !found.contains { $0 == wanted.name && fits($1, wanted.value) } }
        .map { "\(node.name) is not started by \($0.name) \(FlowText.text(of: $0.value))" }
    }
    let present = (graph.nodes.map(\.name) + graph.channels.map(\.name)).filter(
      (expected["absent"]?.texts ?? []).contains)
    return (nodes + channels).map { "no \($0.name) \(FlowText.text(of: $0.value))" } + starts
      + present.map { "\($0) is in the design" }
  }

  /// A list stands for any of its values, except under `from`. A key that has no value here never fits.
  private func fits(_ values: Values, _ wanted: Item) -> Bool {
    wanted.entries().allSatisfy { pair in
      let choices = pair.name == "from" ? [pair.value.texts.sorted().joined(separator: " ")] : pair.value.texts
      return choices.contains { values[pair.name] == (try? TypedDuration($0).length).map(text) ?? $0 }
    }
  }

  private func text(_ duration: SimDuration) -> String { "\(duration.microseconds)us" }

  private func values(of node: Node) -> Values {
    [
      "kind": node.kind.rawValue, "engine": node.engine, "max_runtime": node.maxRuntime.map(text),
      "concurrency": String(node.concurrency),
    ]
  }

  private func values(of channel: Channel) -> Values {
    [
      "kind": channel.kind.rawValue, "lease": text(channel.lease), "fifo": String(channel.isFifo),
      "retention": channel.retention.map(text), "max_deliveries": channel.maxDeliveries.map(String.init),
      "dlq": channel.deadLetters.map { graph[$0].name } ?? "false",
      "from": channel.subscriptions.map { graph[$0].name }.sorted().joined(separator: " "),
    ]
  }

  /// The channels and callers that start a node. What feeds Lambda's own queue of events counts too.
  private func starters(of name: String) -> [(String, Values)] {
    let handlers = graph.nodes.filter { $0.name == name }.flatMap(\.handlers)
    let readers = handlers.flatMap { handler in graph[handler].channels.map { graph.reader(handler, of: $0) } }
    let channels = readers.flatMap { reader -> [(String, Values)] in
      let values: Values = [
        "batch": String(reader.batch), "window": text(reader.window), "partial": reader.partial.rawValue,
        "max_deliveries": reader.maxDeliveries.map(String.init),
        "dlq": reader.deadLetters.map { graph[$0].name } ?? "false",
      ]
      let channel = graph[reader.channel]
      let senders = graph.steps.filter {
        if case .send(let send) = $0.verb { send.channel == reader.channel } else { false }
      }
      let feeders = channel.subscriptions.map { graph[$0].name } + senders.map(owner)
      return ([channel.name] + (channel.name.hasSuffix(".async") ? feeders : [])).map { ($0, values) }
    }
    let callers = graph.steps.compactMap { step -> (String, Values)? in
      guard case .call(let call) = step.verb, handlers.contains(call.handler) else { return nil }
      let retry =
        if case .times(let count) = call.policy.byKind?.failed ?? call.retry ?? .times(0) { "\(count)" } else {
          "forever"
        }
      return (owner(of: step), ["retry": retry, "timeout": text(call.timeout)])
    }
    return channels + callers
  }

  private func owner(of step: Step) -> String { graph[graph[step.handler].node].name }
}
