import Testing

/// Method: a locked read, or a claim in a callee, keeps work from being repeated. Each edit opens one way around it.
@Suite struct GuardedRepeatTests {
  private let lock = RuleTwins(
    code: "HW202",
    design: """
      rows: {cart: {by: cart_id, states: [open, paid, closed, expired], initial: open}}
      nodes:
        web: {kind: client, do: [{call: shop.pay, retry: 1}, {call: shop.close, retry: 1}]}
        shop:
          instances: 2
          handlers:
            pay: [{write: cart, from: [open], to: paid, else: []}]
            close:
              - tx:
                  - {read: cart, lock: true, is: {closed: [{stop: done}], open: [{fail: not paid}]}}
                  - {write: order}
                  - {write: cart, to: closed}
                dedup: false
      expect: {once: [{order: cart_id}]}
      """)

  private let claim = RuleTwins(
    code: "HW202",
    design: """
      rows: {seen: {by: order_id, states: [new, taken], initial: new}}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: store, is: {known: [{stop: done}]}}, {effect: mail}]}
        store: {do: [{write: seen, from: [new], to: taken, else: [{reply: known}]}]}
      expect: {at_most_once: [mail]}
      """)

  @Test func `a state that nothing leads back from is a mark`() throws {
    try lock.expectSound(formerlyWaived: "shop")
    try lock.expectSound(after: [
      "{write: cart, from: [open], to: paid, else: []}":
        "{tx: [{read: cart, lock: true, is: {closed: [{stop: late}]}}, {write: cart, to: paid}]}"
    ])
    try lock.expectSound(after: [
      "{write: cart, to: closed}": "{choose: {ok: [{write: cart, to: closed}], sold_out: [{fail: none left}]}}"
    ])
  }

  @Test func `a way back or around the mark is reported`() throws {
    let pay = "{write: cart, from: [open], to: paid, else: []}"
    try lock.expectFinding(afterEach: [
      "lock: true, ": "", ", initial: open": "", "closed: [{stop: done}], ": "", "to: closed": "to: expired",
      pay: "{write: cart, to: paid}",
      pay: "{write: cart, from: [closed], to: open, else: []}, \(pay)",
      pay: "{read: cart, is: {closed: [{stop: late}]}}, {write: cart, to: paid}",
      "{write: cart, to: closed}": "{choose: {last: [{write: cart, to: closed}], more: []}}",
      "{write: order}": "{write: order}\n            - {choose: {last: [], more: [{stop: more}]}}",
      "{write: order}": "{effect: order}",
    ])
  }

  @Test func `a claim in a callee protects the work of its caller`() throws {
    try claim.expectSound(formerlyWaived: "worker")
    try claim.expectSound(after: [", else: [{reply: known}]": "", ", is: {known: [{stop: done}]}": ""])
    try claim.expectSound(
      after: [
        "{effect: mail}": "{call: mailer}", "  store: {": "  mailer: {do: [{effect: mail}]}\n  store: {",
      ], formerlyWaived: "mailer")
  }

  @Test func `a claim that the caller can get past is reported`() throws {
    try claim.expectFinding(afterEach: [
      "known: [{stop: done}]": "known: []",
      "else: [{reply: known}]": "else: [{choose: {tell: [{reply: known}], keep: []}}]",
      "{call: store,": "{call: store, on_error: ignore,", "from: [new]": "from: [new, taken]",
      "store: {do": "store: {work: idempotent, do", "to: taken,": "to: taken, key: order_id,",
      "[{write: seen": "[{reply: ok}, {write: seen", "initial: new": "initial: new, expires: 1h",
      "[{reply: known}]}": "[{reply: known}]}, {write: seen, to: new}",
    ])
  }
}
