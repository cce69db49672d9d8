name: whole-trip
nodes:
  web: {kind: client, do: [{call: trip, key: trip_id, timeout: 1m}]}
  trip:
    work: durable
    do:
      - {call: hotel.book, retry: 3, undo: {call: hotel.cancel}}
      - {call: flight.book, retry: 3, undo: {call: flight.cancel}}
  hotel:
    handlers:
      book: [{effect: room, key: trip_id}]
      cancel: [{effect: room_freed, key: trip_id, cancels: room}]
  flight:
    handlers:
      book: [{effect: seat, key: trip_id}]
      cancel: [{effect: seat_freed, key: trip_id, cancels: seat}]
expect:
  once: [room, seat]
  all_or_none: [[room, seat]]
scenarios:
  flight-is-down:
    faults: [{down: flight, at: 0s, for: 1m}]
    effects: {seat: 0}
