# Design (a): a default Kafka consumer group. A member that does not poll for five minutes loses its partition, and
# a statement takes seven. It still mails the statement, but can no longer commit; by then the other member is at work
# on the same record, and will be too slow as well.
name: default-poll-interval
summary: Seven minutes of work in a Kafka consumer group. With no fault, one statement is mailed again and again.
horizon: 15m
channels:
  closings: {product: kafka, key: account_id, partitions: 2, start: earliest, schema: closing.v1,
    log: {protocol: kafka, min_isr: 2}}
nodes:
  ledger: {kind: client, do: [{publish: closings, event: MonthClosed}]}
  printer:
    instances: 2
    trigger: {closings: {on_error: retry}}
    do: [{compute: render, takes: 7m}, {effect: statement}]
workflow: {start: ledger, core: [printer], must_complete: true}
expect: {once: [statement]}

scenarios:
  calm:
    summary: No fault is needed. The partition goes back and forth, and its offset never moves.
    result: done
    effects: {statement: 2}
    outcome: [DUP, STUCK]
  one-member-dies:
    summary: The other member takes over, and is too slow in just the same way.
    faults: [{crash: printer/1, at: 1m, restart: 10m}]
    result: done
    effects: {statement: 4}
    outcome: [DUP, STUCK]

allow:
  - {rule: HW103, because: "a limit would only park a statement that was mailed already"}
  - {rule: HW106, because: "work that outlasts the poll interval is the point of this file"}
  - {rule: HW202, because: "a key would stop the mails and leave the partition stuck; longer-poll-interval mends both"}
