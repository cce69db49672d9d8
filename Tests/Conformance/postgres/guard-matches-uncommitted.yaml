# The guard of one client matches only the state that the other writes.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running'
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: job, from: [queued], to: running, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: job, from: [running], to: done, else: []}
          dedup: false
          isolation: read_committed
