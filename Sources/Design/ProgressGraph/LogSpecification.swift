public import Primitives

/// What can run a log.
public enum LogProtocol: String, CaseIterable, Sendable {
  case ideal, raft, multipaxos, kafka, bookkeeper
  case virtualLog = "virtual_log"
  case sequencedLog = "sequenced_log"
  case objectLog = "object_log"

  /// As people write it.
  var title: String {
    switch self {
    case .ideal: "ideal"
    case .raft: "Raft"
    case .multipaxos: "MultiPaxos"
    case .kafka: "Kafka"
    case .bookkeeper: "BookKeeper"
    case .virtualLog: "Virtual Consensus"
    case .sequencedLog: "sequenced log"
    case .objectLog: "object log"
    }
  }
}

/// A replicated log as a file asks for one: the protocol, its keys, and what is deliberately broken.
public struct LogSpecification: Hashable, Sendable {
  public enum Setting: Hashable, Sendable {
    case count(Int)
    case flag(Bool)
    case word(String)
    case duration(SimDuration)

    /// As a knob of a protocol takes it.
    public var text: String {
      switch self {
      case .count(let count): String(count)
      case .flag(let flag): String(flag)
      case .word(let word): word
      case .duration(let duration): String(duration.microseconds)
      }
    }
  }
  /// A setting (docs/logs.md#settings) or a weakened rule (Sources/Logs/README.md#ablations), with its value.
  public struct Entry: Hashable, Sendable {
    public var key: String
    public var value: Setting
    public init(key: String, value: Setting) {
      self.key = key
      self.value = value
    }

    public var text: String { "\(key): \(value.text)" }
  }
  public var `protocol`: LogProtocol
  /// The name under `logs:`; nil for an inline or default log.
  public var name: String?
  /// Only what the file sets, in its order.
  public var settings: [Entry]
  public var weakened: [Entry]
  public var alone: LogAlone?

  public init(protocol: LogProtocol, name: String? = nil, settings: [Entry] = [], weakened: [Entry] = []) {
    self.protocol = `protocol`
    self.name = name
    self.settings = settings
    self.weakened = weakened
  }

  public func count(_ key: String) -> Int? { if case .count(let value) = setting(key) { value } else { nil } }
  public func flag(_ key: String) -> Bool? { if case .flag(let value) = setting(key) { value } else { nil } }
  public func word(_ key: String) -> String? { if case .word(let value) = setting(key) { value } else { nil } }

  public func duration(_ key: String) -> SimDuration? {
    if case .duration(let value) = setting(key) { value } else { nil }
  }

  private func setting(_ key: String) -> Setting? { settings.first { $0.key == key }?.value }
}

// MARK: - Syncs

extension LogSpecification {
  /// The settings that describe the disks under a log, and not its protocol.
  public static let diskKeys = ["sync", "unsynced"]

  /// For how long a confirmed record stays unsynced, which may be `forever`. Nil where no sync is put off.
  public var syncInterval: SimDuration? {
    guard `protocol` == .raft || `protocol` == .kafka, word("sync") != "always" else { return nil }
    if word("sync") == "never" { return .forever }
    // Linux writes dirty pages back after 30 seconds.
    return duration("sync") ?? (flag("fsync") == false || word("unsynced") != nil ? .seconds(30) : nil)
  }

  /// True where unsynced records are in the memory of the process, so that every crash loses them.
  public var buffersInMemory: Bool { word("unsynced") == "memory" }
}

// MARK: - Sizes

extension LogSpecification {
  /// A key that says how many there are of something, with its default.
  public struct Size: Equatable, Sendable {
    public var key: String
    public var fallback: Int
  }

  /// Sizes of which none may be larger than the one before it.
  public static func sizes(of protocol: LogProtocol) -> [Size] {
    switch `protocol` {
    case .ideal: []
    case .raft: [Size(key: "replicas", fallback: 3)]
    case .multipaxos: [Size(key: "acceptors", fallback: 3)]
    case .kafka: [Size(key: "replicas", fallback: 3), Size(key: "min_isr", fallback: 2)]
    case .bookkeeper:
      [
        Size(key: "bookies", fallback: 4), Size(key: "ensemble", fallback: 3), Size(key: "write_quorum", fallback: 3),
        Size(key: "ack_quorum", fallback: 2),
      ]
    case .virtualLog: [Size(key: "log_servers", fallback: 3)]
    case .sequencedLog: [Size(key: "storage_servers", fallback: 3), Size(key: "min_copies", fallback: 2)]
    case .objectLog: [Size(key: "brokers", fallback: 3)]
    }
  }

  /// Every size, in the order of `sizes(of:)`: a default gives way to a smaller group.
  public var sizes: [(key: String, value: Int)] {
    var limit = Int.max
    return Self.sizes(of: `protocol`).map { size in
      limit = count(size.key) ?? min(size.fallback, limit)
      return (size.key, limit)
    }
  }

  /// The log of another protocol that the loglets of a virtual log are in, where `loglet` names one.
  public var underlying: LogSpecification? {
    guard `protocol` == .virtualLog, let kind = word("loglet").flatMap(LogProtocol.init(rawValue:)) else { return nil }
    let size = sizes.first?.value ?? 1
    switch kind {
    case .ideal, .virtualLog, .sequencedLog, .objectLog: return nil
    case .raft, .kafka: return LogSpecification(protocol: kind, settings: [.init(key: "replicas", value: .count(size))])
    case .multipaxos: return LogSpecification(protocol: kind, settings: [.init(key: "acceptors", value: .count(size))])
    // One more than an ensemble, so that one can be down.
    case .bookkeeper:
      return LogSpecification(protocol: kind, settings: [.init(key: "bookies", value: .count(min(size + 1, 9)))])
    }
  }

  /// How long an append may wait for others before anything is sent; nil for a protocol that does not wait.
  public var batchingWait: SimDuration? {
    `protocol` == .objectLog ? duration("flush_interval") ?? .milliseconds(250) : nil
  }

  /// The machines that run it.
  public var layout: LogLayout {
    if let alone { return LogLayout(alone.machines.map { .init($0, 1) }, fronts: 0..<1) }
    let size = sizes.first?.value ?? 1
    switch `protocol` {
    case .ideal: return LogLayout([.init("log", 1)], fronts: 0..<1)
    case .raft: return LogLayout([.init("server", size, called: .counted("S"))], fronts: 0..<size)
    case .multipaxos:
      return LogLayout(
        [
          .init("safekeeper", size, called: .lettered), .init("compute", 1, called: .counted("compute ")),
          .init("pageserver", count("learners") ?? 1),
          .init("storage controller", 1, called: .word("controller")),
        ], fronts: size..<size + 1)
    case .kafka:
      return LogLayout([.init("broker", size, called: .counted("broker ")), .init("controller", 1)], fronts: 0..<size)
    case .bookkeeper:
      let replicators = flag("auto_recovery") == true ? [LogLayout.Role("auto-recovery", 1)] : []
      return LogLayout(
        [
          .init("bookie", size, called: .counted("b")), .init("broker", 2, called: .counted("w")),
          .init("metadata store", 1, called: .word("store")),
        ] + replicators, fronts: size..<size + 2)
    case .virtualLog:
      var stores = [LogLayout.Role("MetaStore", 1, called: .word("meta"))]
      if word("loglet") == "backup" { stores.append(.init("backup store", 1, called: .word("backup"))) }
      if let log = underlying {
        stores += log.layout.roles.map { .init("\(log.protocol.title) \($0.name)", $0.count, called: .counted("R")) }
      }
      if word("placement") == "disaggregated" {
        return LogLayout(
          [.init("LogServer", size, called: .counted("S")), .init("app server", 2, called: .counted("A"))] + stores,
          fronts: size..<size + 2)
      }
      return LogLayout([.init("app server", size, called: .counted("S"))] + stores, fronts: 0..<size)
    case .sequencedLog:
      return LogLayout(
        [
          .init("storage server", size, called: .counted("S")), .init("sequencer", 2, called: .counted("Q")),
          .init("app server", 2, called: .counted("A")), .init("layout store", 1, called: .word("L")),
        ], fronts: size + 2..<size + 4)
    case .objectLog:
      return LogLayout(
        [
          .init("broker", size, called: .counted("B")), .init("object store", 1, called: .word("O")),
          .init("metadata service", 1, called: .word("M")),
        ], fronts: 0..<size)
    }
  }
}

/// Which machines a log runs on, in the order in which they are counted: `orders/log/1` is the first.
public struct LogLayout: Equatable, Sendable {
  /// So many machines in one part, in the protocol's own words.
  public struct Role: Equatable, Sendable {
    public var name: String
    public var count: Int

    /// Nil for machines that go by their role.
    var naming: Naming?

    init(_ name: String, _ count: Int, called naming: Naming? = nil) {
      (self.name, self.count, self.naming) = (name, count, naming)
    }
  }

  enum Naming: Equatable, Sendable {
    case word(String)
    /// Numbered through all roles with this prefix.
    case counted(String)
    case lettered
  }

  public let roles: [Role]
  /// Where those stand that clients speak to. The first of them orders at the start.
  public let fronts: Range<Int>

  public init(_ roles: [Role], fronts: Range<Int>) {
    self.roles = roles
    self.fronts = fronts
    precondition(!fronts.isEmpty && fronts.upperBound <= machineCount, "a log has somebody to speak to")
  }

  public var machineCount: Int { roles.reduce(0) { $0 + $1.count } }

  /// By position: what the machines are called in the protocol's literature, on the bench and in the lab: `S1`, `b2`.
  public var names: [String] {
    let namings = roles.flatMap { Array(repeating: $0.naming, count: $0.count) }
    return namings.enumerated().map { position, naming in
      let number = namings[...position].count { $0 == naming }
      return switch naming {
      case .word(let word): word
      case .counted(let prefix): "\(prefix)\(number)"
      case .lettered: String(UnicodeScalar(UInt8(clamping: 64 + number)))
      case nil: role(at: position)
      }
    }
  }

  /// The names as the last part of an address: `orders/log/broker-1`.
  public var addresses: [String] { names.map { $0.replacing(" ", with: "-") } }

  /// `bookie 2`, `controller`: what the machine at a position is, counted within its role where there are several.
  public func role(at position: Int) -> String {
    var first = 0
    for role in roles {
      if position < first + role.count {
        return role.count == 1 ? role.name : "\(role.name) \(position - first + 1)"
      }
      first += role.count
    }
    preconditionFailure("position \(position) of a log on \(machineCount) machines")
  }
}
