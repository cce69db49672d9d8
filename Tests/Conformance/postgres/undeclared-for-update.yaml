# Each client locks an undeclared row, which is missing at first, and writes it.
#| tables:
#|   bonus: CREATE TABLE bonus (id int PRIMARY KEY, state text DEFAULT 'found', version int DEFAULT 1)
#| a:
#|   - BEGIN
#|   - SELECT state FROM bonus WHERE id = 1 FOR UPDATE
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT (id) DO UPDATE SET version = bonus.version + 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM bonus WHERE id = 1 FOR UPDATE
#|   - INSERT INTO bonus VALUES (1) ON CONFLICT (id) DO UPDATE SET version = bonus.version + 1
#|   - COMMIT
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: bonus, row: id, lock: true}
            - {write: bonus, row: id}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: bonus, row: id, lock: true}
            - {write: bonus, row: id}
          dedup: false
          isolation: read_committed
