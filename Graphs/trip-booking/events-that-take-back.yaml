# Design (c): nobody is in charge. Each service books when it hears of the booking before its own, and takes its booking
# back when it hears of a failure. That works if *every* service subscribes to `failures`: see events-one-is-deaf.
name: events-that-take-back
summary: A trip by events, failures included. Complete as long as everybody listens to everybody's failures.
channels:
  trips: {kind: topic, key: trip_id, schema: trip.v1, dlq: true, redrive: team-hotel}
  hotels: {kind: topic, key: trip_id, schema: hotel.v1, dlq: true, redrive: team-flight}
  flights: {kind: topic, key: trip_id, schema: flight.v1, dlq: true, redrive: team-car}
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
        - {call: rental.book, key: trip_id, retry: 3, on_error: [{publish: failures, event: CarRefused, key: trip_id}]}
      # The one that failed listens too: the rental may book late what car has given up, and late counts as "happened".
      failures: [{call: rental.cancel, key: trip_id, reliable: true, await: false}]     # an undo is never given up
  rental: {handlers: {
    book: [{effect: car_booked, key: trip_id}], cancel: [{effect: car_cancelled, key: trip_id, cancels: car_booked}]}}
workflow: {start: web, core: [trip, hotel, flight, car, rental], must_complete: true}
expect:
  once: [car_booked]
  all_or_none: [[hotel_booked, flight_booked, car_booked]]
  compensated_by: {hotel_booked: hotel_cancelled, flight_booked: flight_cancelled}

scenarios:
  calm: {outcome: []}
  no-car-is-left:
    summary: One event tells of it, two services hear it, and each takes back what is its own.
    faults: [{poison: rental/book/car_booked}]
    outcome: []
  no-car-and-every-cancel-twice:
    summary: Both cancel, die before they can say so, and read the failure again. The key makes one of two.
    faults:
      - {poison: rental/book/car_booked}
      - {crash: hotel, after: work, nth: 2}
      - {crash: flight, after: work, nth: 2}
    outcome: []
  no-car-and-flight-is-down: {faults: [{poison: rental/book/car_booked}, {down: flight, at: 2s, for: 10m}], outcome: []}
  rental-sleeps-and-books-late:
    summary: Car gave up, and the rental books all the same. That leaves no ORPHAN, because the booking is cancelled.
    faults: [{pause: rental, before: work, for: 70s}]
    outcome: []
  one-trip-breaks-flight:
    summary: No event announces a failure of this kind. The trip is parked half booked, and its owner has to look.
    faults: [{poison: flight/hotels/flight_booked}]
    outcome: [PARKED, SAGA]

allow:
  - {rule: HW402, because: "the price of this design: a tracker with a time-out is the piece to add next"}
