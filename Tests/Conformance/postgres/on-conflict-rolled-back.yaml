# One of two clients that insert the row rolls back.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - ROLLBACK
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
            - {write: mark, from: [missing], to: found, else: []}
            - {fail: changed its mind}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
