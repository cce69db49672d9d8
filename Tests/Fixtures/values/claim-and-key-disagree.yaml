# check: PASS
# warns: class_id
# The claim says one timetable for each school, and the key says one for each class. By the key, a school's second class is lost.
# The file does not say which it means, so the check passes, and has to warn with both lines.
rows:
  seen: {by: school_id, states: [taken]}
channels:
  classes: {kind: queue, dlq: true, redrive: office}
nodes:
  app: {kind: client, do: [{send: classes}]}
  planner:
    trigger: classes
    do:
      - tx:
          - {write: seen, from: [missing], to: taken, else: [{stop: duplicate}]}
          - {write: timetable, key: class_id}
expect: {once: [timetable]}
