# Each client writes the row if it has not found it, without a transaction.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: []}
#|   - INSERT INTO mark VALUES (1) ON CONFLICT (id) DO UPDATE SET state = 'found'
#| b:
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: []}
#|   - INSERT INTO mark VALUES (1) ON CONFLICT (id) DO UPDATE SET state = 'found'
rows:
  mark: {by: id}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {read: mark, found: [{stop: found}]}
        - {write: mark, to: found}
      b:
        - {read: mark, found: [{stop: found}]}
        - {write: mark, to: found}
