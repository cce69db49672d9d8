# Each doctor leaves unless the other has left, without a transaction.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - sql: SELECT state FROM bob WHERE id = 1
#|     then: {away: []}
#|   - UPDATE ann SET state = 'away' WHERE id = 1
#| b:
#|   - sql: SELECT state FROM ann WHERE id = 1
#|     then: {away: []}
#|   - UPDATE bob SET state = 'away' WHERE id = 1
rows:
  ann: {by: id, states: [working, away], initial: working}
  bob: {by: id, states: [working, away], initial: working}
nodes:
  db:
    concurrency: 10
    handlers:
      a:
        - {read: bob, is: {away: [{stop: away}]}}
        - {write: ann, to: away}
      b:
        - {read: ann, is: {away: [{stop: away}]}}
        - {write: bob, to: away}
