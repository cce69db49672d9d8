# A client reads the job, and then tries a guard that matches only the state that the other writes.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE job SET state = 'running' WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1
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
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job}
            - {write: job, from: [running], to: done, else: []}
          dedup: false
          isolation: read_committed
