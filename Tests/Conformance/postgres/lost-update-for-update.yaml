# Each client locks the stock, and writes back one less.
#| tables:
#|   stock: CREATE TABLE stock (id int PRIMARY KEY, state int, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO stock VALUES (1, 2)
#| a:
#|   - BEGIN
#|   - SELECT state FROM stock WHERE id = 1 FOR UPDATE
#|   - UPDATE stock SET state = :state - 1 WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM stock WHERE id = 1 FOR UPDATE
#|   - UPDATE stock SET state = :state - 1 WHERE id = 1
#|   - COMMIT
rows:
  stock: {by: id, range: [0, 9], initial: 2}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: stock, lock: true, is: {2: [{write: stock, to: 1}], 1: [{write: stock, to: 0}]}}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: stock, lock: true, is: {2: [{write: stock, to: 1}], 1: [{write: stock, to: 0}]}}
          dedup: false
          isolation: read_committed
