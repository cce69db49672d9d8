# The only read of each doctor is an update of the other row, which is refused unless the other has left.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - BEGIN
#|   - UPDATE bob SET state = 'away' WHERE id = 1 AND state = 'away'
#|   - UPDATE ann SET state = 'away' WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE ann SET state = 'away' WHERE id = 1 AND state = 'away'
#|   - UPDATE bob SET state = 'away' WHERE id = 1
#|   - COMMIT
rows:
  ann: {by: id, states: [working, away], initial: working}
  bob: {by: id, states: [working, away], initial: working}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - tx:
            - {write: bob, from: [away], to: away, else: []}
            - {write: ann, to: away}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: ann, from: [away], to: away, else: []}
            - {write: bob, to: away}
          dedup: false
          isolation: read_committed
