# Both clients set a row that is missing at first.
#| tables:
#|   task: CREATE TABLE task (id int PRIMARY KEY, state text)
#| a:
#|   - BEGIN
#|   - INSERT INTO task VALUES (1, 'queued') ON CONFLICT (id) DO UPDATE SET state = 'queued'
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - INSERT INTO task VALUES (1, 'done') ON CONFLICT (id) DO UPDATE SET state = 'done'
#|   - COMMIT
rows:
  task: {by: id, states: [queued, running, done]}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: task, to: queued}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: task, to: done}
          dedup: false
          isolation: read_committed
