# Both clients insert the row, one of them without a transaction.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
rows:
  mark: {by: id}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
      b:
        - {write: mark, from: [missing], to: found, else: []}
