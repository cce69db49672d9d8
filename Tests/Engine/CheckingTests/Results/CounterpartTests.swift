import ProgressGraph
import Results
import Testing

/// Method: a design accepts a failure under every kind of fault but one, so the search has to try that kind itself.
@Suite struct CounterpartTests {
  private static let queued = """
    channels: {payouts: {kind: queue, max_deliveries: 1, dlq: true, redrive: finance, dedup: forever}}
    nodes:
      web: {kind: client, do: [{send: payouts, key: id}]}
      worker: {trigger: payouts, do: [{compute: verify, takes: 5s}, {effect: transfer}]}
    """

  private static let called = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{call: bank, retry: 1, timeout: 1s}]}
      bank: {do: [{effect: transfer}]}
    """

  @Test(arguments: [(queued, "crash"), (called, "skew"), (called, "partition"), (called, "pause")])
  func `a tolerated fault stands for no other`(nodes: String, keyword: String) throws {
    let others = FaultCondition.allCases.map(\.rawValue).filter { $0 != keyword }.joined(separator: ", ")
    let design = try ResultDesign(
      "\(nodes)\nexpect: {once: [transfer], tolerate: [{under: [\(others)], because: rare}]}")
    let violation = try #require(design.check().search?.violations.first { $0.code == .dup })
    #expect(violation.faults.map(\.keyword?.rawValue) == [keyword])
    #expect(try design.repeated(violation).violated.contains("once transfer"))
  }

  @Test func `a partition loses a reply and its cancellation, while a third node still reaches the callee`() throws {
    let design = try ResultDesign(
      """
      rows:
        order: {by: id, states: [new, taken], initial: new}
        seat: {by: id, states: [free, booked, cancelled], initial: free}
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 1m}]}
        shop:
          do:
            - {write: order, from: [new], to: taken, else: [{stop: repeat}]}
            - call: seats.book
              on_error:
                - {call: desk.probe, timeout: 10s}
                - {call: seats.cancel, on_error: [{call: desk.issue, timeout: 10s}]}
        desk: {handlers: {probe: [{call: seats.ping}], issue: [{call: seats.issue}]}}
        seats:
          concurrency: 8
          handlers:
            ping: [{read: health}]
            book: [{write: seat, from: [free], to: booked, else: [{stop: late}]}]
            cancel: [{write: seat, to: cancelled}]
            issue: [{write: seat, from: [booked], to: cancelled, else: [{stop: none}]}, {effect: ticket}]
      expect: {never: [ticket], once: [], all_or_none: []}
      """)
    let violation = try #require(design.check().search?.violations.first { $0.code == .state })
    #expect(violation.faults.map(\.keyword?.rawValue) == ["partition"])
    #expect(try design.repeated(violation).violated == ["never ticket"])
  }

  @Test func `a partition loses a reply and the next call of the same step`() throws {
    let design = try ResultDesign(
      """
      rows:
        order: {by: id, states: [new, taken], initial: new}
        misses: {by: id, states: [none, one], initial: none}
        seat: {by: id, states: [free, booked, cancelled], initial: free}
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 1m}]}
        shop:
          do:
            - {write: order, from: [new], to: taken, else: [{stop: repeat}]}
            - loop: 2
              choose:
                done: []
                more:
                  - call: seats.next
                    on_error:
                      - {call: desk.probe, timeout: 10s}
                      - {write: misses, from: [none], to: one, else: [{call: desk.issue, timeout: 10s}]}
        desk: {handlers: {probe: [{call: seats.ping}], issue: [{call: seats.issue}]}}
        seats:
          concurrency: 8
          handlers:
            ping: [{read: health}]
            next: [{write: seat, from: [free], to: booked, else: [{write: seat, to: cancelled}]}]
            issue: [{write: seat, from: [booked], to: cancelled, else: [{stop: none}]}, {effect: ticket}]
      expect: {never: [ticket], once: [], all_or_none: []}
      """)
    let violation = try #require(design.check().search?.violations.first { $0.code == .state })
    #expect(violation.faults.map(\.keyword?.rawValue) == ["partition"])
    #expect(try design.repeated(violation).violated == ["never ticket"])
  }

  @Test(arguments: [("rides_out: 5m,", Verdict.fail), ("rides_out: {api: 100ms},", .fail), ("", .pass)])
  func `a managed node crashes only if rides_out covers it`(entry: String, verdict: Verdict) throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: api, key: id, retry: 3}]}
        api: {managed: true, do: [{reply: accepted}, {compute: render, takes: 20s}, {effect: mail, key: id}]}
      expect: {once: [mail], \(entry) tolerate: [{under: [poison], because: the input is validated}]}
      """)
    #expect(design.verdict == verdict)
  }
}
