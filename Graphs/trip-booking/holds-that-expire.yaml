# Design (d): hold first, confirm afterwards. Hotel, flight and car each keep a hold that expires unless it is confirmed
# within 15 minutes. A failure before the first confirmation needs no undo. An outage between two confirmations that
# outlasts the holds leaves the trip half booked.
name: holds-that-expire
summary: A trip by holds that expire. It needs no undo, but a confirmation that is too late leaves it half booked.
nodes:
  web: {kind: client, do: [{call: trip, key: trip_id, timeout: 2s, retry: 3}]}
  trip:
    team: trips
    work: durable
    do:
      - {write: trip_requested, key: trip_id}
      - reply: accepted
      - {call: hotel.hold, key: trip_id, retry: 5, backoff: 15s}    # gives up after about eight minutes
      - {call: flight.hold, key: trip_id, retry: 5, backoff: 15s}
      - {call: car.hold, key: trip_id, retry: 5, backoff: 15s}
      - {call: hotel.confirm, key: trip_id}                         # retried until it is answered
      - {call: flight.confirm, key: trip_id}
      - {call: car.confirm, key: trip_id}
  hotel: {team: hotel, work: durable, handlers: {
    hold: [{reply: held}, {wait: sure, timeout: 15m, else: [{fail: let go}]}, {effect: hotel_booked, key: trip_id}],
    confirm: [{signal: sure, key: trip_id}]}}
  flight: {team: flight, work: durable, handlers: {
    hold: [{reply: held}, {wait: sure, timeout: 15m, else: [{fail: let go}]}, {effect: flight_booked, key: trip_id}],
    confirm: [{signal: sure, key: trip_id}]}}
  car: {team: car, work: durable, handlers: {
    hold: [{call: garage, retry: {refused: 5, timeout: 5}, backoff: 12s}, {reply: held},
           {wait: sure, timeout: 15m, else: [{fail: let go}]}, {effect: car_booked, key: trip_id}],
    confirm: [{signal: sure, key: trip_id}]}}
  garage: {team: car, do: [{compute: look}]}
workflow: {start: web, core: [trip, hotel, flight, car, garage]}
expect:
  once: [hotel_booked, flight_booked, car_booked]
  all_or_none: [[hotel_booked, flight_booked, car_booked]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  no-car-is-left:
    summary: The workflow ends with an error. The holds of hotel and flight expire after 15 minutes.
    faults: [{poison: garage/look}]
    result: failed
    effects: {hotel_booked: 0, flight_booked: 0, car_booked: 0}
    outcome: []
  a-hold-that-nobody-knows-of:
    summary: The seat is held, and no reply arrives. The unknown outcome does not matter, because the hold expires.
    faults: [{partition: flight -> trip, at: 0s, for: 10m}]
    result: failed
    effects: {flight_booked: 0}
    outcome: []
  trip-never-comes-back:
    summary: No undo runs, and nothing is booked. The journal records the request.
    faults: [{crash: trip, after: car.hold, restart: never}]
    result: waiting
    effects: {trip_requested: 1, hotel_booked: 0, flight_booked: 0, car_booked: 0}
    outcome: [STUCK]
  the-confirmation-comes-too-late:
    summary: The price of this design. The others are confirmed, but the car's hold expires before its confirmation.
    faults: [{partition: [trip, car], before: car/hold/wait, for: 20m}]
    result: partial
    effects: {hotel_booked: 1, flight_booked: 1, car_booked: 0}
    outcome: [ORPHAN, SAGA]
