# Design (c): no coordinator. Each service books on the event of the previous booking, and cancels its booking on a
# failure event. That works if *every* service subscribes to `failures`: see events-one-is-deaf.
name: events-that-take-back
summary: A trip by events, failures included. When the car fails, each service cancels its own booking.
channels:
  trips: {kind: topic, key: trip_id, schema: trip.v1, dlq: true, redrive: team-hotel}
  hotels: {kind: topic, key: trip_id, schema: hotel.v1, dlq: true, redrive: team-flight}
  flights: {kind: topic, key: trip_id, schema: flight.v1, max_hold: 20m, dlq: true, redrive: team-car}
  failures: {kind: topic, key: trip_id, schema: failure.v1, dlq: true, redrive: team-trips}
nodes:
  web: {kind: client, do: [{call: trip, key: trip_id, retry: 3}]}
  trip: {do: [{tx: [{write: trip_requested, key: trip_id}, {publish: trips, event: TripRequested}]}]}
  hotel:
    handlers:
      trips: [{tx: [{write: hotel_booked, key: trip_id}, {publish: hotels, event: HotelBooked}]}]
      failures: [{write: hotel_cancelled, key: trip_id}]
  flight:
    handlers:
      hotels: [{tx: [{write: flight_booked, key: trip_id}, {publish: flights, event: FlightBooked}]}]
      failures: [{write: flight_cancelled, key: trip_id}]
  car:
    handlers:
      flights:
        # An outage is retried for about six minutes, within the `max_hold` of `flights`. An error is final.
        - {call: rental.book, key: trip_id, retry: {refused: 3, timeout: 3}, backoff: [10s, 3m],
           on_error: [{publish: failures, event: CarRefused, key: trip_id}]}
      # The failed service subscribes too: the rental may still book after car has timed out, and that must be undone.
      failures: [{call: rental.cancel, key: trip_id, reliable: true, await: false}]     # an undo is retried forever
  rental: {handlers: {
    book: [{effect: car_booked, key: trip_id}], cancel: [{effect: car_cancelled, key: trip_id, cancels: car_booked}]}}
workflow: {start: web, core: [trip, hotel, flight, car, rental], must_complete: true}
expect:
  once: [car_booked]
  all_or_none: [[hotel_booked, flight_booked, car_booked]]
  compensated_by: {hotel_booked: hotel_cancelled, flight_booked: flight_cancelled}
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  no-car-is-left:
    summary: Hotel, flight and car receive the failure event. Each cancels, although no car was booked.
    faults: [{poison: rental/book/car_booked}]
    result: undone
    effects: {hotel_cancelled: 1, flight_cancelled: 1, car_cancelled: 1, car_booked: 0}
    outcome: []
  no-car-and-every-cancel-twice:
    summary: Hotel and flight cancel, crash before they acknowledge, and get the event again. Each cancels once.
    faults:
      - {poison: rental/book/car_booked}
      - {crash: hotel, after: work, nth: 2}
      - {crash: flight, after: work, nth: 2}
    result: undone
    effects: {hotel_cancelled: 1, flight_cancelled: 1}
    outcome: []
  no-car-and-flight-is-down:
    summary: The failure event waits in its topic, and flight cancels when it is back.
    faults: [{poison: rental/book/car_booked}, {down: flight, at: 70ms, for: 10m}]
    result: undone
    effects: {flight_cancelled: 1}
    outcome: []
  rental-sleeps-and-books-late:
    summary: Car timed out, but the rental still books. That leaves no ORPHAN, because the booking is cancelled.
    faults: [{pause: rental, before: work, for: 7m}]
    result: undone
    effects: {car_booked: 1, car_cancelled: 1}
    outcome: []
  one-trip-breaks-flight:
    summary: No event announces a failure of this kind. The trip is parked half booked, and its owner has to look.
    faults: [{poison: flight/hotels/flight_booked}]
    result: parked
    effects: {hotel_booked: 1, hotel_cancelled: 0, flight_booked: 0}
    outcome: [PARKED, SAGA]

allow:
  - {rule: HW402, because: "the price of this design: a tracker with a timeout is the piece to add next"}
