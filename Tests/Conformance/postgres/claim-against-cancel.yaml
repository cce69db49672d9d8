# A worker claims a queued job, while its owner cancels it.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     then: {refused: [COMMIT]}
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: UPDATE job SET state = 'cancelled' WHERE id = 1 AND state = 'queued'
#|     then: {refused: [COMMIT]}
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
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: job, from: [queued], to: cancelled, else: [{stop: too late}]}
          dedup: false
          isolation: read_committed
