import GraphFile
import ProgressGraph
import Testing

/// Method: one value of a clean file is typed in another way, and the two graphs are compared; or the one error is.
@Suite struct SpellingTests {
  private static let clean = """
    name: shop
    horizon: 60s
    channels:
      jobs: queue
      mails: {kind: topic, dlq: true, retention: 14d, log: {protocol: raft, fsync: false}}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 3, timeout: 500ms, backoff: 500ms}]}
      shop:
        kind: service
        trigger: rpc
        latency: 10ms
        fails: 50%
        availability: 99.999%
        concurrency: 1000
        do: [{send: jobs}, {wait: 90m}, {compute: price, takes: 1ms..5ms}, {publish: mails}]
      worker: {trigger: [jobs, mails, every 1h], do: [{effect: parcel}]}
    scenarios:
      busy: {load: 5/s for 2s, faults: [{crash: shop, at: 1.5s, restart: never}], outcome: [DUP]}
      two: {load: 2}
    """

  private static let spellings: [(String, [String])] = [
    ("10ms", ["10 ms", "0,01s", "0,010 s", ".01s", "10MS", "10\u{A0}ms", "'10 milliseconds'", "10 000 µs"]),
    ("60s", ["60sec", "1min", "1 minute", "1m0s", "0h 1m", "60 Seconds", "60_000ms"]),
    ("500ms", ["0,5s", "0,5 s"]), ("1.5s", ["1,5 sec"]), ("14d", ["2 weeks"]), ("90m", ["1h30m", "90 min"]),
    ("50%", ["50 %", "50,0\u{202F}%"]), ("99.999%", ["99,999 %"]),
    ("true", ["True", "TRUE", "on", "'true'", "Yes"]), ("false", ["Off", "\"no\""]),
    ("3", ["'3'", "3.0", "3,0", "+3"]), ("1000", ["1_000", "1 000"]), ("load: 2", ["load: '2'"]),
    ("service", ["Service"]), ("queue", ["QUEUE"]), ("topic", ["Topic"]), ("raft", ["Raft"]), ("rpc", ["RPC"]),
    ("never", ["Never"]), ("DUP", ["dup"]), ("call: shop", ["call: shop\u{A0}"]),
    ("1ms..5ms", ["1 ms .. 5 ms", "1-5ms", "1...5ms"]), ("every 1h", ["Every 1 hour", "every hour"]),
    ("5/s for 2s", ["5 / sec for 2 s", "5 per second for 2 seconds", "'5/s for 2s'"]),
  ]

  private func decode(_ old: String, as typed: String) -> Decoded {
    #expect(Self.clean.contains(old))
    return GraphReader.decode(Self.clean.replacing(old, with: typed), file: "shop.yaml")
  }

  @Test(arguments: spellings) func `a spelling means what the clean file says`(old: String, typed: [String]) throws {
    let graph = try #require(decode(old, as: old).graph)
    for spelling in typed {
      let decoded = decode(old, as: spelling)
      #expect(decoded.graph == graph, "\(spelling): \(messages(decoded))")
    }
  }

  @Test(arguments: [
    ("500ms}", "1,000s}", "1,000s", "write `1000` if the separator marks thousands, `1` if"),
    ("90m", "1,500 s", "1,500 s", "`1.5` if it marks decimals"),
    ("1000", "1.000", "1.000", "ambiguous"),
    ("60s", "1M", "1M", "`m` for minutes"),
    ("14d", "2 months", "2 months", "write days"),
    ("60s", "1m, 30s", "1m, 30s", "a duration such as"),
    ("60s", "1m.30s", "1m.30s", "a duration such as"),
    ("60s", "1m30", "1m30", "a duration such as"),
    ("3", "3,5", "3,5", "a whole number"),
    ("50%", "150 %", "150 %", "at most 100%"),
    ("name: ", "name:\u{A0}", "\u{A0}", "non-breaking space"),
    ("    fails", "\u{A0} \u{A0} fails", "\u{A0}", "an ordinary space"),
    ("name: shop", "```yaml\nname: the team’s shop", "```yaml", "Markdown code fence"),
    ("{load: 2}", "{load: 2}\n```", "```", "Markdown code fence"),
    ("load: 2", "load: '{count: 2}'", "'{count: 2}'", "write `{count: 2}` without them"),
    ("true", "“true”", "“", "typographic quote"),
    ("dlq: true", "dlq:true", "dlq:true", "`dlq: true`"),
    ("name: shop", "name: my\u{A0}shop\nnome: x", "nome", "did you mean `name`"),
  ])
  func `a refusal names the cause at its place`(old: String, typed: String, marked: String, words: String) {
    let decoded = decode(old, as: typed)
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [marked], "\(messages(decoded))")
    #expect(decoded.graph == nil && messages(decoded).contains(words), "\(messages(decoded))")
  }

  @Test(arguments: ["2 days", "2 months", "2 approvals", "3d-secure", "On"]) func `a name stays a name`(name: String)
    throws
  {
    let graph = try #require(decode("{wait: 90m}", as: "{signal: \(name)}, {wait: \(name)}").graph)
    let awaited = graph.steps.flatMap(\.verb.awaitedSignals).map { graph[$0] }
    #expect(awaited == [name])
  }

  @Test func `a call in another letter case is pointed out`() {
    #expect(messages(decode("call: shop", as: "call: Shop")).contains("did you mean `shop`?"))
    #expect(messages(decode("call: shop", as: "call: “shop”")).contains("typographic quotes"))
  }

  @Test func `a key that is new with every attempt is so in capitals too`() throws {
    #expect(try #require(decode("effect: parcel", as: "effect: parcel, key: UUID").graph).keyFields.isEmpty)
    #expect(try #require(decode("effect: parcel", as: "effect: parcel, key: ID").graph).keyFields.count == 1)
  }

  @Test func `a comma between entries stays one`() {
    let text = "summary: 1,5\nnodes: {a: {do: [{choose: {1a: [], 2b: []}, weights: {1a: 1,2b: 3}}]}}"
    #expect(GraphReader.decode(text, file: "a.yaml").graph?.summary == "1,5")
  }

  @Test func `a fault of the command line is spelled like one of a file`() throws {
    let graph = try #require(GraphReader.decode(Self.clean, file: "shop.yaml").graph)
    let fault = try GraphReader.decodeFault("{crash: shop, at: 1,5 s, restart: NEVER}", in: graph).get()
    #expect(fault == graph.scenarios[0].faults[0])
  }
}
