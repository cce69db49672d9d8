import Foundation
import Interchange
import LabEngine
import ProgressGraph
import Results
import Stepping
import Testing

/// Method: small designs are exported, read back with Foundation, and compared as trees of names and errors.
@Suite struct OTLPExportTests {
  private typealias Object = [String: Any]

  private static let web = "web: {kind: client, do: [{call: shop, timeout: 1s, retry: 1}]}"
  private static let queue = "shop: {do: [{send: jobs}]}, worker: {trigger: jobs, do: [{effect: mail}]}"

  private func request(_ nodes: String, _ jobs: String?, _ faults: [String]) throws -> (LoadedGraph, RunPlan) {
    let text = "nodes: {\(Self.web), \(nodes)}\n" + (jobs.map { "channels: {jobs: {\($0)}}" } ?? "")
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: faults, as: "faults")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    return (loaded, try #require(plan, "\(request)"))
  }

  private func tree(_ nodes: String, jobs: String? = nil, _ faults: String..., style: SpanStyle = .parent) throws
    -> String
  {
    let (loaded, plan) = try request(nodes, jobs, faults)
    let lines = OTLPExport.bytes(of: loaded, plan, RunOptions(), style: style).split(separator: 10)
    var spans = try lines.map { try #require(JSONSerialization.jsonObject(with: Data($0)) as? Object) }
    for key in ["resourceSpans", "scopeSpans", "spans"] { spans = spans.flatMap { $0[key] as? [Object] ?? [] } }
    spans.sort { $0["startTimeUnixNano"] as? String ?? "" < $1["startTimeUnixNano"] as? String ?? "" }
    return tree(below: nil, in: spans)
  }

  /// `name!error(children)`, with `^` before a span that has a link.
  private func tree(below parent: String?, in spans: [Object]) -> String {
    spans.filter { $0["parentSpanId"] as? String == parent }.map { span in
      let attribute = (span["attributes"] as? [Object])?.first { $0["key"] as? String == "error.type" }
      let error = (attribute?["value"] as? [String: String])?["stringValue"].map { "!\($0)" } ?? ""
      let children = tree(below: span["spanId"] as? String, in: spans)
      let name = (span["links"] == nil ? "" : "^") + (span["name"] as? String ?? "")
      return name + error + (children.isEmpty ? "" : "(\(children))")
    }.joined(separator: ", ")
  }

  @Test func `overlapping attempts at one request keep their own steps`() throws {
    let shop = "shop: {concurrency: 2, do: [{compute: x, takes: 2s}, {each: 2, do: [{call: pay}]}]}"
    let attempt = "shop!timeout(shop(pay(pay), pay(pay)))"
    #expect(try tree(shop) == "web!failed(\(attempt), \(attempt))")
  }

  @Test func `a transaction sends after its commit, and commits once`() throws {
    let shop = "shop: {work: transactional, do: [{tx: [{send: jobs}, {write: order}]}]}"
    let committed = "shop(INSERT order, COMMIT, send jobs)"
    #expect(try tree(shop, "{drop: shop -> web}") == "web(shop!timeout(\(committed)), shop(shop(INSERT order)))")
    #expect(try tree(shop, "{crash: shop, after: order}") == "web(shop!timeout(shop!crash), shop(\(committed)))")
  }

  @Test(arguments: [("", true), (", in: shop", false), (", in: shop, memory: true", false)])
  func `only a row of the database has statements`(keys: String, hasStatements: Bool) throws {
    let text = """
      rows: {seen: {by: id\(keys)}}
      nodes: {\(Self.web), shop: {work: durable, do: [{read: seen}, {write: seen}]}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: [], as: "faults")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    let bytes = OTLPExport.bytes(of: loaded, try #require(plan), RunOptions(), style: .parent)
    let spans = String(decoding: bytes, as: UTF8.self)
    #expect(spans.contains("seen") && spans.contains("db.system") == hasStatements)
  }

  @Test func `a replay emits nothing`() throws {
    let shop = "shop: {work: durable, do: [{effect: a}, {compute: x}, {effect: b}]}"
    #expect(try tree(shop, "{crash: shop, after: a}").contains("shop!crash(a), shop(b)"))
  }

  @Test func `a dead letter stands below the last attempt`() throws {
    let found = try tree(Self.queue, jobs: "kind: queue, dlq: true, max_deliveries: 2", "{poison: worker/mail}")
    #expect(found.contains("process jobs!failed(mail!failed), process jobs!failed(mail!failed, send jobs.dlq)"))
  }

  @Test(arguments: [
    (SpanStyle.parent, "sqs", "send jobs(process jobs(mail))"), (.links, "sqs", "send jobs))), ^process jobs(mail)"),
    (.ids, "sqs", "publish jobs))), process jobs(mail)"), (.library, "sqs", "jobs send))), ^jobs receive(mail)"),
    (.library, "celery_redis", "apply_async/jobs(run/jobs(mail))"),
    (.library, "rabbitmq", "publish <default>(jobs process(mail))"),
    (.library, "kafka", "send(poll(on-message(mail)))"), (.library, "pubsub", "process jobs(mail, ack jobs)"),
  ])
  func `a style decides how a consumer is tied to its producer`(style: SpanStyle, product: String, part: String) throws
  {
    let nodes = ["kafka", "pubsub"].contains(product) ? Self.queue.replacing("send", with: "publish") : Self.queue
    #expect(try tree(nodes, jobs: "product: \(product)", style: style).contains(part))
  }

  @Test func `the tries of a Temporal activity share its start`() throws {
    let shop = "shop: {engine: temporal, timeout: 2s, do: [{call: pay}]}"
    let found = try tree(shop, "{drop: pay -> shop}", style: .library)
    #expect(found.contains("StartActivity:pay(RunActivity:pay(pay(pay)), RunActivity:pay(pay(pay))), CompleteWorkflow"))
  }

  private func text(of design: String) throws -> String {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let plan = RunPlan(name: "calm", load: try #require(loaded.graph).usualLoad, faults: [], outcome: nil)
    return String(decoding: OTLPExport.bytes(of: loaded, plan, RunOptions()), as: UTF8.self)
  }

  @Test func `spans have the field that once counts by`() throws {
    let design = "nodes: {pay: {do: [{effect: charge}]}}\nexpect: {once: [{charge: order_id}]}"
    #expect(try text(of: design).contains("app.order_id"))
  }

  @Test func `different runs under one name have different ids`() throws {
    let ids = try ["{effect: charge}", "{effect: charge}, {effect: mail}"].map { steps in
      try #require(text(of: "nodes: {pay: {do: [\(steps)]}}").firstMatch(of: /"traceId":"(\w+)"/)).1
    }
    #expect(ids[0] != ids[1])
  }

  @Test func `a session and its plan give the same bytes`() throws {
    let (loaded, plan) = try request(Self.queue, nil, ["{crash: worker, after: work}"])
    let record = RunRecord(LabSession(try #require(loaded.graph), plan, RunOptions()), seed: 1)
    #expect(ExportFormat.otlp.bytes(of: record) == OTLPExport.bytes(of: loaded, plan, RunOptions()))
  }
}
