import ProgressGraph

/// The `headway explain` articles on broker and engine settings. `lease` and `partial` are covered by other articles.
enum KeyGuides {
  static let all = (channels + readers + retries + nodes + engines + rows + deploys).sorted { $0.word < $1.word }

  private static let channels: [WordGuide] = [
    key(
      "product", "the defaults of a real broker",
      """
      Gives a channel and its readers the documented defaults of a real system, including its `kind` and `log`. Any \
      key that you write yourself wins. `headway explain` lists the products.
      """,
      .lostConfirmation(channel: "product: sqs")),
    key(
      "max_hold", "how long a live consumer may work on a delivery",
      """
      The `lease` is renewed for this long while the consumer lives. After that the record is delivered again, \
      although the work goes on. The default is the `lease` on a queue, and 5m on a topic.
      """,
      Demonstration(
        shows: .dup, channel: "max_hold: 1m, dlq: true, max_deliveries: 2", worker: "instances: 2, latency: 90s")),
    key(
      "max_deliveries", "the most times a record is delivered",
      """
      After the last delivery a record is dead-lettered if there is a `dlq`, and dropped otherwise. `none` lifts the \
      limit of a product.
      """,
      .poison(.lost, channel: "max_deliveries: 3")),
    key(
      "counts", "which deliveries count toward `max_deliveries`",
      """
      `all`, the default, counts every delivery that was received and not acknowledged. `failures` counts only \
      reported errors, and `crashes` only consumers that die. `calls` also counts deliveries that no consumer received.
      """,
      .workerDown(for: "10m", .lost, channel: "counts: calls, max_deliveries: 3, backoff: 1s")),
    key(
      "late_ack", "what an acknowledgement does after the lease",
      """
      By default it is `ignored`, so work that is always too slow is repeated without end. If it is `accepted`, it \
      finishes the record, and the copies that are already out still run. With `ack: before`, that includes every \
      copy of a prefetched record.
      """,
      Demonstration(shows: .dup, channel: "lease: 30s, late_ack: accepted", worker: "instances: 2, latency: 45s")),
    key(
      "on_crash", "what happens to a killed consumer's unacknowledged records",
      """
      By default they wait out their `lease`. With `requeue`, the closed connection brings them back at once. With \
      `fail`, a parent process survives and reports the work in progress as failed. A consumer that is paused, cut \
      off or without power is silent, and always waits out the lease.
      """,
      .crash("before", .lost, channel: "on_crash: fail, counts: failures, max_deliveries: 1")),
    key(
      "on_timeout", "what a consumer does when it has exceeded `max_hold`",
      """
      With `continue`, the default, it goes on taking records. With `stop`, that instance gives back all its \
      deliveries and takes no more until it is restarted.
      """,
      Demonstration(
        shows: .stuck, faults: "{slow: worker, by: 2m, for: 1s}", channel: "max_hold: 1m, on_timeout: stop")),
    key(
      "remembers", "what a broker knows of its deliveries after a restart",
      """
      With `nothing`, the default, it delivers every unacknowledged record as if for the first time. With `counts`, \
      the restart ends the deliveries that are out, and each record keeps its count. With `deliveries`, they stay \
      with their consumers until their leases end. Both are kept in the channel's `log`.
      """,
      Demonstration(
        shows: .stuck, faults: "{crash: worker, before: charge}, {crash: orders/broker, at: 5s}",
        channel: "lease: forever, remembers: deliveries")),
    key(
      "delays", "where a delayed message is held",
      """
      By default the `broker` hides it. A `consumer` holds it unacknowledged, so a `delay` or a `backoff` that is \
      longer than `max_hold` times out like slow work: see `late_ack` and `on_timeout`.
      """,
      Demonstration(shows: .dup, channel: "lease: 1h, delays: consumer, late_ack: accepted", delay: "90m")),
    key(
      "dedup", "how long a channel deduplicates repeated sends",
      """
      A sender that gets no acknowledgement sends again. Outside of `dedup` that makes a second record with a new \
      id, which only a business `key` can recognise. The default is `none` on a queue, 5m with `fifo`, and `session` \
      (until the sender restarts) on a topic. On a `tx`, `dedup` turns the inbox on or off.
      """,
      .lostConfirmation(channel: "dedup: none")),
    key(
      "sync", "how long an acknowledged record stays unsynced",
      """
      In a `raft` or `kafka` log: `always`, a duration, or `never`. A power failure (`disk: lose_unsynced`) loses \
      what is not synced. With `fsync: false` alone it is 30s.
      """,
      .serverCrash(disk: "lose_unsynced", log: "sync: 2m")),
    key(
      "unsynced", "where records wait for their sync",
      "In the page `cache`, the default, they survive a killed process. In its `memory` they are lost by every crash.",
      .serverCrash(disk: "keep", log: "sync: 1h, unsynced: memory")),
    key(
      "start", "where a new subscriber begins",
      """
      With `latest`, a subscriber never sees what was published before it first came up. The default is `earliest`. \
      A scenario that has a node `down` from 0s says that it was never up. Under `workflow`, `start` names the node \
      where the load begins.
      """,
      .workerDown(for: "1h", .lost, channel: "start: latest"), on: .topic),
    key(
      "dlq", "the dead-letter queue",
      """
      `true` sends dead letters to `NAME.dlq`. A name sends them to that queue or topic, which several channels \
      may share.
      """,
      .poison(.parked, channel: "dlq: true")),
    key(
      "dlq_expired", "dead-letter records that expire",
      """
      A record that outlives the `retention` is dead-lettered, not deleted. It implies `dlq: true` unless you name a \
      `dlq`.
      """,
      .workerDown(for: "2h", .parked, channel: "retention: 1h, dlq_expired: true")),
    key(
      "keeps_age", "a dead-lettered record keeps its age",
      """
      The retention of a dead letter counts from its first send. Give the dead-letter queue a longer `retention` \
      than its source, or records expire there early.
      """,
      .poison(.parked, channel: "dlq: true, keeps_age: true")),
    key(
      "fifo", "which records are delivered in order",
      """
      On a queue, `true` orders the records of one `key`. On a topic, `true` (the default) orders a partition, `key` \
      orders one key, and `false` nothing. A failing record holds up whatever is ordered behind it.
      """,
      .poison(.stuck, channel: "fifo: key, key: customer_id"), on: .topic),
  ]

  private static let readers: [WordGuide] = [
    key(
      "batch", "how many records a reader takes at once",
      """
      One attempt covers up to this many records, within one hold and one `max_runtime`. `partial` says what a \
      failure brings back.
      """,
      Demonstration(
        shows: .dup, faults: "{poison: worker/charge, nth: 3}", channel: "dlq: true, max_deliveries: 2",
        reader: "batch: 10, window: 1s, partial: all", load: "{count: 3, every: 1ms}")),
    key(
      "window", "how long a reader fills a batch",
      "The reader waits this long for a full `batch`. The lease of the first record is already running.",
      Demonstration(
        shows: .dup, faults: "{poison: worker/charge, nth: 3}", channel: "dlq: true, max_deliveries: 2",
        reader: "batch: 10, window: 5s, partial: all", load: "{count: 3, every: 1ms}")),
    key(
      "pull", "a reader asks for a record only when it has room",
      """
      By default a record whose lease has ended is sent again at once, and may wait behind its own slow work. With \
      `pull: true` it goes only to an instance that is free.
      """,
      Demonstration(
        shows: .dup, channel: "lease: 30s, late_ack: accepted", reader: "pull: false", worker: "latency: 45s")),
    key(
      "commit", "when acknowledgements become final",
      """
      After each `record` (the default), after each `batch`, or at an interval. A crash brings back everything since \
      the last commit.
      """,
      Demonstration(
        shows: .dup, faults: "{crash: worker, before: charge, nth: 3}", channel: "partitions: 1", reader: "commit: 5s",
        load: "{count: 3, every: 10ms}"), on: .topic),
  ]

  private static let retries: [WordGuide] = [
    key(
      "retry", "how many times a failed step is retried",
      """
      A number, `forever`, or a map such as `{refused: 5, failed: 2, timeout: 0}`, in which a missing kind gets no \
      retry. On a node it is the default for all calls and effects.
      """,
      .halfDone(bankDownFor: "1m", worker: "work: durable, retry: {timeout: 5}")),
    key(
      "timeout", "how long a call waits for its answer",
      """
      It applies to each attempt, and the callee keeps working after it. With `none`, a lost answer is waited for \
      forever. On a node it is the default for all calls, and with `attempts: server` also limits the node's own \
      steps. On a `wait`, it starts the `else` steps.
      """,
      Demonstration(shows: .dup, faults: "{slow: bank, at: 0s, by: 3s}", worker: "timeout: 2s", steps: "{call: bank}")),
    key(
      "on_error", "what a handler does when a call has failed",
      """
      `fail` (the default), `ignore`, or steps. A map picks steps by `refused`, `failed`, `timeout` or the text of a \
      `fail`, and any other error fails the handler.
      """,
      Demonstration(shows: .dup, faults: "{drop: bank -> worker}", steps: "{call: bank, on_error: {refused: ignore}}")),
    key(
      "backoff", "the wait before the next attempt",
      """
      One duration grows by `factor` up to `max_backoff`. In a list of waits, the last one \
      repeats. The waits together are the longest outage that the attempts survive.
      """,
      .bankDown(for: "1m", .lost, channel: "max_deliveries: 3, backoff: [1s, 10s]")),
    key(
      "factor", "how fast a backoff grows",
      "Each wait is this many times the one before. The default is 2, and 1 keeps the wait constant.",
      .bankDown(for: "1m", .lost, channel: "max_deliveries: 8, backoff: 1s, factor: 1")),
    key(
      "max_backoff", "the longest wait between attempts",
      """
      The default is 100 times the `backoff` in a durable node, and no limit elsewhere. A lower limit uses up the \
      attempts sooner.
      """,
      .bankDown(for: "1m", .lost, channel: "max_deliveries: 8, backoff: 1s, max_backoff: 2s")),
    key(
      "exhausted", "what a durable run does after the last attempt",
      "With `fail`, the default, the step fails. With `pause`, the run waits for a person and counts as PARKED.",
      .bankDown(for: "1m", .parked, worker: "work: durable, retry: 2, exhausted: pause")),
  ]

  private static let nodes: [WordGuide] = [
    key(
      "cancels", "refuse a request that comes after its own undo",
      """
      Set it on the `effect` or `write` that undoes another one of the same node. Once it has happened for a key, \
      the named step is refused for that key with a terminal error, and a record that asks for it is acknowledged. \
      It implies `compensated_by`. The node forgets the cancellation after its `dedup_window`, as in this example.
      """,
      Demonstration(
        shows: .saga, faults: "{delay: worker -> depot, by: 10m}", worker: "work: durable",
        steps: "{call: depot.ship, retry: 0, undo: {call: depot.recall}}, {call: bank}")),
    key(
      "engine", "the defaults of a real engine",
      """
      Gives a node the documented defaults of a workflow engine or a stream processor. Any key that you write \
      yourself wins. `headway explain` lists the engines.
      """,
      .crash("during", .dup, worker: "engine: temporal")),
    key(
      "managed", "a node that a provider runs",
      """
      `headway check` tries no crash, pause or outage of the node itself. Its messages, and whatever it calls, can \
      still fail.
      """,
      .halfDone(bankDownFor: "10s", worker: "work: durable, managed: true, retry: 0")),
    key(
      "instances", "how many copies of a node run",
      """
      A fault of `worker` affects all instances, and one of `worker/2` affects one. The others take over its work, \
      so an instance that was only paused resumes alongside its successor.
      """,
      .stalledInstance(for: "45s")),
    key(
      "ack", "when a record is acknowledged",
      """
      `after` the work (the default), or `before` it. With `fetch`, a failure puts the record back but a crash does \
      not. With `poll`, the record counts as done when its work begins, and the reader's next `commit` makes that \
      final. With `end`, a durable node keeps the record until its run has ended.
      """,
      .crash("before", .lost, worker: "ack: fetch")),
    key(
      "dedup_window", "how long a node remembers keys and starts",
      """
      A repeat that arrives later is new work. A durable node also takes `running` or `none`: the id of a start is \
      then remembered only during its run, or not at all.
      """,
      Demonstration(shows: .dup, faults: "{duplicate: orders}", worker: "work: durable, dedup_window: none")),
    key(
      "recorded", "whether a step is in the journal",
      """
      In a durable node, a step with `recorded: false` runs again at every replay and after each wait. On a `choose` \
      in any node, it says whether the decision is kept.
      """,
      Demonstration(
        shows: .dup, worker: "work: durable", steps: "{effect: charge, recorded: false}, {wait: 1m}, {write: order}")),
    key(
      "guarantee", "what a restart does to a stream job's output",
      """
      `exactly_once`, the default, commits output with the checkpoint. `at_least_once` publishes at once, and again \
      after a restart. `none` does not wait for the broker, so it can also lose records.
      """,
      .repeatedOutput(worker: "kind: stream, guarantee: at_least_once"), on: .topic),
    key(
      "transaction_timeout", "how long a checkpoint's output waits for its commit",
      """
      An `exactly_once` stream job that is down for longer between a checkpoint and its commit loses that output. \
      The fault point `during: checkpoint` is that moment.
      """,
      .expiredTransaction(worker: "kind: stream, transaction_timeout: 15m"), on: .topic),
  ]

  private static let engines: [WordGuide] = [
    key(
      "late", "what a durable node does with a result after the timeout",
      """
      With `ignored`, the default, the retry is new work and only its own result counts. With `accepted` it is new \
      work too, and the first result of any attempt counts. With `joins`, one engine runs both sides: a callee that \
      has not crashed recognises the retry. `reliable: true` implies `joins`.
      """,
      Demonstration(
        shows: .dup, faults: "{drop: bank -> worker}", worker: "work: durable, late: ignored", steps: "{call: bank}")),
    key(
      "attempts", "where a durable node's attempts are counted and timed",
      """
      With `worker`, the default, a crash resets the count, and only calls time out. With `server`, a crash uses up \
      the attempt in progress once its `timeout` is over, and the count and the backoff survive. The node's own \
      effects, messages and `takes` time out too, and such an attempt goes on beside its retry.
      """,
      Demonstration(
        shows: .dup, faults: "{pause: worker, before: charge, for: 5s}",
        worker: "work: durable, attempts: server, timeout: 2s")),
    key(
      "takeover", "when another instance takes over from one that crashed",
      """
      For durable nodes and stream jobs with several `instances`. The default is 1s. With `never`, the work waits \
      until the same instance is back.
      """,
      Demonstration(
        shows: .stuck, faults: "{crash: worker/1, before: charge, restart: never}",
        worker: "work: durable, instances: 2, takeover: never")),
    key(
      "resume", "where a durable run resumes after a wait",
      """
      After the `wait`, which is the default, or at the last `checkpoint` before it. The steps in between are then \
      outside the journal, unless they say `recorded: true`. A `choose` or a fan-out counts as a checkpoint.
      """,
      Demonstration(
        shows: .dup, worker: "work: durable, resume: checkpoint",
        steps: "{checkpoint: review}, {effect: charge}, {wait: 1m}, {write: order}")),
    key(
      "early", "what happens to a signal that arrives before its wait",
      """
      It is `kept` until the wait begins, which is the default, or `dropped`: the wait does not see it, and it counts \
      as ORPHAN. On a node it is the default for all waits.
      """,
      Demonstration(
        shows: .orphan, worker: "work: durable",
        steps: "{signal: paid}, {wait: paid, timeout: 1m, early: dropped}, {effect: charge}")),
    key(
      "state", "what a restart does to a stream job's writes",
      """
      With `rewound`, the default, writes take effect with the checkpoint. With `kept` they take effect at once, and \
      the records since the last checkpoint repeat them. A `version`, a `tx` or `work: idempotent` prevents that.
      """,
      Demonstration(
        shows: .dup, faults: "{crash: worker, after: count}", worker: "kind: stream, state: kept",
        steps: "{write: count}"), on: .topic),
    key(
      "offsets", "where a stream job commits its offsets",
      """
      With `checkpoint`, the default, an `exactly_once` job commits its output after its offsets, so a \
      `transaction_timeout` loses it. With `transaction` it commits both together. The timeout then runs from the \
      first output to the checkpoint, and restarts the job without a loss.
      """,
      Demonstration(
        shows: .stuck, worker: "kind: stream, offsets: transaction, checkpoint: 1s, transaction_timeout: 10s",
        steps: "{publish: receipts}, {compute: score, takes: 20s}"), on: .topic),
  ]

  static func key(
    _ word: String, _ title: String, _ meaning: String, _ example: Demonstration, on kind: ChannelKind = .queue
  ) -> WordGuide {
    WordGuide(
      word, kind: .key, title: title, sections: [("Meaning", [meaning])], design: example.design(name: word, on: kind),
      shows: example.shows)
  }
}
