# One client reads two rows, and the other moves money between them.
#| tables:
#|   cash: CREATE TABLE cash (id int PRIMARY KEY, state int)
#|   savings: CREATE TABLE savings (id int PRIMARY KEY, state int)
#| initial:
#|   - INSERT INTO cash VALUES (1, 5)
#|   - INSERT INTO savings VALUES (1, 5)
#| a:
#|   - BEGIN
#|   - SELECT state FROM cash WHERE id = 1
#|   - SELECT state FROM savings WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE cash SET state = state - 1 WHERE id = 1
#|   - UPDATE savings SET state = state + 1 WHERE id = 1
#|   - COMMIT
rows:
  cash: {by: id, range: [0, 9], initial: 5}
  savings: {by: id, range: [0, 9], initial: 5}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: cash}
            - {read: savings}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: cash, add: -1}
            - {write: savings, add: 1}
          dedup: false
          isolation: read_committed
