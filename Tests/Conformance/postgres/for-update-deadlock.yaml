# The clients lock two rows in opposite orders.
#| tables:
#|   cash: CREATE TABLE cash (id int PRIMARY KEY, state int)
#|   savings: CREATE TABLE savings (id int PRIMARY KEY, state int)
#| initial:
#|   - INSERT INTO cash VALUES (1, 5)
#|   - INSERT INTO savings VALUES (1, 5)
#| a:
#|   - BEGIN
#|   - SELECT state FROM cash WHERE id = 1 FOR UPDATE
#|   - SELECT state FROM savings WHERE id = 1 FOR UPDATE
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM savings WHERE id = 1 FOR UPDATE
#|   - SELECT state FROM cash WHERE id = 1 FOR UPDATE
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
            - {read: cash, lock: true}
            - {read: savings, lock: true}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: savings, lock: true}
            - {read: cash, lock: true}
          dedup: false
          isolation: read_committed
