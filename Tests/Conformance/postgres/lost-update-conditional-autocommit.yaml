# Each client writes back one less if the version is the one that it read, without a transaction.
#| tables:
#|   stock: CREATE TABLE stock (id int PRIMARY KEY, state int, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO stock VALUES (1, 2)
#| a:
#|   - SELECT state, version FROM stock WHERE id = 1
#|   - UPDATE stock SET state = :state - 1, version = version + 1 WHERE id = 1 AND version = :version
#| b:
#|   - SELECT state, version FROM stock WHERE id = 1
#|   - UPDATE stock SET state = :state - 1, version = version + 1 WHERE id = 1 AND version = :version
rows:
  stock: {by: id, range: [0, 9], initial: 2}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {read: stock}
        - {write: stock, add: -1, if: unchanged, else: []}
      b:
        - {read: stock}
        - {write: stock, add: -1, if: unchanged, else: []}
