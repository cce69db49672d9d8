# Each doctor reads both rows, and leaves if the own row still has the version that was read.
#| tables:
#|   ann: CREATE TABLE ann (id int PRIMARY KEY, state text, version int DEFAULT 0)
#|   bob: CREATE TABLE bob (id int PRIMARY KEY, state text, version int DEFAULT 0)
#| initial:
#|   - INSERT INTO ann VALUES (1, 'working')
#|   - INSERT INTO bob VALUES (1, 'working')
#| a:
#|   - BEGIN
#|   - sql: SELECT state FROM bob WHERE id = 1
#|     then: {away: [COMMIT]}
#|   - SELECT state, version FROM ann WHERE id = 1
#|   - UPDATE ann SET state = 'away', version = version + 1 WHERE id = 1 AND version = :version
#|   - COMMIT
#| b:
#|   - BEGIN
#|   - sql: SELECT state FROM ann WHERE id = 1
#|     then: {away: [COMMIT]}
#|   - SELECT state, version FROM bob WHERE id = 1
#|   - UPDATE bob SET state = 'away', version = version + 1 WHERE id = 1 AND version = :version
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
            - {read: bob, is: {away: [{stop: away}]}}
            - {read: ann}
            - {write: ann, to: away, if: unchanged, else: []}
          dedup: false
          isolation: read_committed
      b:
        - tx:
            - {read: ann, is: {away: [{stop: away}]}}
            - {read: bob}
            - {write: bob, to: away, if: unchanged, else: []}
          dedup: false
          isolation: read_committed
