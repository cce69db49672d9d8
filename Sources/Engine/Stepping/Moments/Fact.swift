public import ProgressGraph
public import Results

/// One line of the inspector.
public struct Fact: Equatable, Sendable {
  /// The identifier of a fact in code, watches and lessons. Users write these, with `-` for spaces: never change one.
  public enum Key: String, Sendable {
    case state, blocks, running, attempts, finished, effects, calls, waits, inbox, disk, timers, work, checkpoint
    case broker, waiting, consumers, stored, delivered, done, deleted, log, weakened, source, to, from, engine, product
    case places, refused, batch, held, guess, locks, blocked, rows
    case waitsOn = "waits on"
    case sinceThen = "since then"
    case givenUp = "given up"
  }

  /// The key; nil for the line of a replica, an event or an edge.
  public private(set) var key: Key?
  public let label: String
  /// A replica's role, such as `server 2`. Watch expressions and lessons can use it as a name too.
  var role: String?
  /// The displayed value, unless the line shows an event.
  public let reading: String
  /// The value as version 0.1.0 worded it, if that differs. Lessons compare against it.
  public internal(set) var formerReading: String?
  public internal(set) var event: TraceEvent?
  /// The numeric value, for sums and comparisons.
  public private(set) var count: Int?
  /// The value one step earlier, if the step changed it; empty for a new line.
  public var before: String?

  init(_ event: TraceEvent) {
    self.init("at s\(event.step)", "")
    self.event = event
  }

  public init(_ label: String, _ reading: String) { (self.label, self.reading) = (label, reading) }

  public init(_ key: Key, _ reading: String, count: Int? = nil) {
    self.init(key.rawValue, reading)
    (self.key, self.count) = (key, count)
  }

  /// - Parameter rest: the text after the number.
  public init(_ key: Key, _ count: Int, _ rest: String = "") { self.init(key, "\(count)\(rest)", count: count) }
}

/// A fact's name as users write it: `pay.waits-on`, or `orders.server-2` for a replica by its name in the log.
public struct FactName: Equatable, Sendable {
  public let place: String
  let name: String
  var key: Fact.Key? { Fact.Key(rawValue: name) }

  /// Nil for a word that names no fact.
  public init?(_ word: String) {
    // A node or channel name may contain a dot, as `parcels.dlq` does; a fact's name never does.
    guard let dot = word.lastIndex(of: ".") else { return nil }
    place = String(word[..<dot])
    name = String(word[word.index(after: dot)...].replacing("-", with: " "))
  }

  /// - Parameter facts: returns the facts of a node or channel. If both have the name, the one with the fact wins.
  public func fact(in graph: Graph, _ facts: (Edge.End) -> [Fact]) -> Fact? {
    let key = key
    return places(in: graph).flatMap(facts).first {
      $0.key == key && (key != nil || $0.label == name || $0.role == name)
    }
  }

  func places(in graph: Graph) -> [Edge.End] {
    [graph.node(named: place).map(Edge.End.node), graph.channel(named: place).map(Edge.End.channel)].compactMap { $0 }
  }
}
