# Each client inserts an undeclared row if it has not found it, and gives way to the other.
#| tables:
#|   bonus: CREATE TABLE bonus (id int PRIMARY KEY, state text DEFAULT 'found', version int DEFAULT 1)
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM bonus WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM bonus WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT DO NOTHING
#|   - COMMIT
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: bonus, row: id, found: [{stop: found}]}
            - {write: bonus, row: id, if: unchanged, else: [{stop: taken}]}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: bonus, row: id, found: [{stop: found}]}
            - {write: bonus, row: id, if: unchanged, else: [{stop: taken}]}
          dedup: false
          isolation: read_committed
