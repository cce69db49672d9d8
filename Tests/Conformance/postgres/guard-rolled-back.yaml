# Both clients claim the job, and one rolls back.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|   - ROLLBACK
#| b:
#|   - BEGIN
#|   - UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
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
            - {fail: changed its mind}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: job, from: [queued], to: running, else: []}
          dedup: false
          isolation: read_committed
