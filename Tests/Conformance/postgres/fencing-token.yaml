# Each client takes the job, and finishes it if nobody has written it since. Neither has a transaction.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - UPDATE job SET state = 'running', version = version + 1 WHERE id = 1 RETURNING version
#|   - UPDATE job SET state = 'done', version = version + 1 WHERE id = 1 AND version = :version
#| b:
#|   - UPDATE job SET state = 'running', version = version + 1 WHERE id = 1 RETURNING version
#|   - UPDATE job SET state = 'done', version = version + 1 WHERE id = 1 AND version = :version
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {write: job, to: running}
        - {write: job, to: done, if: unchanged, else: []}
      b:
        - {write: job, to: running}
        - {write: job, to: done, if: unchanged, else: []}
