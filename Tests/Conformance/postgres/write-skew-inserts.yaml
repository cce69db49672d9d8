# Each client inserts its row unless that of the other exists.
#| tables:
#|   mark: CREATE TABLE mark (id int PRIMARY KEY, state text DEFAULT 'found')
#|   flag: CREATE TABLE flag (id int PRIMARY KEY, state text DEFAULT 'found')
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM flag WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO mark VALUES (1, 'found') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM mark WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO flag VALUES (1, 'found') ON CONFLICT DO NOTHING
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
            - {read: flag, found: [{stop: found}]}
            - {write: mark, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: mark, found: [{stop: found}]}
            - {write: flag, from: [missing], to: found, else: []}
          dedup: false
          isolation: read_committed
