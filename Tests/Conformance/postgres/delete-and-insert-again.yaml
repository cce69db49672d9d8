# One client replaces the row by a new one in the same state, while the other claims it.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - DELETE FROM job WHERE id = 1
#|   - INSERT INTO job VALUES (1, 'queued') ON CONFLICT DO NOTHING
#|   - COMMIT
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
            - {write: job, to: missing}
            - {write: job, from: [missing], to: queued, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: job, from: [queued], to: running, else: []}
          dedup: false
          isolation: read_committed
