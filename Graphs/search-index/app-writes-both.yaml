# Design (a): the app writes its database, then the search index. No commit covers both, so a failure between the
# two writes leaves them different forever, and nothing compares them. That is called drift.
name: app-writes-both
summary: One handler writes the database and the index. A crash between the two, or a race, leaves the index old.
nodes:
  editor: {kind: client, do: [{call: app, timeout: 3s}]}
  app:
    team: docs
    concurrency: 10                     # two edits of one document run side by side
    do:
      - write: document
      - {compute: analyse, takes: 5ms..500ms}
      - effect: indexed
workflow: {start: editor, core: [app]}
expect:
  all_or_none: [[document, indexed]]
  ordered: [{app: doc_id}]

scenarios:
  calm: {result: done, outcome: []}
  app-dies-between-the-writes:
    summary: The document is written but not indexed, and nothing retries.
    faults: [{crash: app, before: indexed}]
    result: partial
    effects: {document: 1, indexed: 0}
    outcome: [ORPHAN, PARTIAL]
  two-edits-at-once:
    summary: The second edit is analysed faster. The first is indexed last, and what was corrected can be found again.
    load: {count: 2, every: 10ms, same: [doc_id]}
    result: done
    effects: {indexed: 2}
    outcome: [OOO]
  the-index-refuses-one-document:
    summary: The editor gets an error, although the document is saved. The index stays old.
    faults: [{poison: app/indexed}]
    result: partial
    effects: {document: 1, indexed: 0}
    outcome: [ORPHAN, PARTIAL]
  a-request-arrives-twice:
    summary: A draft is saved twice, and indexed twice. Nothing recognises it.
    faults: [{duplicate: editor -> app}]
    result: done
    effects: {document: 2, indexed: 2}
    outcome: [DUP]

allow:
  - {rule: HW501, on: app, because: "two edits race; outbox-and-version can tell which is newer"}
