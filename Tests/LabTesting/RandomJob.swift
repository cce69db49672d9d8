import Primitives

/// A stream job with rows, and the records that it gets, drawn by seed.
///
/// It is kept as values, so that a reference can run it without the product's reader. `text` is its graph file.
public struct RandomJob: Sendable {
  public enum Work: String, CaseIterable, Sendable { case none, idempotent, transactional }

  /// The number of a counter, or the position of a state. Nil is `missing`.
  public typealias Value = Int?

  public struct Row: Sendable {
    public var isCounter: Bool
    public var initial: Value
    /// True if all requests have the same row, although their records are in different partitions.
    public var isShared: Bool
    public var isInMemory: Bool
    public var windowSeconds: Int?
  }

  public enum Change: Sendable {
    case add(Int)
    case set(Value)
    case keep
  }

  public enum Action: Sendable {
    /// An empty `from` is no guard.
    case write(row: Int, Change, from: [Value], otherwise: [Step])
    case read(row: Int, is: Value, then: [Step])
    case transaction([Step])
    case compute(milliseconds: Int)
    case stop
  }

  public struct Step: Sendable {
    /// Unique in the job.
    public var id: Int
    public var event: Int?
    public var action: Action
    /// True for a write that has the request as its `key`.
    public var isKeyed = false
  }

  /// A record that each request publishes. Its position is its event.
  public struct Publication: Sendable {
    public var topic: Int
    var pauseSeconds: Int
  }

  public var rows: [Row] = []
  public var work = Work.none
  public var keepsState = false
  public private(set) var steps: [Step] = []
  public private(set) var publications: [Publication] = []
  public private(set) var requests = 1
  private(set) var settings: [String] = []
  private(set) var requestInterval = ""
  private(set) var expectations: [String] = []
  private var generator: SeededGenerator
  private var stepCount = 0

  public var hasWindows: Bool { rows.contains { $0.windowSeconds != nil } }

  /// Records are about a multiple of 4 s apart, and windows end midway. So no latency decides whether one has closed.
  public init(seed: UInt64) {
    generator = SeededGenerator(seed: seed).fork(label: "job")
    work = pick([.none] + Work.allCases)
    keepsState = one(in: 2)
    requests = pick([1, 2, 2, 3])
    requestInterval = pick(["3ms", "170ms", "4050ms"])
    let topics = pick([[0], [0, 1], [0, 1]])
    for _ in 0..<pick([2, 3, 3, 4]) {
      publications.append(Publication(topic: pick(topics), pauseSeconds: pick([0, 0, 4, 8])))
    }
    let mayExpire = one(in: 2)
    for _ in 0..<pick([1, 2, 2, 3]) { rows.append(row(mayExpire: mayExpire)) }
    var actions = rows.indices.map { write(to: $0, depth: 1, isInTransaction: false) }
    for _ in 0..<pick([1, 2, 3]) {
      actions.insert(action(depth: 2, isInTransaction: false), at: pick(Array(0...actions.count)))
    }
    for action in actions { steps.append(step(action, event: one(in: 3) ? pick(Array(publications.indices)) : nil)) }
    if one(in: 4) {
      var keyed = step(.write(row: 0, rows[0].isCounter ? .add(1) : .set(1), from: [], otherwise: []))
      keyed.isKeyed = true
      steps.insert(keyed, at: pick(Array(steps.indices)))
    }
    settings = [
      "checkpoint: \(pick(["15ms", "500ms", "5s", "10s"]))", "concurrency: \(pick([1, 1, 2, 4]))",
      "instances: \(pick([1, 1, 1, 2]))",
      pick(["guarantee: exactly_once", "guarantee: at_least_once", "offsets: transaction"]),
    ]
    expectations = ["ends: \(term())", "implies: [{if: \(term()), \(pick(["then", "not"])): \(term())}]"]
  }

  /// The first row always lasts, and belongs to one request.
  private mutating func row(mayExpire: Bool) -> Row {
    let isCounter = one(in: 2)
    let isInMemory = !rows.isEmpty && one(in: 3)
    return Row(
      isCounter: isCounter, initial: isCounter ? pick([0, 0, 1]) : pick([nil, nil, 0]),
      isShared: !rows.isEmpty && one(in: 3), isInMemory: isInMemory,
      windowSeconds: mayExpire && !isInMemory ? pick([2, 6, 6, 10, nil]) : nil)
  }

  private mutating func action(depth: Int, isInTransaction: Bool) -> Action {
    let row = pick(Array(rows.indices))
    switch generator.next(below: 7) {
    case 0: return .compute(milliseconds: pick([30, 300, 900]))
    case 1...2 where depth > 0:
      return .read(row: row, is: value(of: row), then: branch(depth: depth - 1, isInTransaction: isInTransaction))
    case 3 where depth > 0 && !isInTransaction && work != .transactional:
      let first = step(write(to: row, depth: 0, isInTransaction: true))
      return .transaction([first] + branch(depth: depth - 1, isInTransaction: true))
    default: return write(to: row, depth: depth, isInTransaction: isInTransaction)
    }
  }

  private mutating func write(to row: Int, depth: Int, isInTransaction: Bool) -> Action {
    let change: Change = rows[row].isCounter ? .add(pick([1, 1, 2, -1])) : .set(value(of: row))
    guard one(in: 2) else { return .write(row: row, change, from: [], otherwise: []) }
    let allowed = [rows[row].initial, value(of: row)].withoutRepeats
    let otherwise = depth > 0 && one(in: 2) ? branch(depth: depth - 1, isInTransaction: isInTransaction) : []
    let isHeartbeat = one(in: 8) && !allowed.contains(nil)
    return .write(row: row, isHeartbeat ? .keep : change, from: allowed, otherwise: otherwise)
  }

  private mutating func branch(depth: Int, isInTransaction: Bool) -> [Step] {
    let first = step(action(depth: depth, isInTransaction: isInTransaction))
    return !isInTransaction && one(in: 4) ? [first, step(.stop)] : [first]
  }

  private mutating func step(_ action: Action, event: Int? = nil) -> Step {
    stepCount += 1
    return Step(id: stepCount, event: event, action: action)
  }

  private mutating func term() -> String {
    let row = pick(rows.indices.filter { !rows[$0].isInMemory && !rows[$0].isShared })
    let values = [pick([0, 1, 2]), pick([0, 1, 2])].withoutRepeats
    return "{row\(row): \(list(values.map { name(of: $0, in: row) }))}"
  }

  private mutating func value(of row: Int) -> Value { pick(rows[row].isCounter ? [0, 1, 2, 3] : [nil, 0, 1, 2]) }
  private mutating func one(in chances: UInt64) -> Bool { generator.next(below: chances) == 0 }
  private mutating func pick<Element>(_ all: [Element]) -> Element {
    all[Int(generator.next(below: UInt64(all.count)))]
  }
}
