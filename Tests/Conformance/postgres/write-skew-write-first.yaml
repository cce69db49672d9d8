# Each doctor leaves, and then looks whether the other has.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - BEGIN
#|   - UPDATE ann SET state = 'away' WHERE id = 1
#|   - SELECT state FROM bob WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - UPDATE bob SET state = 'away' WHERE id = 1
#|   - SELECT state FROM ann WHERE id = 1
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
            - {write: ann, to: away}
            - {read: bob}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: bob, to: away}
            - {read: ann}
          dedup: false
          isolation: read_committed
