# One client takes a job and finishes it. The other cancels it unless it is done.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     then: {refused: [COMMIT]}
#|   - UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running'
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE job SET state = 'cancelled' WHERE id = 1 AND state IN ('queued', 'running')
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: job, from: [queued], to: running, else: [{stop: too late}]}
            - {write: job, from: [running], to: done, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: job, from: [queued, running], to: cancelled, else: []}
          dedup: false
          isolation: read_committed
