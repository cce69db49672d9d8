title: "Challenge: the whole trip, or nothing"
summary: A room without a flight is no trip. Book both, or cancel what you have.
about: [challenge, saga, compensation]
minutes: 15
design: whole-trip.yaml
steps:
  - say: |
      `trip` books a room and a seat with two partners, and each partner can
      `cancel`. Fares change, so after a minute without the airline no seat may be
      booked any more. The customer must then not be left with a room.
    task: Book both or neither. If `flight` is down for a minute, give the trip up.
    challenge: {counts: edits, par: 3, budget: 10, fixed: [hotel, flight]}
    hints:
      - Somebody has to cancel the room, even if `trip` crashes.
      - A call that timed out may still have booked. That holds for the last call too.
      - "Make `trip` durable, and give both calls an `undo`: `hotel.cancel` and `flight.cancel`."
    solution: [design solved.yaml, check]
    done: >-
      The journal remembers what has to be undone. The partners remember a cancellation, so a late booking is
      refused.
aha: Undo every step whose outcome you do not know.
