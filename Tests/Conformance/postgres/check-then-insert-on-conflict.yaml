# A read precedes an insert that gives way to an existing row.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
rows:
  mark: {by: id}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: mark, found: [{stop: found}]}
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: mark, found: [{stop: found}]}
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
