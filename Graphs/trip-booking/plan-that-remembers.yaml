# Design (b): the same plan, journaled. An unknown outcome counts as "happened" for the undo, which is registered before
# its step runs, and as "not happened" for the retry. Both are safe only because book and cancel carry the same key, and
# because a cancel is remembered (`cancels`): it can overtake its booking, which is then refused.
name: plan-that-remembers
summary: A trip as a durable workflow. It resumes after a crash, and ends with everything booked or cancelled.
nodes:
  web: {kind: client, do: [{call: trip, key: trip_id, timeout: 2s, retry: 3}]}
  trip:
    team: trips
    work: durable
    do:
      - {write: trip_requested, key: trip_id}
      - reply: accepted                 # from here on the workflow retries, not the customer
      - {call: hotel.book, key: trip_id, retry: 5, backoff: 12s, undo: {call: hotel.cancel, key: trip_id}}
      - {call: flight.book, key: trip_id, retry: 5, backoff: 12s, undo: {call: flight.cancel, key: trip_id}}
      - {call: car.book, key: trip_id, retry: 5, backoff: 12s, undo: {call: car.cancel, key: trip_id}}
      - {write: trip_booked, key: trip_id}
  hotel: {team: hotel, handlers: {book: [{effect: hotel_booked, key: trip_id}],
    cancel: [{effect: hotel_cancelled, key: trip_id, cancels: hotel_booked}]}}
  flight: {team: flight, concurrency: 8, handlers: {book: [{effect: flight_booked, key: trip_id}],
    cancel: [{effect: flight_cancelled, key: trip_id, cancels: flight_booked}]}}
  car: {team: car, handlers: {book: [{effect: car_booked, key: trip_id}],
    cancel: [{effect: car_cancelled, key: trip_id, cancels: car_booked}]}}
workflow: {start: web, core: [trip, hotel, flight, car], must_complete: true}
expect:
  once: [hotel_booked, flight_booked, car_booked]
  all_or_none: [[hotel_booked, flight_booked, car_booked, trip_booked]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  no-car-is-left:
    summary: Six attempts, then the error is terminal and the undos run backwards until each of them is done.
    faults: [{poison: car/car_booked}]
    result: undone
    effects: {car_cancelled: 1, flight_cancelled: 1, hotel_cancelled: 1}
    outcome: []
  no-car-and-every-cancel-twice:
    summary: Each service crashes before it answers its cancel, so each cancel is retried. The key deduplicates it.
    faults:
      - {poison: car/car_booked}
      - {crash: car, after: work}
      - {crash: flight, after: work, nth: 2}
      - {crash: hotel, after: work, nth: 2}
    result: undone
    effects: {car_cancelled: 1, flight_cancelled: 1, hotel_cancelled: 1}
    outcome: []
  a-car-that-nobody-knows-of:
    summary: The car is booked, but no reply arrives. The outcome is unknown, so the workflow cancels it.
    faults: [{partition: car -> trip, at: 0s, for: 7m}]
    result: undone
    effects: {car_booked: 1, car_cancelled: 1}
    outcome: []
  trip-dies-while-undoing:
    summary: The journal holds what is left to undo.
    faults: [{poison: car/car_booked}, {crash: trip, during: car.cancel}]
    result: undone
    effects: {flight_cancelled: 1, hotel_cancelled: 1}
    outcome: []
  hotel-is-down-when-it-has-to-cancel:
    summary: An undo is retried until the hotel is back.
    faults: [{poison: car/car_booked}, {down: hotel, at: 2s, for: 10m}]
    result: undone
    effects: {hotel_cancelled: 1}
    outcome: []
  flight-booking-is-late:
    summary: The first request arrives long after the second one. Its key is known, so it books nothing.
    faults: [{delay: trip -> flight, by: 30s}]
    result: done
    effects: {flight_booked: 1}
    outcome: []
  the-cancel-overtakes-the-booking:
    summary: The first request is slow, and its retries are refused. The cancel is done first, so it books nothing.
    faults: [{slow: flight, at: 0s, by: 10m, for: 10s}, {down: flight, at: 10s, for: 7m}]
    result: undone
    effects: {flight_cancelled: 1, flight_booked: 0}
    outcome: []
