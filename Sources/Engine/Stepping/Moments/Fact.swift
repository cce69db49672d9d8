public import ProgressGraph
public import Results

/// One labelled value in the terminal UI's inspector, which describes the selected node, channel or edge.
public struct Fact: Equatable, Sendable {
  /// The name of an inspector line. Users write these in watches and lessons, with `-` for spaces: never change one.
  public enum Key: String, Sendable {
    case state, blocks, running, attempts, finished, effects, calls, waits, inbox, disk, timers, work, checkpoint
    case broker, waiting, consumers, stored, delivered, done, deleted, log, weakened, source, to, from, engine, product
    case places, refused, batch, held, guess, locks, blocked, rows, skipped
    case waitsOn = "waits on"
    case sinceThen = "since then"
    case givenUp = "given up"
  }

  /// The fixed name of this inspector line; nil for a line about a log replica, an event or an edge.
  public private(set) var key: Key?
  public let label: String
  /// On an inspector line about a log replica: its role, such as `server 2`, which watches and lessons can refer to.
  var role: String?
  /// The value that this inspector line displays; empty if the line shows an event.
  public let reading: String
  /// This line's value as Headway 0.1.0 worded it, if that differs, because tutorial lesson files compare against it.
  public internal(set) var formerReading: String?
  public internal(set) var event: TraceEvent?
  /// This inspector line's value as a number, for sums and comparisons; nil if the value is not numeric.
  public private(set) var count: Int?
  /// This line's value at the previous step, if the current step changed it; empty if the line is new.
  public var before: String?

  public var isAboutLog: Bool { key == .log || role != nil }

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

/// A user's reference to an inspector line, such as `pay.waits-on`, or `orders.server-2` for a log replica.
public struct FactName: Equatable, Sendable {
  public let place: String
  let name: String
  var key: Fact.Key? { Fact.Key(rawValue: name) }

  /// Parses a reference such as `pay.waits-on`; nil if the word contains no dot.
  public init?(_ word: String) {
    // Split at the last dot: a node or channel name may contain dots (`parcels.dlq`), but a line's name never does.
    guard let dot = word.lastIndex(of: ".") else { return nil }
    place = String(word[..<dot])
    name = String(word[word.index(after: dot)...].replacing("-", with: " "))
  }

  /// Finds the inspector line that this name refers to. `facts` returns the lines of a node or channel. If a node and a
  /// channel share the name, both are searched.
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
