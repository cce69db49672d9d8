# Each client takes the last seat unless it has read that none is left.
#| tables:
#|   seats: CREATE TABLE seats (id int PRIMARY KEY, state int)
#| initial:
#|   - INSERT INTO seats VALUES (1, 1)
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM seats WHERE id = 1
#|     then: {0: [COMMIT]}
#|   - UPDATE seats SET state = state - 1 WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM seats WHERE id = 1
#|     then: {0: [COMMIT]}
#|   - UPDATE seats SET state = state - 1 WHERE id = 1
#|   - COMMIT
rows:
  seats: {by: id, range: [0, 9], initial: 1}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: seats, is: {0: [{stop: sold out}]}}
            - {write: seats, add: -1}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: seats, is: {0: [{stop: sold out}]}}
            - {write: seats, add: -1}
          dedup: false
          isolation: read_committed
