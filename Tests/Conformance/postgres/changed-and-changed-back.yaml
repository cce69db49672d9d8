# One client changes the state and restores it. The other tests the version.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - UPDATE job SET state = 'running', version = version + 1 WHERE id = 1
#|   - UPDATE job SET state = 'queued', version = version + 1 WHERE id = 1
#| b:
#|   - BEGIN
#|   - SELECT state, version FROM job WHERE id = 1
#|   - UPDATE job SET state = 'cancelled', version = version + 1 WHERE id = 1 AND version = :version
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {write: job, to: running}
        - {write: job, to: queued}
      b:
        - tx:
            - {read: job}
            - {write: job, to: cancelled, if: unchanged, else: []}
          dedup: false
          isolation: read_committed
