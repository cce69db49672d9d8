# Each client inserts its undeclared row unless it has found that of the other.
#| tables:
#|   ann_off: CREATE TABLE ann_off (id int PRIMARY KEY, state text DEFAULT 'found', version int DEFAULT 1)
#|   bob_off: CREATE TABLE bob_off (id int PRIMARY KEY, state text DEFAULT 'found', version int DEFAULT 1)
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM bob_off WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO ann_off VALUES (1) ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM ann_off WHERE id = 1
#|     then: {found: [COMMIT]}
#|   - INSERT INTO bob_off VALUES (1) ON CONFLICT DO NOTHING
#|   - COMMIT
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: bob_off, row: id, found: [{stop: found}]}
            - {write: ann_off, row: id, if: unchanged, else: [{stop: taken}]}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: ann_off, row: id, found: [{stop: found}]}
            - {write: bob_off, row: id, if: unchanged, else: [{stop: taken}]}
          dedup: false
          isolation: read_committed
