/// One span of a trace, from any exporter. Ids are normalized, and times are in nanoseconds.
struct TraceSpan {
  enum Kind: Int {
    case unspecified, within, server, client, producer, consumer

    /// Parses a span kind in any of the spellings that exporters use: `2`, `SPAN_KIND_SERVER`, `SERVER` or `server`.
    init(_ text: String?) {
      let name = (text ?? "").lowercased().trimmingPrefix("span_kind_")
      let names: [Substring] = ["unspecified", "internal", "server", "client", "producer", "consumer"]
      self = (Int(name) ?? names.firstIndex(of: name)).flatMap(Kind.init(rawValue:)) ?? .unspecified
    }
  }
  /// The kind of database access that a span makes.
  enum Access {
    case read, write, unknown
    /// The span accesses no data: it connects to the database, or begins or ends a transaction.
    case housekeeping
  }

  var service: String
  var name: String
  var kind: Kind
  var id: String
  var parent: String
  var trace: String
  var attributes: [(key: String, value: String)]
  /// The linked spans, each as a trace id and a span id.
  var links: [String]
  var start: UInt64
  var end: UInt64
  var line: Int
  var file: Int

  var key: String { "\(trace) \(id)" }

  func attribute(_ names: String...) -> String? {
    names.lazy.compactMap { name in attributes.first { $0.key == name }?.value }.first { !$0.isEmpty }
  }

  /// The span's messaging operation, such as `publish`. Older OpenTelemetry versions use `messaging.operation`.
  private var operation: String { attribute("messaging.operation.type", "messaging.operation") ?? "" }

  var isSending: Bool { kind == .producer || kind == .client && ["send", "publish", "create"].contains(operation) }
  var isTaking: Bool {
    kind == .consumer || kind != .producer && ["receive", "process", "deliver", "consume"].contains(operation)
  }

  /// The name or host of the service that a client span calls.
  var peer: String? {
    attribute("peer.service", "server.address", "net.peer.name", "http.host", "rpc.service", "peer.hostname")
      ?? attribute("url.full", "http.url").flatMap { ComposeAddress.hosts(in: $0, of: "").first }
  }

  var database: String? {
    guard let system = attribute("db.system.name", "db.system", "db.type") else {
      return statement == nil ? nil : peer ?? "database"
    }
    return attribute("db.namespace", "db.name", "db.instance").map { "\(system) \($0)" } ?? system
  }

  private var statement: String? { attribute("db.query.text", "db.statement", "sql.query", "db.query.summary") }

  /// Whether the span reads or writes, inferred from the verb in its operation, else its statement, else its name.
  var access: Access {
    for text in [attribute("db.operation.name", "db.operation"), statement, name].compactMap(\.self) {
      let phrase = NameWords(text)
      guard let verb = phrase.words.first(where: { $0 != "batch" && $0 != "transact" }) else { continue }
      // `findAndModify` and `WITH gone AS (DELETE …)` start like reads but are writes.
      if verb == "find" || verb == "with" { return phrase.has(Self.writing) ? .write : .read }
      if Self.reading.contains(verb) { return .read }
      if Self.writing.contains(verb) { return .write }
      if phrase.words.count <= 3, phrase.has(Self.housekeeping) { return .housekeeping }
    }
    return .unknown
  }

  private static let reading: Set<String> = [
    "select", "show", "describe", "get", "mget", "hget", "hmget", "hgetall", "exists", "lrange", "llen", "smembers",
    "sismember", "zrange", "zscore", "ttl", "keys", "scan", "query", "search", "count", "distinct", "aggregate", "read",
  ]
  private static let writing: Set<String> = [
    "insert", "update", "delete", "upsert", "merge", "replace", "modify", "remove", "create", "put", "write", "set",
    "setex", "setnx", "mset", "hset", "hmset", "del", "incr", "decr", "expire", "lpush", "rpush", "sadd", "zadd",
  ]
  private static let housekeeping: Set<String> = ["connect", "ping", "begin", "commit", "rollback"]
}
