# Each client takes the last seat with an update that tests the count, without a transaction.
#| tables:
#|   seats: CREATE TABLE seats (id int PRIMARY KEY, state int)
#| initial:
#|   - INSERT INTO seats VALUES (1, 1)
#| a:
#|   - sql: UPDATE seats SET state = state - 1 WHERE id = 1 AND state IN (1, 2)
#|     then: {refused: []}
#| b:
#|   - sql: UPDATE seats SET state = state - 1 WHERE id = 1 AND state IN (1, 2)
#|     then: {refused: []}
rows:
  seats: {by: id, range: [0, 9], initial: 1}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {write: seats, from: [1, 2], add: -1, else: [{stop: sold out}]}
      b:
        - {write: seats, from: [1, 2], add: -1, else: [{stop: sold out}]}
