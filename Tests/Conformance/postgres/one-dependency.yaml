# One client reads what the other writes, and writes a row that the other does not use.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - BEGIN
#|   - SELECT state FROM bob WHERE id = 1
#|   - UPDATE ann SET state = 'away' WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - SELECT state FROM bob WHERE id = 1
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
            - {read: bob}
            - {write: ann, to: away}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: bob}
            - {write: bob, to: away}
          dedup: false
          isolation: read_committed
