# One client updates the row and rolls back. The other locks it and updates it.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - UPDATE job SET state = 'cancelled' WHERE id = 1
#|   - ROLLBACK
#| b:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1 FOR UPDATE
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
            - {write: job, to: cancelled}
            - {fail: changed its mind}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job, lock: true}
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
