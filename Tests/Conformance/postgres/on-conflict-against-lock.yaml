# One client inserts a row that exists, while the other has locked it.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - BEGIN
#|   - INSERT INTO job VALUES (1, 'queued') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM job WHERE id = 1 FOR UPDATE
#|   - COMMIT
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: job, from: [missing], to: queued, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: job, lock: true}
          dedup: false
          isolation: read_committed
