title: "Challenge: calm the storm"
summary: A pause of five seconds, and the site never recovers. No new machines.
about: [challenge, overload, retry storm]
minutes: 10
design: calm-the-storm.yaml
steps:
  - say: |
      `stock` serves ten requests a second, and gets six. After it paused for five
      seconds, the site stayed down. There is no money for more machines, and
      customers need the result, so `shop` must still call `stock`.
      <nextView> leads from the charts to the map.
    task: Recover from the pause, and still survive one lost message.
    challenge: {counts: edits, par: 1, budget: 4}
    hints:
      - The Load view shows the backlog of `stock`, which grows after the pause is over.
      - "`stock` works on requests whose callers have given up."
      - "Set `max_wait: 500ms` on `stock`."
    solution: [design solved.yaml, check]
    done: >-
      Shedding old requests, a short queue and a retry budget keep the work below the capacity. A longer timeout
      survives this pause too, but not a longer one.
aha: An overload ends only when useless work does.
