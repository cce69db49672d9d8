title: "From log to table: snapshots and shared tables"
summary: Three teams copy a topic into three tables, and one decides on old data. One shared table fixes it.
about: [table, stream, snapshot, offset, iceberg, data sharing, copy, schema, stale]
minutes: 12
needs: [agents-and-streams]
design: by-hand.yaml
steps:
  - say: |
      Finance needs the orders in a table. There is a small job for that:
      `copy_job` reads the topic and writes a row for each order.

      The job keeps two things in two places. The rows are in its database. Its
      offset is in the topic. It can crash between the two updates.
    task: Go to the write (<nextNotable>), crash `copy_job` (<faultMenu> <crash>), and go to the end (<tip>).
    begin: [run calm, go start, select copy_job]
    goal: seen(DUP) >= 1
    dead_end:
      when: struck(crash, copy_job) and ended and seen(DUP) = 0
      say: >-
        There is one row in this run. The job had not written it yet, or it had already acknowledged the record.
        You are back at the start: stop right after `copy_job` writes the row.
      way: ["fault {crash: copy_job}", go end]
    ask: How many rows does finance have for this one order?
    choices:
      - wrong: one row
        because: The offset was not saved, so the job processed the order again.
      - right: two rows
      - wrong: no row
        because: The first row was committed before the crash.
    answer: ["2", two, two rows, 2 rows]
    hints:
      - <nextNotable> goes to the next notable event. Stop where the row is written.
      - <faultMenu> offers the crash. Then <tip>.
      - <nextNotable> twice, <faultMenu>, then <crash>, then <tip>.
    solution: [until times(row) = 1, "fault {crash: copy_job}", go end]
    done: >-
      Finance counts this order twice, and no error is reported. A key would help here. There is also a fix that
      needs no key for each row.
  - say: |
      Put both things into one place. A stream job collects its rows and commits
      them as a snapshot, and the same snapshot stores its offset. Either both are
      there after a crash, or neither is.

      Here this takes one word: `kind: stream` for `copy_job`.
    task: Apply the edit. Go to step 20 (<goToStep>), crash `copy_job` (<faultMenu> <crash>), then <tip>.
    edit: by-snapshot.yaml
    goal: kind(copy_job) = stream and struck(crash, copy_job) and ended and times(row) = 1 and seen(DUP) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - Go on until `copy_job` has the row in memory. Then <faultMenu> and <tip>, as before.
      - Apply the edit. Then <goToStep> `20`, Enter, <faultMenu>, <crash>, <tip>.
    solution: [apply, select copy_job, step 20, "fault {crash: copy_job}", go end]
    done: >-
      It read the order twice and wrote it once. Tables made from a log work like this: a snapshot of rows that
      includes its offset in the log.
  - say: |
      It works, so everybody wants one. Now three teams have a table each, all
      made from the same topic. Every hour they decide something with it.

      The teams agreed that no decision is made on data older than 5 minutes.
      Each of them runs its own table, and sets it up as it likes.
    task: Go to the end of this run (<tip>). It has no fault.
    begin: [design three-tables.yaml]
    goal: seen(STALE) >= 1
    ask: Which team decides on data that is too old?
    choices:
      - wrong: "`finance`"
        because: Its table commits every minute.
      - wrong: "`marketing`"
        because: Its table commits every minute.
      - right: "`purchasing`"
    answer: [purchasing]
    hints:
      - <tip> goes to the end. The events list what each team read.
      - One of the three reads an empty table, an hour after the order.
      - Press <tip>. `purchasing` reads the empty `for_purchasing`.
    solution: [go end]
    done: >-
      No fault, no crash, and the copies disagree. The table of `purchasing` commits every six
      hours. Two teams know of the order, and the third one buys as if there were none.
  - say: |
      Three copies are three jobs to run, to pay for, and to set up right. A table
      can be read by many. So share it instead of copying it.

      What the teams then have in common is the columns of the table, its
      `schema`. That is a contract which can be checked before a change is
      released.
    task: Let all three teams read the same table, and go to the end (<tip>).
    edit: one-table.yaml
    goal: metric(M27) = 1 and ended and times(invoice) + times(audience) + times(purchase) >= 3 and seen(STALE) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - One table is left, and all three teams read it. No fault is needed.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      One copy, equally fresh for every team. The coupling report (`headway coupling`) says that `orders` is
      kept once.
aha: Do not hand out copies of your data. Hand out one table, and keep its schema stable.
read:
  - {explain: M27}
  - {explain: STALE}
  - {explain: HW508}
  - source: "Jay Kreps, The Log: What every software engineer should know about real-time data's unifying abstraction, 2013"
    for: "logs and tables as two sides of one thing"
