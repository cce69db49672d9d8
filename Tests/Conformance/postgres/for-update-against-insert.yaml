# One client reads a row, and then tries to lock it. The other inserts it.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - SELECT state FROM mark WHERE id = 1
#|   - SELECT state FROM mark WHERE id = 1 FOR UPDATE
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
            - {read: mark}
            - {read: mark, lock: true}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
