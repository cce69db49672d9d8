# One client claims the job, commits, and finishes it. The other tries to cancel it, and may have to wait for the
# claim.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE job SET state = 'running' WHERE id = 1
#|   - COMMIT
#|   - UPDATE job SET state = 'done' WHERE id = 1
#| b:
#|   - BEGIN
#|   - UPDATE job SET state = 'cancelled' WHERE id = 1 AND state = 'queued'
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
        - {write: job, to: done}
      b:
        - tx:
            - {write: job, from: [queued], to: cancelled, else: []}
          dedup: false
          isolation: read_committed
