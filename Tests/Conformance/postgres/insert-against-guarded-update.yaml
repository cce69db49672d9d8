# One client inserts the task that the other claims.
#| tables:
#|   task: CREATE TABLE task (id int PRIMARY KEY, state text)
#| a:
#|   - BEGIN
#|   - INSERT INTO task VALUES (1, 'queued') ON CONFLICT DO NOTHING
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE task SET state = 'running' WHERE id = 1 AND state = 'queued'
#|   - COMMIT
rows:
  task: {by: id, states: [queued, running, done]}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: task, from: [missing], to: queued, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: task, from: [queued], to: running, else: []}
          dedup: false
          isolation: read_committed
