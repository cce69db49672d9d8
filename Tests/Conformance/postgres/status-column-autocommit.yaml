# Each client takes the job and finishes it, without a transaction.
#| tables:
#|   job: CREATE TABLE job (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO job VALUES (1, 'queued')
#| a:
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     then: {refused: []}
#|   - UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running'
#| b:
#|   - sql: UPDATE job SET state = 'running' WHERE id = 1 AND state = 'queued'
#|     then: {refused: []}
#|   - UPDATE job SET state = 'done' WHERE id = 1 AND state = 'running'
rows:
  job: {by: id, states: [queued, running, done, cancelled], initial: queued}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {write: job, from: [queued], to: running, else: [{stop: too late}]}
        - {write: job, from: [running], to: done, else: []}
      b:
        - {write: job, from: [queued], to: running, else: [{stop: too late}]}
        - {write: job, from: [running], to: done, else: []}
