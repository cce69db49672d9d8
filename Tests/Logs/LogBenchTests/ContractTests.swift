import LabTesting
import LogBench
import Primitives
import Testing

/// Method: random schedules with every fault that the protocol tolerates; what clients saw is judged by a checker that
/// knows no protocol. Weakened protocols, and histories made by hand, show that it can say no.
@Suite struct ContractTests {
  private static func order(_ kind: BenchKind, weakened: [BenchOrder.Choice] = []) -> BenchOrder {
    var order = BenchOrder(kind)
    order.clients = 2
    order.weakened = weakened
    order.limits[.appends] = 4
    order.limits[.reads] = 3
    order.limits[.elections] = 2
    order.limits[.crashes] = 1
    order.limits[.unsyncedCrashes] = kind == .kafka ? 1 : 2
    order.limits[.pauses] = 1
    order.limits[.duplicates] = 2
    order.limits[.partitions] = 1
    order.limits[.reconfigurations] = 1
    return order
  }

  private static func complaints(_ order: BenchOrder, seeds: Int) throws -> (complaints: [String], answers: Int) {
    var order = order
    var (complaints, answers): ([String], Int) = ([], 0)
    for seed in 1...UInt64(seeds) {
      order.seed = seed
      let history = try order.history()
      for event in history.events {
        if case .acknowledged = event { answers += 1 }
        if case .readAnswered = event { answers += 1 }
      }
      if let complaint = HistoryChecker(history: history).complaint() { complaints.append("\(seed): \(complaint)") }
    }
    return (complaints, answers)
  }

  @Test(arguments: Sweep.table(BenchKind.allCases)) func `what clients see is what a log without a protocol may show`(
    _ kind: BenchKind
  ) throws {
    let (complaints, answers) = try Self.complaints(Self.order(kind), seeds: 16)
    #expect(complaints.isEmpty)
    #expect(answers > 8)
  }

  @Test func `a read that asks nobody shows less than it has to`() throws {
    let weak = Self.order(.raft, weakened: [.init("read_mode", "leader_local")])
    let complaints = try Self.complaints(weak, seeds: 100).complaints
    #expect(!complaints.isEmpty)
  }

  // MARK: Histories made by hand

  private static let a: UInt64 = 11
  private static let b: UInt64 = 12

  @Test func `answers out of order are no log`() {
    let overtaken = BenchHistory(
      events: [
        .appendAsked(request: 1, entry: Self.a), .acknowledged(request: 1, index: 2),
        .appendAsked(request: 2, entry: Self.b), .acknowledged(request: 2, index: 1),
      ], entries: [.init(index: 1, entry: Self.b), .init(index: 2, entry: Self.a)])
    #expect(HistoryChecker(history: overtaken).complaint() != nil)
    // Asked for at the same time, either may come first.
    let together = BenchHistory(
      events: [
        .appendAsked(request: 1, entry: Self.a), .appendAsked(request: 2, entry: Self.b),
        .acknowledged(request: 1, index: 2), .acknowledged(request: 2, index: 1),
      ], entries: overtaken.entries)
    #expect(HistoryChecker(history: together).complaint() == nil)
  }

  @Test func `a read sees what was acknowledged before it was asked for`() {
    var history = BenchHistory(
      events: [
        .appendAsked(request: 1, entry: Self.a), .acknowledged(request: 1, index: 1), .readAsked(request: 256),
        .readAnswered(request: 256, tail: 0),
      ], entries: [.init(index: 1, entry: Self.a)])
    #expect(HistoryChecker(history: history).complaint() != nil)
    history.events.swapAt(1, 2)
    #expect(HistoryChecker(history: history).complaint() == nil)
  }

  @Test func `what is lost, doubled, or turned away and kept, is complained of`() {
    let events: [BenchHistory.Event] = [.appendAsked(request: 1, entry: Self.a), .acknowledged(request: 1, index: 1)]
    for entries in [[], [2], [1, 2]] as [[UInt64]] {
      let history = BenchHistory(events: events, entries: entries.map { .init(index: $0, entry: Self.a) })
      #expect(HistoryChecker(history: history).complaint() != nil)
    }
    let kept = BenchHistory(
      events: [.appendAsked(request: 1, entry: Self.a), .rejected(request: 1)],
      entries: [.init(index: 1, entry: Self.a)])
    #expect(HistoryChecker(history: kept).complaint() != nil)
    // Nobody knows what became of an append without an answer.
    for entries in [[], [1]] as [[UInt64]] {
      let unknown = BenchHistory(events: [events[0]], entries: entries.map { .init(index: $0, entry: Self.a) })
      #expect(HistoryChecker(history: unknown).complaint() == nil)
    }
  }
}
