# Both clients insert the row, and give way if it exists.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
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
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
