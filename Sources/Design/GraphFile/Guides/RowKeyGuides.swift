import ProgressGraph

/// The `headway explain` articles on row, lock and deploy settings. The glossary covers `row`, `hold` and `lease`.
extension KeyGuides {
  static let rows: [WordGuide] = [
    key(
      "found", "the steps that run if a row has been written",
      """
      Set it on a `read` with `row`. The handler then goes on, unless these steps end in `stop`. Two attempts can \
      both read before either writes, so a guard also needs `if: unchanged` or `serial`.
      """,
      .overlap(.dup, steps: "\(guardRead), \(slowStep), {write: paid, row: order_id}, {effect: charge}")),
    key(
      "missing", "the steps that run if a row has not been written",
      """
      Set it on a `read` with `row`, and the handler then goes on. A row that is written after an effect does not \
      protect it: a crash between the two repeats the effect.
      """,
      Demonstration(
        shows: .dup, faults: "{crash: worker, after: charge}",
        steps: "{read: paid, row: order_id, missing: [{effect: charge}, {write: paid, row: order_id}]}")),
    key(
      "stop", "end the handler successfully",
      """
      The handler replies or acknowledges, and skips its other steps. An open `tx` commits, and in a fan-out only \
      the branch ends. What an earlier attempt has begun is still owed: if a retry stops before it, that is PARTIAL.
      """,
      Demonstration(
        shows: .partial, faults: "{crash: worker, before: charge}",
        steps: "\(guardRead), {write: paid, row: order_id}, {effect: charge}")),
    key(
      "if", "write only if what was read is unchanged",
      """
      With `if: unchanged`, a `write` with `row` is refused if another attempt has written any row that this one has \
      read. Test and write are atomic, and in a `tx` the row stays locked until the commit. It does not protect \
      the steps before it, as in this example.
      """,
      .overlap(.dup, steps: "\(guardRead), \(slowStep), {effect: charge}, \(claim(else: "{stop: too late}"))")),
    key(
      "else", "what runs after a refused write, or a wait that timed out",
      """
      On a `write` with `if`, these steps run in place of the write. Without `else` the attempt fails, and can be \
      retried. On a `wait`, they run after its `timeout`. The handler then goes on, unless they end in `stop` or `fail`.
      """,
      .overlap(.dup, steps: "\(guardRead), \(slowStep), \(claim(else: "")), {effect: charge}")),
    key(
      "once", "effects that happen exactly once",
      """
      Under `expect`. A name is counted for each trigger, and `{charge: order_id}` for each value of that field, \
      whichever trigger or branch does it. An effect is also counted by the field of a row if its handler stops when \
      it finds that row, and writes the row itself.
      """,
      Demonstration(shows: .dup, load: Demonstration.oneOrderTwice, expect: "once: [{charge: order_id}]")),
    key(
      "serial", "one work unit at a time for each value of a field",
      """
      `serial: order_id` is a lock that a crash releases. `serial: {by: order_id, lease: 2m}` is a stored lock. It \
      ends with the work or after its `lease`, whether its holder is dead or still working. With `lease: forever`, a \
      crash blocks all later work for that value.
      """,
      .crash("before", .stuck, worker: "serial: {by: order_id, lease: forever}")),
    key(
      "by", "the field of a lock, or the size of a fault",
      """
      In `serial`, there is one lock for each value of this field. It protects only the rows of the same field. On \
      `slow`, `delay` and `skew`, it is the time that is added.
      """,
      Demonstration(
        shows: .stale, worker: "concurrency: 2, serial: {by: customer_id}",
        steps: "{read: total, row: order_id}, \(slowStep), {write: total, row: order_id}",
        load: Demonstration.oneOrderTwice)),
    key(
      "until", "what ends a hold, or a waiver",
      """
      On a `hold`, it is the step that other work must have done before the held work goes on, or `work` for the \
      next work to arrive. In `allow`, it is the last day on which the waiver counts.
      """,
      .held(times: 1)),
    key(
      "times", "how often held work is overtaken",
      "A `hold` lasts until other work has done its `until` step this many times. The default is 1.", .held(times: 2)),
  ]

  static let deploys: [WordGuide] = [
    key(
      "deploy", "a rolling restart",
      """
      A fault that only scenarios inject. Each instance in turn refuses new work, is killed when it is idle or its \
      `grace` is over, and restarts 1s later. With `changes`, the new code of a durable node differs at one step.
      """,
      .deployDuringWork(grace: "")),
    key(
      "grace", "how long a deploy lets an instance finish its work",
      "The default is 30s. Work that takes longer is killed, as by a crash.", .deployDuringWork(grace: ", grace: 10s")),
    key(
      "changes", "the step at which a deploy changes a durable node",
      """
      An open run that has this step in its journal cannot be replayed, unless its node is `pinned`. Runs that reach \
      the step later use the new code. For a change of steps, `headway diff` prints the `deploy` that tries it.
      """,
      .changedCode(worker: "work: durable")),
    key(
      "pinned", "open durable runs keep the code that they began with",
      """
      `true` models an engine's worker versions or patches: a `deploy` with `changes` affects only new runs. The \
      default is `false`.
      """,
      .changedCode(worker: "work: durable, pinned: false")),
  ]

  private static let guardRead = "{read: paid, row: order_id, found: [{stop: done before}]}"
  private static let slowStep = "{compute: prepare, takes: 200ms}"

  private static func claim(else steps: String) -> String {
    "{write: paid, row: order_id, if: unchanged, else: [\(steps)]}"
  }
}

extension Demonstration {
  fileprivate static let oneOrderTwice = "{count: 2, every: 1ms, same: [order_id]}"

  fileprivate static func overlap(_ shows: AnomalyCode, steps: String) -> Self {
    Self(shows: shows, worker: "concurrency: 2", steps: steps, load: oneOrderTwice)
  }

  /// An example of a race: its requests are too far apart to overlap unless a `hold` fault delays the first.
  fileprivate static func held(times: Int) -> Self {
    Self(
      shows: .stale, faults: "{hold: worker, before: total-2, until: total-2\(times == 1 ? "" : ", times: \(times)")}",
      worker: "concurrency: 2", steps: "{read: total, row: order_id}, {write: total, row: order_id}",
      load: "{count: \(times + 1), every: 1s, same: [order_id]}")
  }

  fileprivate static func deployDuringWork(grace: String) -> Self {
    Self(
      shows: .lost, faults: "{deploy: worker, at: 1s\(grace)}", worker: "ack: before",
      steps: "{compute: render, takes: \(grace.isEmpty ? "1m" : "20s")}, {effect: charge}")
  }

  fileprivate static func changedCode(worker: String) -> Self {
    Self(
      shows: .stuck, faults: "{deploy: worker, at: 10m, changes: charge}", worker: worker,
      steps: "{effect: charge}, {wait: 30m}, {write: order}")
  }
}
