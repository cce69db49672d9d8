# Design (c): the database's own log is the topic, keyed by document. One document has one partition, one order and one
# reader at a time, so the index sees its changes in the order in which the database made them. Order is a property of
# the topic here, so no versions are needed.
name: log-keyed-by-document
summary: The change log, keyed by document. A late change delays the later ones instead of overwriting them.
horizon: 1h                             # a change that is not indexed by then counts as stuck
channels:
  changes: {kind: topic, key: doc_id, schema: change.v1}
nodes:
  editor: {kind: client, do: [{call: database, key: edit_id, retry: 3}]}
  database:
    team: docs
    do:                                 # one commit, one entry of the database's log
      - tx: [{write: document, key: edit_id}, {publish: changes, event: Changed}]
  indexer: {team: search, trigger: changes, do: [{write: indexed, key: edit_id}]}
workflow: {start: editor, core: [database, indexer], must_complete: true}
expect:
  once: [document, indexed]
  all_or_none: [[document, indexed]]
  ordered: [{indexer: doc_id}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  two-edits-and-the-first-is-late:
    summary: The second change waits behind the first one, because they share a partition.
    load: {count: 2, every: 100ms, same: [doc_id]}
    faults: [{delay: changes -> indexer, by: 5s}]
    result: done
    effects: {indexed: 2}
    outcome: []
  indexer-reads-again:
    summary: It reads from its last offset. What it had indexed already carries a key, and is skipped.
    faults: [{crash: indexer, after: work}]
    result: done
    effects: {indexed: 1}
    outcome: []
  one-document-cannot-be-indexed:
    summary: The price of order. The first change always fails, and the second waits behind it until a person acts.
    load: {count: 2, every: 100ms, same: [doc_id]}
    faults: [{poison: indexer/indexed}]
    result: waiting
    effects: {document: 2, indexed: 0}
    outcome: [SAGA, STUCK]

allow:
  - {rule: HW403, because: "a change is a fact; the index only has to catch up"}
  - {rule: HW103, because: "parking it would let later changes of the document overtake it, which is OOO"}
