import Documents

/// A service of a Compose project: what all of its files together say of it.
struct ComposeService {
  /// Something that a file says, with its place.
  struct Entry {
    var name: String
    var text: String
    var line: Int
    var column: Int
    var file: Int

    init(_ name: String, _ text: String = "", at place: Item, in file: Int) {
      (self.name, self.text) = (name, text)
      (line, column, self.file) = (place.line, place.column, file)
    }

    /// Something else at the same place.
    func saying(_ name: String, _ text: String) -> Entry {
      var entry = self
      (entry.name, entry.text) = (name, text)
      return entry
    }
  }

  /// Its name, where it is first named.
  let head: Entry
  private(set) var image: String?
  private(set) var isBuilt = false
  /// True if it publishes or exposes a port.
  private(set) var hasPorts = false
  private(set) var command: String?
  /// What `x-lab` says it is.
  private(set) var kind: Entry?
  /// Whom `x-lab` says it talks to, and in which way.
  private(set) var ways: [Entry] = []
  /// A service, and the condition that this one waits for.
  private(set) var dependencies: [Entry] = []
  /// A service, and the name under which this one knows it.
  private(set) var links: [Entry] = []
  private(set) var variables: [Entry] = []
  /// Files with more variables, which have not been read.
  private(set) var variableFiles: [Entry] = []
  /// Under which names others may know it, besides its own.
  private(set) var hostNames: [String] = []
  /// The service that it extends, and the file of that one.
  private(set) var base: Entry?
  /// True where another service waits for its end.
  var isAwaited = false

  init(_ name: String, at place: Item, in file: Int) { head = Entry(name, at: place, in: file) }

  // MARK: Merging

  /// Takes over what another file says of it: lists grow, and of what has a name the later one counts.
  mutating func add(_ document: Item, from file: Int, project: ComposeVariables) {
    image = document["image"]?.text.map(project.filled) ?? image
    if let own = document["command"] ?? document["entrypoint"] {
      command = project.filled(own.text ?? own.all().compactMap(\.text).joined(separator: " "))
    }
    isBuilt = isBuilt || document["build"] != nil
    hasPorts = hasPorts || !(document.all("ports") + document.all("expose")).isEmpty
    if let own = document["x-lab"]?["kind"] { kind = Entry(own.text ?? "", at: own, in: file) }
    Self.merge(
      (document["x-lab"]?["to"]?.entries() ?? []).map { Entry($0.name, $0.value.text ?? "", at: $0.key, in: file) },
      into: &ways)
    Self.merge(Self.names(document["depends_on"], in: file), into: &dependencies)
    let links = Self.names(document["links"], in: file).map { entry in
      var link = entry
      let parts = entry.name.split(separator: ":", maxSplits: 1).map(String.init)
      (link.name, link.text) = (parts.first ?? "", parts.last ?? "")
      return link
    }
    Self.merge(links, into: &self.links)
    Self.merge(Self.variables(document["environment"], in: file, project), into: &variables)
    let files = document["env_file"].map { $0.text == nil ? $0.elements ?? [] : [$0] } ?? []
    variableFiles += files.compactMap { entry in
      (entry.text ?? entry["path"]?.text).map { Entry(project.filled($0), at: entry, in: file) }
    }
    let aliases = (document["networks"]?.entries() ?? []).flatMap { $0.value["aliases"]?.elements ?? [] }
    hostNames += ([document["container_name"], document["hostname"]].compactMap(\.self) + aliases).compactMap(\.text)
      .map(project.filled)
    if let own = document["extends"], let name = own.text ?? own["service"]?.text {
      base = Entry(name, own["file"]?.text ?? "", at: own, in: file)
    }
  }

  /// Takes over what it does not say itself.
  mutating func extend(_ other: ComposeService) {
    image = image ?? other.image
    command = command ?? other.command
    isBuilt = isBuilt || other.isBuilt
    hasPorts = hasPorts || other.hasPorts
    kind = kind ?? other.kind
    ways = Self.merged(other.ways, ways)
    dependencies = Self.merged(other.dependencies, dependencies)
    links = Self.merged(other.links, links)
    variables = Self.merged(other.variables, variables)
    variableFiles += other.variableFiles
  }

  /// Takes over the variables of each `env_file` that can be had, at the place that names it. `environment` wins.
  mutating func readVariableFiles(_ read: (String) -> ComposeVariables?) {
    var found: [Entry] = []
    variableFiles = variableFiles.filter { file in
      guard let content = read(file.name) else { return true }
      Self.merge(content.names.map { file.saying($0, content[$0] ?? "") }, into: &found)
      return false
    }
    variables = Self.merged(found, variables)
  }

  private static func merge(_ later: [Entry], into entries: inout [Entry]) { entries = merged(entries, later) }

  private static func merged(_ entries: [Entry], _ later: [Entry]) -> [Entry] {
    let names = Set(later.map(\.name))
    return entries.filter { !names.contains($0.name) } + later
  }

  // MARK: Reading

  /// A list of names, or a map whose keys they are.
  private static func names(_ document: Item?, in file: Int) -> [Entry] {
    guard let document else { return [] }
    return (document.elements ?? []).compactMap { element in element.text.map { Entry($0, at: element, in: file) } }
      + document.entries().map { Entry($0.name, $0.value["condition"]?.text ?? "", at: $0.key, in: file) }
  }

  /// `NAME=value` in a list, or a map. A name alone has the value that the project gives it.
  private static func variables(_ document: Item?, in file: Int, _ project: ComposeVariables) -> [Entry] {
    guard let document else { return [] }
    let listed = (document.elements ?? []).compactMap { element -> Entry? in
      guard let parts = element.text?.split(separator: "=", maxSplits: 1).map(String.init), let name = parts.first
      else {
        return nil
      }
      return Entry(
        name, parts.count > 1 ? project.filled(parts[1]) : project[element.text ?? ""] ?? "", at: element, in: file)
    }
    let mapped = document.entries().map {
      Entry($0.name, $0.value.text.map(project.filled) ?? project[$0.name] ?? "", at: $0.value, in: file)
    }
    return listed + mapped
  }
}

// MARK: What its image is

extension ComposeService {
  enum Role {
    case service, database, broker
    /// It has run to its end before the others start, as a migration does.
    case finished
  }

  /// By the image's own name: what keeps data and what passes messages is no service of its own in a graph. Whatever is
  /// built here is one, and so is what only has to do with them, as `redis_exporter`, unless it has a broker's
  /// settings.
  var role: Role {
    if isAwaited, kind == nil, ways.isEmpty { return .finished }
    if kind == nil, configuredBroker != nil { return .broker }
    guard kind == nil, !isBuilt, let image else { return .service }
    let path = image.lowercased().prefix { $0 != "@" }.split(separator: "/")
    let name = String((path.last ?? "").prefix { $0 != ":" })
    if Self.databases.contains(name) || path.suffix(2).first == "mssql" { return .database }
    return Self.brokers.contains(name) ? .broker : .service
  }

  /// The broker that its environment configures, by variables that no client of that broker has.
  var configuredBroker: String? {
    let settings = [
      "KAFKA_ADVERTISED_LISTENERS", "KAFKA_ADVERTISED_HOST_NAME", "KAFKA_PROCESS_ROLES",
      "KAFKA_CONTROLLER_QUORUM_VOTERS", "RABBITMQ_NODENAME", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS",
    ]
    // Bitnami's images put `CFG` into the names.
    let given = variables.map { $0.name.replacing("_CFG_", with: "_") }
    return given.first(where: settings.contains).map { $0.prefix { $0 != "_" }.lowercased() }
  }

  private static let databases: Set<String> = [
    "postgres", "postgresql", "postgis", "pgvector", "timescaledb", "mysql", "mysql-server", "mariadb", "percona",
    "mongo", "mongodb", "mongodb-community-server", "redis", "redis-stack", "redis-stack-server", "valkey", "keydb",
    "dragonfly", "memcached", "cassandra", "scylla", "couchdb", "couchbase", "elasticsearch", "opensearch", "dynamodb",
    "dynamodb-local", "clickhouse", "clickhouse-server", "cockroach", "influxdb", "neo4j", "minio", "azure-sql-edge",
  ]
  private static let brokers: Set<String> = [
    "kafka", "kafka-native", "cp-kafka", "cp-server", "redpanda", "rabbitmq", "nats", "nats-streaming", "pulsar",
    "pulsar-all", "activemq", "activemq-classic", "activemq-artemis", "artemis", "mosquitto", "eclipse-mosquitto",
    "emqx", "zookeeper", "cp-zookeeper", "elasticmq", "elasticmq-native",
  ]
}
