# One client deletes the row that the other sets unconditionally.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - DELETE FROM job WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1
#|   - INSERT INTO job VALUES (1, 'running') ON CONFLICT (id) DO UPDATE SET state = 'running'
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: job, to: missing}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job}
            - {write: job, to: running}
          dedup: false
          isolation: read_committed
