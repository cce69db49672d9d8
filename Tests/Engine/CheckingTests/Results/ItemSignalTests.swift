import Results
import Testing

/// Method: two parts wait for their approvals, and a clerk may approve only one of them.
@Suite struct ItemSignalTests {
  @Test(arguments: [("none", Verdict.pass), ("part", .pass), ("id", .fail)])
  func `a sibling takes a signal only if its key is that of the request`(key: String, verdict: Verdict) throws {
    let design = try ResultDesign(
      """
      nodes:
        web: {kind: client, do: [{call: order, key: id, retry: 3}]}
        order:
          work: durable
          do:
            - {reply: ok}
            - each: 2
              by: part
              do:
                - {call: clerk, key: part}
                - {wait: approved, timeout: 1h, else: [{stop: late}]}
                - {effect: ship, key: part}
        clerk:
          work: durable
          concurrency: 5
          do:
            - {reply: ok}
            - {wait: 1s}
            - {choose: {good: [{effect: approval, key: part}, {signal: approved, key: \(key)}], bad: []}}
      expect: {at_most_once: [ship, approval], implies: [{if: ship, then: approval}]}
      """)
    #expect(design.verdict == verdict)
  }
}
