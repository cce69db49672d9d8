# The parts of the course, each with its lessons and then its challenges.
Basics:
  - see-the-graph
  - break-it
  - reliable-trigger
  - progressable-work
  - dual-write-and-outbox
  - two-at-once
  - make-it-hold
  - charge-once
  - lose-an-order
  - every-order-ships
  - one-coupon
Coupling and load:
  - coupling-you-can-measure
  - timeouts-and-retries
  - under-load
  - topics-order-poison
  - charge-twice
  - calm-the-storm
  - fast-and-safe
Workflows:
  - status-or-workflow
  - orchestrate-durably
  - choreograph-honestly
  - who-is-responsible
  - agents-and-streams
  - ask-first
  - join-in-time
  - decide
  - from-log-to-table
  - stuck-job
  - one-decision
  - approved-once
  - whole-trip
  - whole-checkout
Replicated logs:
  - one-log-many-copies
  - roles-taken-apart
  - two-planes
  - the-client-is-the-leader
  - seal-and-go-on
  - order-here-data-there
  - take-the-log-apart
  - lose-an-entry
  - always-available
On your own:
  - your-own-design
