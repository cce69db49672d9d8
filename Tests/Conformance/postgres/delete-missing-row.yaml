# One client deletes a row that is missing at first, and the other inserts it.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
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
            - {write: mark, to: missing}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
