# Design (c): a workflow for the two services that create the account, an event for the seven that only react.
name: core-and-event
summary: Sign-up with a small core and one event. The workflow knows when the account works; new readers are free.
channels:
  sign_ups: {kind: topic, key: user_id, schema: signed-up.v1, dlq: true, redrive: team-accounts}
nodes:
  web: {kind: client, do: [{call: sign_up, timeout: 5s, retry: 4}]}
  sign_up:
    team: accounts
    work: durable
    do:
      - {call: profile.create, retry: 8, undo: {call: profile.delete}}
      - {call: billing.open, retry: 8, undo: {call: billing.close}}
      - {publish: sign_ups, event: SignedUp}            # an event: published once it is true, to any subscriber
  profile: {team: accounts, handlers: {
    create: [{write: profile_row, key: user_id}], delete: [{write: profile_gone, key: user_id, cancels: profile_row}]}}
  billing: {team: billing, handlers: {
    open: [{write: billing_row, key: user_id}], close: [{write: billing_gone, key: user_id, cancels: billing_row}]}}
  crm: {team: sales, trigger: sign_ups, do: [{write: crm_row, key: user_id}]}
  analytics: {team: data, trigger: sign_ups, do: [{write: analytics_row, key: user_id}]}
  newsletter: {team: marketing, trigger: sign_ups, do: [{write: subscription, key: user_id}]}
  fraud_score: {team: risk, trigger: sign_ups, do: [{write: score, key: user_id}]}
  search_index: {team: search, trigger: sign_ups, do: [{write: document, key: user_id}]}
  recommendations: {team: search, trigger: sign_ups, do: [{write: interests, key: user_id}]}
  audit: {team: legal, trigger: sign_ups, do: [{write: audit_row, key: user_id}]}
workflow: {start: web, core: [sign_up, profile, billing], must_complete: true}
expect:
  once: [profile_row, billing_row, crm_row, analytics_row, subscription, score, document, interests, audit_row]
  all_or_none: [[profile_row, billing_row]]
  rides_out: 5m                         # for the readers: web is told ok only after the core is done

scenarios:
  calm: {result: done, outcome: []}
  analytics-is-down:
    summary: Web has its account at once. Analytics reads the event ten minutes later.
    faults: [{down: analytics, at: 0s, for: 10m}]
    result: done
    effects: {analytics_row: 1}
    outcome: []
  sign-up-dies-in-the-middle:
    summary: The journal knows that the profile exists. Billing is next.
    faults: [{crash: sign_up, after: profile.create}]
    result: done
    effects: {profile_row: 1, billing_row: 1}
    outcome: []
  billing-cannot-take-this-user:
    summary: Billing fails nine times. The profile is undone, and web gets an error.
    faults: [{poison: billing/billing_row}]
    result: undone
    effects: {billing_row: 0, profile_gone: 1}
    outcome: []
  the-answer-of-billing-never-comes:
    summary: Billing succeeded, but no reply arrives. An unknown outcome is undone, so both are closed when it is back.
    faults:
      - {partition: [sign_up, billing], before: billing_row, for: 10m}
      - {crash: billing, after: billing_gone}
      - {crash: profile, after: profile_gone}
    result: undone
    effects: {billing_row: 1, billing_gone: 1, profile_gone: 1}
    outcome: []
  analytics-cannot-take-this-user:
    summary: The event is parked for a consumer outside the core, until it is redriven. The account works.
    faults: [{poison: analytics/analytics_row}]
    result: parked
    effects: {profile_row: 1, billing_row: 1, analytics_row: 0}
    outcome: [PARKED]
