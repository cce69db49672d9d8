# Design (a): one service books step by step, and keeps its list of undos in memory.
# That handles a booking that fails. But one crash loses the list, and a late booking can arrive after its undo.
name: try-and-undo
summary: A trip booked by calls, with an undo for each. The list of undos is in memory, so a crash loses it.
nodes:
  web: {kind: client, do: [{call: trip, timeout: 9s}]}
  trip:
    team: trips
    do:
      - {call: hotel.book, undo: {call: hotel.cancel}}
      - {call: flight.book, undo: {call: flight.cancel}}
      - {call: car.book, undo: {call: car.cancel}}
      - write: trip_booked
  hotel: {team: hotel, handlers: {book: [{effect: hotel_booked}], cancel: [{effect: hotel_cancelled}]}}
  flight: {team: flight, handlers: {book: [{effect: flight_booked}], cancel: [{effect: flight_cancelled}]}}
  car: {team: car, handlers: {book: [{effect: car_booked}], cancel: [{effect: car_cancelled}]}}
workflow: {start: web, core: [trip, hotel, flight, car]}
expect:
  once: [hotel_booked, flight_booked, car_booked]
  all_or_none: [[hotel_booked, flight_booked, car_booked]]
  compensated_by: {hotel_booked: hotel_cancelled, flight_booked: flight_cancelled, car_booked: car_cancelled}

scenarios:
  calm: {result: done, outcome: []}
  no-car-is-left:
    summary: The plain case works. Flight and hotel are cancelled, in that order, and the customer gets an error.
    faults: [{poison: car/car_booked}]
    result: undone
    effects: {flight_cancelled: 1, hotel_cancelled: 1}
    outcome: []
  trip-dies-while-undoing:
    summary: The crash loses the remaining undos. Flight and hotel stay booked.
    faults: [{poison: car/car_booked}, {crash: trip, at: 62ms}]
    result: partial
    effects: {flight_cancelled: 0, hotel_cancelled: 0}
    outcome: [ORPHAN, SAGA]
  trip-dies-halfway:
    summary: No undo is tried, because the crash loses the list of undos.
    faults: [{crash: trip, after: flight.book}]
    result: partial
    effects: {hotel_booked: 1, flight_booked: 1, hotel_cancelled: 0, flight_cancelled: 0}
    outcome: [ORPHAN, SAGA]
  flight-booking-is-late:
    summary: Trip gives up and cancels the flight. Then the booking arrives, and there is nothing left to cancel it.
    faults: [{delay: trip -> flight, by: 3s}]
    result: partial
    effects: {flight_cancelled: 1, flight_booked: 1}
    outcome: [ORPHAN, SAGA]
  the-answer-of-the-car-is-lost:
    summary: The outcome is unknown. The undo was registered before the call, so it covers this case too.
    faults: [{crash: car, after: work, restart: 500ms}]
    result: undone
    effects: {car_booked: 1, car_cancelled: 1}
    outcome: []
  hotel-cannot-be-told:
    summary: An undo can fail like any other call. The hotel's cancel fails, and there is no retry.
    faults: [{poison: car/car_booked}, {poison: hotel/cancel/hotel_cancelled}]
    result: partial
    effects: {hotel_booked: 1, hotel_cancelled: 0}
    outcome: [ORPHAN, SAGA]
  a-request-arrives-twice:
    summary: Two rooms are booked, because no request has a key.
    faults: [{duplicate: trip -> hotel}]
    result: done
    effects: {hotel_booked: 2}
    outcome: [DUP]

allow:
  - {rule: HW404, because: "a second cancel may hit the next booking; a key at both would end that"}
  - {rule: HW405, because: "this is the point of the file; plan-that-remembers keeps the list in a journal"}
