# One client inserts a row, reads it and deletes it. The other inserts it too.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - INSERT INTO mark VALUES (1) ON CONFLICT (id) DO UPDATE SET state = 'found'
#|   - SELECT state FROM mark WHERE id = 1
#|   - DELETE FROM mark WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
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
            - {write: mark, to: found}
            - {read: mark}
            - {write: mark, to: missing}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
