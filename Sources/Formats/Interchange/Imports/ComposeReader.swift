import Documents
import ProgressGraph

/// Reads the services of a Compose project, whose later files change what the earlier ones say.
///
/// `depends_on` tells in which order things start and not who talks to whom, and an address in the environment tells
/// who is known: both make calls that are marked as guessed. `x-lab` of a service says it exactly:
/// `x-lab: {kind: function, to: {mailer: topic, pay: rpc}}`.
struct ComposeReader {
  private typealias Entry = ComposeService.Entry
  /// A service that another one knows.
  private struct Contact {
    /// Both by position.
    var from: Int
    var to: Int
    var place: Entry
    var remark: String
    /// True where a variable calls it a broker or a queue.
    var isForMessages = false
  }

  private var sketch: Sketch
  private(set) var notes: [ImportNote] = []
  private var serviceNotes = ServiceNotes()
  /// In the order in which the files name them.
  private var services: [ComposeService] = []
  private var positions: [String: Int] = [:]
  /// Services by the other names that the network knows them under.
  private var hosts: [String: String] = [:]
  /// Databases that some service writes to, and brokers whose channels are in the design.
  private var used: Set<String> = []
  /// The names of all files of the import, without their folders.
  private let given: Set<String>

  static func read(
    _ documents: [Item], files: [String], name: String, beside: (String) -> [UInt8]?
  ) throws(ImportRefusal) -> (Sketch, [ImportNote]) {
    let project = ComposeVariables(beside(".env") ?? [])
    let name = documents.compactMap { $0["name"]?.text }.last.map(project.filled) ?? name
    var reader = ComposeReader(sketch: Sketch(name: name), given: Set(files.map(fileName)))
    try reader.collect(documents, project)
    for position in reader.services.indices {
      reader.services[position].readVariableFiles { beside($0).map { ComposeVariables($0, within: project) } }
    }
    try reader.draw()
    return (reader.sketch, reader.notes + reader.serviceNotes.notes)
  }

  private init(sketch: Sketch, given: Set<String>) {
    self.sketch = sketch
    self.given = given
  }

  private static func fileName(_ path: String) -> String { path.split(separator: "/").last.map(String.init) ?? path }

  // MARK: Services

  private mutating func collect(_ documents: [Item], _ project: ComposeVariables) throws(ImportRefusal) {
    for (file, document) in documents.enumerated() {
      let list = document["services"]
      guard list == nil ? document["include"] != nil : list?.pairs != nil else {
        throw ImportRefusal(
          line: document.line, column: document.column, file: file,
          "a Compose file needs `services:` with at least one service")
      }
      for service in list?.entries() ?? [] {
        let position = positions[service.name] ?? services.count
        if position == services.count {
          services.append(ComposeService(service.name, at: service.key, in: file))
          positions[service.name] = position
        }
        services[position].add(service.value, from: file, project: project)
      }
      noteIncluded(document["include"], in: file)
    }
    guard !services.isEmpty else {
      throw ImportRefusal(line: 1, "a Compose file needs `services:` with at least one service")
    }
    guard services.count < Sketch.mostNodes else {
      throw ImportRefusal(line: documents[0].line, "more than \(Sketch.mostNodes) services")
    }
    let bases = services
    for position in services.indices { extend(position, bases) }
    for service in services {
      for host in service.hostNames where positions[host] == nil { hosts[host] = service.head.name }
      for entry in service.dependencies where entry.text == "service_completed_successfully" {
        if let position = positions[entry.name] { services[position].isAwaited = true }
      }
    }
  }

  /// What a service extends may extend another.
  private mutating func extend(_ position: Int, _ bases: [ComposeService]) {
    var seen: Set<String> = [services[position].head.name]
    var next = services[position].base
    while let base = next {
      let isElsewhere = !base.text.isEmpty && !given.contains(Self.fileName(base.text))
      guard !isElsewhere else {
        return note(base, "`\(base.name)` is defined in `\(base.text)`, which is not read; import that file too")
      }
      guard let known = positions[base.name] else { return note(base, "there is no service `\(base.name)`") }
      guard seen.insert(base.name).inserted else { return note(base, "`\(base.name)` extends itself") }
      services[position].extend(bases[known])
      next = bases[known].base
    }
  }

  /// `include` names files, or maps with a `path` that is one or a list.
  private mutating func noteIncluded(_ list: Item?, in file: Int) {
    for element in list?.elements ?? [] {
      let path = element["path"] ?? element
      for place in path.all() {
        guard let name = place.text, !given.contains(Self.fileName(name)) else { continue }
        note(Entry(name, at: place, in: file), "`\(name)` is not read; import it together with this file")
      }
    }
  }

  // MARK: The design

  private mutating func draw() throws(ImportRefusal) {
    for service in services where service.role == .service {
      sketch.file = service.head.file
      let node = sketch.node(service.head.name, line: service.head.line)
      guard let kind = service.kind else { continue }
      if let known = NodeKind(rawValue: kind.name) {
        sketch.changeNode(node) { $0.kind = known }
      } else {
        let known = NodeKind.allCases.map(\.rawValue).joined(separator: ", ")
        note(kind, "`\(kind.name)` is not a node kind; the kinds are \(known)")
      }
    }
    guard !sketch.nodes.isEmpty else {
      let first = services[0].head
      throw ImportRefusal(
        line: first.line, column: first.column, file: first.file, "there are only databases and brokers here")
    }
    let running = services.indices.filter { services[$0].role == .service }
    let contacts = services.indices.map { services[$0].role == .service ? self.contacts(of: $0) : [] }
    let uses = channelUses(contacts: contacts.flatMap(\.self))
    let queues = jobQueues(among: running.filter { uses[$0].isEmpty }.flatMap { contacts[$0] })
    for position in running {
      let node = sketch.node(services[position].head.name)
      for way in services[position].ways { add(way, from: node) }
      for contact in contacts[position] {
        add(contact, from: node, queue: queues[[contact.from, contact.to]], namesChannels: !uses[position].isEmpty)
      }
      add(uses[position], of: node)
      guard sketch.channels.count < Sketch.mostNodes else {
        let head = services[position].head
        throw ImportRefusal(line: head.line, file: head.file, "more than \(Sketch.mostNodes) queues and topics")
      }
    }
    noteUnread(uses)
    for service in services { noteLeftOut(service) }
  }

  /// Whom a service knows besides those that `x-lab` names, each once.
  private mutating func contacts(of position: Int) -> [Contact] {
    let service = services[position]
    let addresses = addresses(of: service)
    let brokers = Set(
      addresses.filter { NameWords($0.text).has(["broker", "queue", "sidekiq", "bull", "rq"]) }.map(\.name))
    let evidence = [
      (service.dependencies, "guessed from depends_on, which is start order and not traffic"),
      (service.links, "guessed from links"), (addresses, "guessed from an address in its environment"),
    ]
    var told = Set([service.head.name] + service.ways.map(\.name))
    var contacts: [Contact] = []
    for (entries, remark) in evidence {
      for entry in entries where told.insert(entry.name).inserted {
        guard let target = positions[entry.name] else {
          note(entry, about: service) { "there is no service `\(entry.name)`, named by \($0)" }
          continue
        }
        contacts.append(
          Contact(from: position, to: target, place: entry, remark: remark, isForMessages: brokers.contains(entry.name))
        )
      }
    }
    return contacts
  }

  /// The services that its environment names, each with the variable that does.
  private mutating func addresses(of service: ComposeService) -> [Entry] {
    var addresses: [Entry] = []
    let channels = Set(service.channelUses.map { [$0.variable.name, $0.name] })
    for variable in service.variables {
      let named = ComposeAddress.hosts(in: variable.text, of: variable.name).filter { !ComposeAddress.isUnsaid($0) }
      for host in named {
        let alias = service.links.first { $0.text == host }?.name
        if let target = positions[host] == nil ? alias ?? hosts[host] : host {
          addresses.append(variable.saying(target, variable.name))
        } else if !channels.contains([variable.name, host]) {
          note(variable, about: service) {
            "`\(host)` in `\(variable.name)` of \($0) is not a service in this file, so it is left out"
          }
        }
      }
      if named.isEmpty, ComposeAddress.isElsewhere(variable.text, of: variable.name) {
        note(variable, about: service) { "the address in `\(variable.name)` of \($0) is set outside this file" }
      }
    }
    for file in service.variableFiles {
      note(file, about: service) { "`\(file.name)` is not read, so the addresses that it gives \($0) are unknown" }
    }
    return addresses
  }

  private mutating func add(_ way: Entry, from node: Int) {
    guard positions[way.name] != nil else { return note(way, "there is no service `\(way.name)`") }
    sketch.file = way.file
    switch Edge.Kind(rawValue: way.text) {
    case .rpc: sketch.add(Sketch.Action(node: node, deed: .call(sketch.node(way.name)), line: way.line))
    case .queue, .topic:
      let channel = sketch.channel("\(way.name)-in", way.text == "queue" ? .queue : .topic, line: way.line)
      sketch.add(Sketch.Action(node: node, deed: .put(channel), line: way.line))
      sketch.take(from: channel, by: sketch.node(way.name))
    case .schedule, nil:
      note(way, "`\(way.text.isEmpty ? "this" : way.text)` is none of `rpc`, `queue` and `topic`")
    }
  }

  /// - Parameter queue: the job queue that the service uses there.
  /// - Parameter namesChannels: its environment says what it sends and takes.
  private mutating func add(_ contact: Contact, from node: Int, queue: Int?, namesChannels: Bool) {
    let (entry, target) = (contact.place, services[contact.to])
    sketch.file = entry.file
    // What has ended answers no call, even where `x-lab` keeps it.
    if target.isAwaited { return }
    if let queue {
      used.insert(entry.name)
      use(queue, by: node, isTaking: services[contact.from].isWorker, at: entry)
    } else if target.role == .broker || target.carries != nil && contact.isForMessages {
      if namesChannels || target.role == .database { used.insert(entry.name) }
      guard !namesChannels else { return }
      note(entry, about: services[contact.from]) {
        "`\(entry.name)` holds a queue or topic of \($0), and this file does not say which; "
          + "add `publish`, `send` and `trigger`"
      }
    } else {
      used.insert(entry.name)
      let deed: Sketch.Deed = target.role == .database ? .write(entry.name) : .call(sketch.node(entry.name))
      sketch.add(Sketch.Action(node: node, deed: deed, remark: contact.remark, line: entry.line))
    }
  }

  // MARK: Messages

  /// The channels that each service names. Where no variable tells who consumes a channel that a reachable service
  /// names, its other users do if nothing but a message can start them: they have no port, and nobody knows them.
  private func channelUses(contacts: [Contact]) -> [[ComposeService.ChannelUse]] {
    var uses = services.map { $0.role == .service ? $0.channelUses : [] }
    let known = Set(contacts.map(\.to) + services.flatMap(\.ways).compactMap { positions[$0.name] })
    func isReachable(_ position: Int) -> Bool { services[position].hasPorts || known.contains(position) }
    let taken = Set(uses.joined().filter(\.isTaking).map(\.name))
    let fed = Set(uses.indices.filter(isReachable).flatMap { uses[$0] }.map(\.name)).subtracting(taken)
    for position in uses.indices where !isReachable(position) && !uses[position].contains(where: \.isTaking) {
      guard !NameWords(services[position].head.name).has(["producer", "publisher", "sender", "generator"]) else {
        continue
      }
      for (number, use) in uses[position].enumerated() where fed.contains(use.name) {
        uses[position][number].isTaking = !use.isOutput && !use.isDeadLetters
      }
    }
    return uses
  }

  /// Where workers share a broker or a Redis with other services, those give them jobs.
  ///
  /// - Returns: the channel, by the positions of a service and of its broker.
  private mutating func jobQueues(among contacts: [Contact]) -> [[Int]: Int] {
    var queues: [[Int]: Int] = [:]
    let byTarget = Dictionary(grouping: contacts, by: \.to)
    let havingBroker = Set(contacts.filter { $0.isForMessages || services[$0.to].role == .broker }.map(\.from))
    for (position, broker) in services.enumerated() {
      guard let kind = broker.carries, let all = byTarget[position] else { continue }
      let isNamed = all.contains { $0.isForMessages && !services[$0.from].isWorker }
      let users = all.filter { contact in
        // Some only watch the queues, as Flower does for Celery.
        if NameWords(services[contact.from].head.name).has(["flower", "ui", "exporter"]) { return false }
        if broker.role == .broker || contact.isForMessages { return true }
        // To the others, a Redis may be a cache.
        return !havingBroker.contains(contact.from) && (!isNamed || services[contact.from].isWorker)
      }
      let workers = users.count { services[$0.from].isWorker }
      guard workers > 0, workers < users.count else { continue }
      sketch.file = broker.head.file
      let queue = sketch.channel("\(broker.head.name)-jobs", kind, line: broker.head.line)
      sketch.changeChannel(queue) { $0.evidence = "a worker that shares `\(broker.head.name)` with others" }
      for user in users { queues[[user.from, position]] = queue }
    }
    return queues
  }

  private mutating func add(_ uses: [ComposeService.ChannelUse], of node: Int) {
    let inputs = uses.filter { $0.isTaking && !$0.isDeadLetters }.map { channel($0) }
    for named in uses {
      let channel = channel(named)
      if named.isDeadLetters, !inputs.isEmpty {
        for input in inputs where !sketch.park(input, in: channel) {
          note(
            named.variable, "`\(sketch.channels[input].name)` cannot also use `\(named.name)` as its dead-letter queue")
        }
      } else {
        use(channel, by: node, isTaking: named.isTaking, at: named.variable)
      }
    }
  }

  private mutating func channel(_ use: ComposeService.ChannelUse) -> Int {
    sketch.file = use.variable.file
    let channel = sketch.channel(use.name, use.kind, line: use.variable.line)
    sketch.changeChannel(channel) { $0.evidence = $0.evidence ?? "`\(use.variable.name)`, as are its consumers" }
    return channel
  }

  private mutating func use(_ channel: Int, by node: Int, isTaking: Bool, at place: Entry) {
    if isTaking { return sketch.take(from: channel, by: node) }
    sketch.add(Sketch.Action(node: node, deed: .put(channel), remark: "guessed: that it sends", line: place.line))
  }

  // MARK: Notes

  /// - Parameter uses: by service.
  private mutating func noteUnread(_ uses: [[ComposeService.ChannelUse]]) {
    let taken = Set(uses.joined().filter { $0.isTaking || $0.isDeadLetters }.map(\.name))
    for (service, own) in zip(services, uses) {
      for use in own where !taken.contains(use.name) {
        note(use.variable, about: service) {
          "no consumer is known for `\(use.name)`, named by \($0); add `trigger`"
        }
      }
    }
  }

  /// Whoever looks for a service in the graph file has to know why it is not there.
  private mutating func noteLeftOut(_ service: ComposeService) {
    let name = service.head.name
    let cure = "`x-lab: {kind: service}` keeps it"
    switch service.role {
    case .service:
      guard !service.isBuilt, service.kind == nil, service.image?.hasPrefix("${") ?? false,
        service.image?.contains("/") == false
      else { break }
      note(service.head, about: service) { "the image of \($0) is set outside this file; a service is assumed" }
    case .finished: note(service.head, "`\(name)` is left out because it finishes before the others start; \(cure)")
    case .database:
      if !used.contains(name) {
        note(service.head, "`\(name)` is left out because it is a database that no service uses; \(cure)")
      }
    case .broker:
      guard !used.contains(name) else { break }
      note(
        service.head,
        "`\(name)` is left out because \(service.isBuilt ? "it" : "its image") is a message broker; \(cure)")
    }
  }

  private mutating func note(_ entry: Entry, about service: ComposeService, _ wording: @escaping (String) -> String) {
    serviceNotes.add(about: service.head.name, line: entry.line, column: entry.column, file: entry.file, wording)
  }

  private mutating func note(_ entry: Entry, _ message: String) {
    notes.append(ImportNote(line: entry.line, column: entry.column, file: entry.file, message))
  }
}
