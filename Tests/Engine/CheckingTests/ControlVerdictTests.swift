import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Arms, blocks and second starts are judged by the rules for branches, caught errors and superseded work.
@Suite struct ControlVerdictTests {
  private static let cases = [
    ConsumerCase(
      name: "an arm asks again",
      steps: """
        {do: [{call: bank, is: {pending: [{effect: note, key: id}, {fail: again, retry: true}], \
        ready: [{effect: mail, key: id}]}}], retry: 1, on_error: ignore}
        """, bank: "{choose: {a: [{reply: pending}], b: [{reply: ready}]}}", codes: []),
    ConsumerCase(
      name: "a journal keeps the answer",
      steps: """
        {wait: {approved: [{effect: refund, key: id}], rejected: [{effect: letter, key: id}]}, from: outside, \
        timeout: 1d, else: [{stop: late}]}
        """, expect: "once: [refund], rides_out: 1m", codes: []),
    ConsumerCase(
      name: "a retry asks again",
      steps: """
        {wait: {approved: [{effect: refund, key: id}], rejected: [{effect: letter, key: id}]}, from: outside, \
        takes: 1s}
        """, node: "concurrency: 1", codes: [.diverge]),
    ConsumerCase(
      name: "a callee decides again",
      steps: "{call: bank, is: {good: [{effect: parcel, key: id}], bad: [{effect: letter, key: id}]}}",
      node: "concurrency: 1", bank: "{choose: {a: [{reply: good}], b: [{reply: bad}]}}", codes: [.diverge]),
    ConsumerCase(
      name: "silence skips what must happen",
      steps: """
        {wait: {approved: [{effect: refund, key: id}], rejected: [{effect: letter, key: id}]}, from: outside, \
        timeout: 1d, else: [{stop: late}]}
        """, expect: "eventually: [refund]", codes: [.lost]),
    ConsumerCase(
      name: "its own claim turns a retry away", steps: "{call: bank, is: {ok: [{effect: mail, key: id}], taken: []}}",
      expect: "once: [mail]", bank: "{write: job, from: [missing], to: taken, else: [{reply: taken}, {stop: seen}]}",
      codes: [.lost]),
    ConsumerCase(
      name: "its own claim stops a retry", steps: "{call: bank, is: {taken: [{stop: seen}]}}, {effect: mail, key: id}",
      expect: "once: [mail]", bank: "{write: job, from: [missing], to: taken, else: [{reply: taken}, {stop: seen}]}",
      codes: [.lost]),
    ConsumerCase(
      name: "its own claim gives the same reply", steps: "{call: bank, is: {ok: [{effect: mail, key: id}]}}",
      expect: "once: [mail]", bank: "{write: job, from: [missing], to: taken, else: [{reply: ok}, {stop: seen}]}",
      codes: []),
    ConsumerCase(
      name: "an ignored error skips the arms",
      steps: "{call: bank, retry: 0, on_error: ignore, is: {ok: [{effect: mail, key: id}]}}", expect: "once: [mail]",
      codes: [.lost]),
    ConsumerCase(
      name: "a block swallows an error",
      steps: "{do: [{call: bank, retry: 0}, {effect: mail, key: id}], on_error: ignore}", expect: "once: [mail]",
      codes: [.lost]),
    ConsumerCase(
      name: "a block swallows a local error", steps: "{do: [{effect: mail, key: id}], on_error: ignore}",
      expect: "once: [mail]", node: "concurrency: 1", codes: [.lost]),
    ConsumerCase(
      name: "a block only logs after an effect",
      steps: """
        {do: [{effect: note, key: id}, {call: bank, retry: 0}, {effect: mail, key: id}], on_error: [{compute: \
        log}]}
        """, expect: "once: [mail]", codes: [.lost]),
    ConsumerCase(
      name: "a block handles an error",
      steps: "{do: [{call: bank, retry: 0}, {effect: mail, key: id}], on_error: [{effect: alert, key: id}]}",
      expect: "once: [mail]", codes: []),
    ConsumerCase(
      name: "a caught error splits a group",
      steps: """
        {do: [{effect: debit, key: id}, {call: bank, retry: 0}, {effect: credit, key: id}], on_error: [{effect: \
        alert, key: id}]}
        """, expect: "all_or_none: [[debit, credit]]", codes: [.saga]),
    ConsumerCase(
      name: "a fallback repeats the effect",
      steps: "{do: [{effect: mail, key: id}, {call: bank, retry: 0}], on_error: [{effect: mail, key: other}]}",
      codes: [.dup]),
    ConsumerCase(
      name: "a fallback has the same key",
      steps: "{do: [{effect: mail, key: id}, {call: bank, retry: 0}], on_error: [{effect: mail, key: id}]}", codes: []),
    ConsumerCase(
      name: "a caught fail ends nothing",
      steps: "{do: [{fail: sorry}], on_error: ignore}, {effect: debit, key: id}, {effect: credit, key: id}",
      expect: "once: []", node: "ack: before", codes: [.partial]),
    ConsumerCase(
      name: "a block passes its error on",
      steps: "{do: [{call: bank}, {effect: mail, key: id}], on_error: [{fail: again, retry: true}]}",
      expect: "eventually: [mail]", node: "concurrency: 1", codes: []),
    ConsumerCase(
      name: "an activity decides again",
      steps: """
        {do: [{choose: {a: [{effect: refund, key: id}], b: [{effect: parcel, key: id}]}}, {call: bank}], retry: \
        forever}
        """, codes: [.diverge]),
    ConsumerCase(
      name: "an activity meets its own claim",
      steps: """
        {do: [{write: job, from: [missing], to: taken, else: [{stop: seen}]}, {call: bank}], retry: forever}
        """, expect: "once: [charge]", codes: [.lost]),
    ConsumerCase(
      name: "a long outage exhausts an activity", steps: "{do: [{call: bank}], retry: 5}",
      expect: "eventually: [charge], all_or_none: []", codes: []),
    ConsumerCase(
      name: "a deadline ends a wait",
      steps: """
        {do: [{wait: approved, from: outside}, {effect: refund, key: id}], within: 1d, on_error: [{effect: \
        letter, key: id}]}
        """, expect: "never: [STUCK, ORPHAN], implies: [{if: refund, then: approved, always: true}]", codes: []),
    ConsumerCase(
      name: "plain blocks hide no half-done work", steps: "{do: [{effect: debit, key: id}, {do: [{call: bank}]}]}",
      expect: "once: [], never: [PARTIAL]", node: "ack: before", codes: [.partial]),
    ConsumerCase(
      name: "join, durable", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]",
      node: "work: durable, concurrency: 2, serial: {by: thread, busy: join}", codes: [.lost]),
    ConsumerCase(
      name: "join, in memory", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]", node: "concurrency: 2, serial: {by: thread, busy: join}",
      codes: [.lost]),
    ConsumerCase(
      name: "refuse, durable", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]",
      node: "work: durable, concurrency: 2, serial: {by: thread, busy: refuse}", codes: []),
    ConsumerCase(
      name: "refuse, in memory", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]", node: "concurrency: 2, serial: {by: thread, busy: refuse}",
      codes: []),
    ConsumerCase(
      name: "replace, durable", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]",
      node: "work: durable, concurrency: 2, serial: {by: thread, busy: replace}", codes: []),
    ConsumerCase(
      name: "replace, in memory", steps: "{compute: think, takes: 2s}, {effect: answer, key: id}",
      expect: "eventually: [answer], never: [LOST]", node: "concurrency: 2, serial: {by: thread, busy: replace}",
      codes: []),
    ConsumerCase(
      name: "a replaced run keeps a hold",
      steps: "{effect: hold, key: id}, {compute: think, takes: 2s}, {effect: answer, key: id}",
      node: "work: durable, serial: {by: thread, busy: replace}", codes: [.saga]),
    ConsumerCase(
      name: "a replaced run releases its hold",
      steps: "{effect: hold, key: id, undo: {effect: release, key: id}}, {compute: think, takes: 2s}",
      node: "work: durable, serial: {by: thread, busy: replace}", codes: []),
    ConsumerCase(
      name: "a joined request has the same value", steps: "{compute: think, takes: 2s}, {effect: answer, key: thread}",
      expect: "once: [{answer: thread}], never: [LOST]", node: "work: durable, serial: {by: thread, busy: join}",
      codes: []),
  ]

  @Test(arguments: cases)
  func `a check finds exactly these violations`(design: ConsumerCase) throws {
    #expect(try design.foundCodes() == design.codes)
  }

  @Test func `an error is caught by an entry that has no step for the event`() throws {
    let design = try ResultDesign(
      """
      channels: {news: {kind: topic}}
      nodes:
        web: {kind: client, do: [{publish: news, event: closed}, {publish: news, event: opened}]}
        bot: {trigger: news, do: [{call: bank, on_error: {failed: [{compute: log, when: opened}]}}]}
        bank: {do: [{effect: charge, key: id}]}
      """)
    #expect(try design.run(["{poison: bank/charge}"], load: "1").violatingCodes.isEmpty)
  }

  @Test func `a group is whole if a replayed member is undone`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: bot, key: id, retry: 3}]}
        bot:
          work: durable
          serial: {by: thread, busy: replace}
          do:
            - {reply: started}
            - {effect: debit, key: id, undo: {effect: refund, key: id}}
            - {compute: think, takes: 2s}
            - {effect: credit, key: id, undo: {effect: recall, key: id}}
      expect: {all_or_none: [[debit, credit]]}
      """
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let search = try #require(Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal))).search)
    #expect(search.violations.map(\.code) == [])
  }
}
