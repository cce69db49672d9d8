# Design (c) without the flight, and with one line missing: hotel does not subscribe to `failures`. Hotel sees no error,
# and nothing is parked. In choreography, every service with something to undo must subscribe to the failure event.
name: events-one-is-deaf
summary: The trip by events, and hotel was added last. It never learns that a trip fell through.
channels:
  trips: {kind: topic, key: trip_id, schema: trip.v1, dlq: true, redrive: team-hotel}
  hotels: {kind: topic, key: trip_id, schema: hotel.v1, dlq: true, redrive: team-car}
  failures: {kind: topic, key: trip_id, schema: failure.v1, dlq: true, redrive: team-trips}
nodes:
  web: {kind: client, do: [{call: trip, key: trip_id, retry: 3}]}
  trip:
    team: trips
    do: [{tx: [{write: trip_requested, key: trip_id}, {publish: trips, event: TripRequested}]}]
  hotel:
    team: hotel
    handlers:
      trips: [{tx: [{write: hotel_booked, key: trip_id}, {publish: hotels, event: HotelBooked}]}]
      # failures: [{write: hotel_cancelled, key: trip_id}]
  car:
    team: car
    handlers:
      hotels:
        - {call: rental.book, key: trip_id, retry: 3, on_error: [{publish: failures, event: CarRefused, key: trip_id}]}
      failures: [{call: rental.cancel, key: trip_id}]
  rental: {team: car, handlers: {
    book: [{effect: car_booked, key: trip_id}], cancel: [{effect: car_cancelled, key: trip_id}]}}
workflow: {start: web, core: [trip, hotel, car, rental], must_complete: true}
expect:
  once: [car_booked]
  all_or_none: [[hotel_booked, car_booked]]
  compensated_by: {car_booked: car_cancelled}

scenarios:
  calm: {result: done, outcome: []}
  no-car-is-left:
    summary: The failure is published and delivered to every subscriber, but hotel is not one.
    faults: [{poison: rental/book/car_booked}]
    result: partial
    effects: {hotel_booked: 1, car_booked: 0}
    outcome: [SAGA]
  rental-sleeps-and-books-late:
    summary: The same without any poison. Car times out too early, and only car cancels its booking.
    faults: [{pause: rental, before: work, for: 70s}]
    result: partial
    effects: {hotel_booked: 1, car_booked: 1, car_cancelled: 1}
    outcome: [SAGA]

allow:
  - {rule: HW402, because: "no tracker either: nobody knows that this trip fell through and its hotel did not"}
  - {rule: HW403, because: "left out to show it; the line in the comment cancels the hotel"}
