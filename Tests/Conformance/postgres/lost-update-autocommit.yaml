# Each client reads the stock, and writes back one less, without a transaction.
#| tables:
#|   stock: CREATE TABLE stock (id int PRIMARY KEY, state int, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO stock VALUES (1, 2)
#| a:
#|   - SELECT state FROM stock WHERE id = 1
#|   - UPDATE stock SET state = :state - 1 WHERE id = 1
#| b:
#|   - SELECT state FROM stock WHERE id = 1
#|   - UPDATE stock SET state = :state - 1 WHERE id = 1
rows:
  stock: {by: id, range: [0, 9], initial: 2}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {read: stock, is: {2: [{write: stock, to: 1}], 1: [{write: stock, to: 0}]}}
      b:
        - {read: stock, is: {2: [{write: stock, to: 1}], 1: [{write: stock, to: 0}]}}
