# One client creates an undeclared row. Then it locks and writes it, as does the other.
#| tables:
#|   bonus: CREATE TABLE bonus (id int PRIMARY KEY, state text DEFAULT 'found', version int DEFAULT 1)
#| a:
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT (id) DO UPDATE SET version = bonus.version + 1
#|   - BEGIN
#|   - SELECT state FROM bonus WHERE id = 1 FOR UPDATE
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT (id) DO UPDATE SET version = bonus.version + 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM bonus WHERE id = 1 FOR UPDATE
#|     then: {missing: [COMMIT]}
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT (id) DO UPDATE SET version = bonus.version + 1
#|   - COMMIT
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {write: bonus, row: id}
        - tx:
            - {read: bonus, row: id, lock: true}
            - {write: bonus, row: id}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: bonus, row: id, lock: true, missing: [{stop: missing}]}
            - {write: bonus, row: id}
          dedup: false
          isolation: read_committed
