# The clients insert two rows in opposite orders.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#|   flag: CREATE TABLE flag (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - INSERT INTO flag VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - INSERT INTO flag VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
rows:
  mark: {by: id}
  flag: {by: id}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: mark, from: [missing], to: found, else: []}
            - {write: flag, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: flag, from: [missing], to: found, else: []}
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
