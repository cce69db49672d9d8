# Each client adds to the stock and reads it.
#| tables:
#|   stock: CREATE TABLE stock (id int PRIMARY KEY, state int, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO stock VALUES (1, 2)
#| a:
#|   - BEGIN
#|   - UPDATE stock SET state = state + 1 WHERE id = 1
#|   - SELECT state FROM stock WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE stock SET state = state + 2 WHERE id = 1
#|   - SELECT state FROM stock WHERE id = 1
#|   - COMMIT
rows:
  stock: {by: id, range: [0, 9], initial: 2}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: stock, add: 1}
            - {read: stock}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: stock, add: 2}
            - {read: stock}
          dedup: false
          isolation: read_committed
