# Design (b): the change is committed with the document (the outbox), and a consumer indexes it; after five failed
# deliveries it is parked. The topic has no key and the indexer has two workers, so two changes of one document may
# overtake each other. That is harmless because the index takes a change only if it is newer than what it has.
name: outbox-and-version
summary: Changes arrive at least once and in any order, and the index knows which of two is the newer one.
channels:
  changes: {kind: topic, schema: change.v1, dlq: true, redrive: team-search}
nodes:
  editor: {kind: client, do: [{call: app, key: edit_id, retry: 3}]}
  app:
    team: docs
    do: [{tx: [{write: document, key: doc_id, version: edit_id}, {publish: changes, event: Changed}]}]
  indexer:
    team: search
    concurrency: 2
    trigger: changes
    do: [{write: indexed, key: doc_id, version: edit_id}]     # without `version`: LOST, and an old text in the index
workflow: {start: editor, core: [app, indexer], must_complete: true}
expect:
  once: [document, indexed]
  all_or_none: [[document, indexed]]
  ordered: [{indexer: doc_id}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  app-dies-between-the-writes:
    summary: Document and change are in one commit, and the editor retries.
    faults: [{crash: app, after: document}]
    result: done
    effects: {document: 1, indexed: 1}
    outcome: []
  two-edits-and-the-first-is-late:
    summary: The first change reaches the index after the second one, and is rejected as old.
    load: {count: 2, every: 100ms, same: [doc_id]}
    faults: [{delay: changes -> indexer, by: 5s}]
    result: done
    effects: {document: 2, indexed: 1}
    outcome: []
  indexer-reads-again:
    summary: The indexer crashes before it acknowledges. Indexing the same version again changes nothing.
    faults: [{crash: indexer, after: work}]
    result: done
    effects: {indexed: 1}
    outcome: []
