# The only read of each doctor is an insert of the other row, which exists.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - BEGIN
#|   - INSERT INTO bob VALUES (1, 'working') ON CONFLICT DO NOTHING
#|   - UPDATE ann SET state = 'away' WHERE id = 1
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - INSERT INTO ann VALUES (1, 'working') ON CONFLICT DO NOTHING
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
            - {write: bob, from: [missing], to: working, else: []}
            - {write: ann, to: away}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {write: ann, from: [missing], to: working, else: []}
            - {write: bob, to: away}
          dedup: false
          isolation: read_committed
