# Design (b): `max_hold` (max.poll.interval.ms) is about twice the work, and a poll takes one record. The interval
# covers a whole poll, so three statements in one would exceed it. A crashed member is still detected within 45 seconds,
# by its heartbeat. One that only hangs wakes up and finishes the same work as its successor, so the statement needs a
# key as well.
name: longer-poll-interval
summary: The same consumer group with one record for each poll, time to finish it, and a key.
horizon: 30m
channels:
  closings: {product: kafka, key: account_id, partitions: 2, start: earliest, schema: closing.v1,
    max_hold: 15m, max_deliveries: 3, dlq: true, redrive: accounts-team, log: {protocol: kafka, min_isr: 2}}
nodes:
  ledger: {kind: client, do: [{publish: closings, event: MonthClosed}]}
  printer:
    instances: 2
    trigger:
      closings:
        batch: 1                        # max.poll.records, which is 500 by default
        on_error: retry                 # the retries and the dead-letter topic are code in the consumer
    do: [{compute: render, takes: 7m}, {effect: statement, key: statement_id}]
workflow: {start: ledger, core: [printer], must_complete: true}
expect: {once: [statement], rides_out: 5m}

scenarios:
  calm: {result: done, outcome: []}
  three-statements-wait:
    summary: Together they take 21 minutes, but the member polls after each.
    load: {count: 3, same: [account_id]}
    result: done
    effects: {statement: 3}
    outcome: []
  one-member-dies:
    summary: Its heartbeat stops, and the other member has the partition long before the 15 minutes are over.
    faults: [{crash: printer/1, at: 1m, restart: 10m}]
    result: done
    effects: {statement: 1}
    outcome: []
  one-member-hangs:
    summary: The paused member loses its partition unawares. Both finish the statement, and the key deduplicates it.
    faults: [{pause: printer/1, at: 1m, for: 2m}]
    result: done
    effects: {statement: 1}
    outcome: []
