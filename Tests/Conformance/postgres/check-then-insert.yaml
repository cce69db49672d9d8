# Each client writes the row if it has not found it.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO mark VALUES (1) ON CONFLICT (id) DO UPDATE SET state = 'found'
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO mark VALUES (1) ON CONFLICT (id) DO UPDATE SET state = 'found'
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
            - {write: mark, to: found}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: mark, found: [{stop: found}]}
            - {write: mark, to: found}
          dedup: false
          isolation: read_committed
