# Each client locks the job, and takes it unless it is running.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM job WHERE id = 1 FOR UPDATE
#|     then: {running: [COMMIT]}
#|   - UPDATE job SET state = 'running' WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM job WHERE id = 1 FOR UPDATE
#|     then: {running: [COMMIT]}
#|   - UPDATE job SET state = 'running' WHERE id = 1
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {read: job, lock: true, is: {running: [{stop: running}]}}
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job, lock: true, is: {running: [{stop: running}]}}
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
