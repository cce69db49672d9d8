import LabEngine
import MachineContract
import ProgressGraph
import Results
import Testing

/// `cancels`: a request that comes after its own undo is refused.
///
/// Method: one fault lets the undo overtake the request. Each design runs with the word and without it, so the second
/// run shows that the race is there.
@Suite struct CancellationTests {
  /// How the hotel is built. `%` stands for `cancels`.
  static let hotels = [
    "handlers: {book: [{effect: room, key: id}], cancel: [{effect: freed, key: id%}]}",
    "handlers: {book: [{write: room, key: id}], cancel: [{write: freed, key: id%}]}",
    "instances: 2, handlers: {book: [{write: room, key: id}], cancel: [{effect: freed, key: id%}]}",
    "work: transactional, handlers: {book: [{write: room, key: id}], cancel: [{write: freed, key: id%}]}",
    "work: durable, handlers: {book: [{effect: room, key: id}], cancel: [{effect: freed, key: id%}]}",
    "kind: external, handlers: {book: [{effect: room, key: id}], cancel: [{effect: freed, key: id%}]}",
    "handlers: {book: [{parallel: [[{write: room, key: id}], [{compute: a}]]}], cancel: [{write: freed, key: id%}]}",
  ]

  private static let late = "{delay: plan -> hotel, by: 10m}"

  @Test(arguments: hotels, [late, "{slow: hotel, at: 0s, by: 10m, for: 500ms}"])
  func `a late request is refused`(_ hotel: String, _ fault: String) throws {
    let run = try called(hotel, fault)
    #expect(run.codes == [], "\(run.details)")
    #expect(run.effects == ["freed"] && run.wasRefused)
    #expect(try called(hotel.replacing("%", with: ""), fault).codes == [.saga])
  }

  @Test func `a transaction that is cancelled before its commit rolls back`() throws {
    let book = "{tx: [{write: room, key: id}, {write: note, key: id}, {compute: price, takes: 5s}]}"
    let run = try called("handlers: {book: [\(book)], cancel: [{write: freed, key: id%}]}", "")
    #expect(run.codes == [] && run.effects == ["freed"] && run.wasRefused)
  }

  @Test func `a cancellation survives a crash, and is forgotten with the window`() throws {
    let hotel = Self.hotels[1]
    #expect(try called(hotel, Self.late + ", {crash: hotel, at: 1m}").effects == ["freed"])
    #expect(try called("dedup_window: 11m, " + hotel, Self.late).codes == [])
    #expect(try called("dedup_window: 9m, " + hotel, Self.late).codes == [.saga])
  }

  @Test func `a cancellation whose request never comes is no anomaly`() throws {
    let run = try called(Self.hotels[0], "{drop: plan -> hotel}")
    #expect(run.codes == [] && run.effects == ["freed"] && !run.wasRefused)
  }

  @Test(arguments: ["work: none", "work: transactional", "work: durable", "work: durable, ack: end", "ack: before"])
  func `a refused record is acknowledged once, and is not lost`(_ work: String) throws {
    let run = try sent(to: work, "{write: room, key: id}")
    #expect(run.codes == [], "\(run.details)")
    #expect(run.effects == ["freed"])
    #expect(run.trace.count { $0.verb == .failed } == 1 && run.trace.count { $0.verb == .acknowledged } == 2)
  }

  @Test func `what a refused handler did before stands`() throws {
    #expect(try sent(to: "work: none", "{effect: fee, key: id}, {write: room, key: id}").codes == [.partial])
  }

  @Test func `work that another trigger cancelled is lost`() throws {
    let text = """
      channels: {bookings: queue}
      nodes:
        web: {kind: client, do: [{send: bookings}]}
        hotel: {trigger: bookings, do: [{write: room, key: id}, {write: freed, key: id, cancels: room}]}
      scenarios:
        run: {load: {count: 2, every: 1s, same: [id]}}
      """
    #expect(try LabRun(text, scenario: "run", logs: .ideal).codes == [.lost])
  }

  /// The plan gives up after one second.
  private func called(_ hotel: String, _ faults: String) throws -> LabRun {
    let text = """
      nodes:
        web: {kind: client, do: [{call: plan, key: id, timeout: 1m}]}
        plan: {work: durable, do: [{call: hotel.book, key: id, retry: 0, undo: {call: hotel.cancel, key: id}}]}
        hotel: {concurrency: 2, \(hotel.replacing("%", with: ", cancels: room"))}
      scenarios:
        run: {faults: [\(faults)]}
      """
    return try LabRun(text, scenario: "run", logs: .ideal)
  }

  /// The booking becomes visible ten seconds after its cancellation.
  private func sent(to work: String, _ steps: String) throws -> LabRun {
    let text = """
      channels: {bookings: {kind: queue, dlq: true, max_deliveries: 2}, refusals: queue}
      nodes:
        web: {kind: client, do: [{send: bookings, delay: 10s}, {send: refusals}]}
        hotel: {\(work), handlers: {bookings: [\(steps)], refusals: [{write: freed, key: id, cancels: room}]}}
      expect: {once: [room]}
      """
    return try LabRun(text, scenario: nil, logs: .ideal)
  }
}

extension LabRun {
  fileprivate var wasRefused: Bool { trace.contains { $0.verb == .failed && $0.detail == .failure(.cancelled) } }
}
