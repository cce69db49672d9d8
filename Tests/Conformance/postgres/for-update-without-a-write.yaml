# One client only locks the row that the other reads and updates.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1 FOR UPDATE
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1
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
            - {read: job, lock: true}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job}
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
