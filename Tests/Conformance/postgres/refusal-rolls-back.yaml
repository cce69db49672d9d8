# Each client takes from the stock and then claims the job. A refusal rolls back both.
#| tables:
#|   stock: CREATE TABLE stock (id int PRIMARY KEY, state int, version int DEFAULT 0)
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO stock VALUES (1, 2)
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE stock SET state = state - 1 WHERE id = 1
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     required: true
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE stock SET state = state - 1 WHERE id = 1
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     required: true
#|   - COMMIT
rows:
  stock: {by: id, range: [0, 9], initial: 2}
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: stock, add: -1}
            - {write: job, from: [queued], to: running}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: stock, add: -1}
            - {write: job, from: [queued], to: running}
          dedup: false
          isolation: read_committed
