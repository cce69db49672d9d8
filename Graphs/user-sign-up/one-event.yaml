# Design (b): publish one event and wait for no reply. Any service that wants to react subscribes.
name: one-event
summary: Sign-up as one event with nine readers. A tenth is free, but no node knows whether the account works.
horizon: 1h
channels:
  sign_ups: {kind: topic, key: user_id, schema: signed-up.v1, dlq: true, redrive: team-accounts}
nodes:
  web: {kind: client, do: [{call: sign_up, retry: 3}]}
  sign_up:
    team: accounts
    do: [{tx: [{write: account}, {publish: sign_ups, event: SignedUp}]}]
  # "ok" goes back to web here. The account can be used when profile and billing are done, and web is not told when.
  profile: {team: accounts, trigger: sign_ups, do: [{write: profile_row, key: user_id}]}
  billing: {team: billing, trigger: sign_ups, do: [{write: billing_row, key: user_id}]}
  crm: {team: sales, trigger: sign_ups, do: [{write: crm_row, key: user_id}]}
  analytics: {team: data, trigger: sign_ups, do: [{write: analytics_row, key: user_id}]}
  newsletter: {team: marketing, trigger: sign_ups, do: [{write: subscription, key: user_id}]}
  fraud_score: {team: risk, trigger: sign_ups, do: [{write: score, key: user_id}]}
  search_index: {team: search, trigger: sign_ups, do: [{write: document, key: user_id}]}
  recommendations: {team: search, trigger: sign_ups, do: [{write: interests, key: user_id}]}
  audit: {team: legal, trigger: sign_ups, do: [{write: audit_row, key: user_id}]}
workflow: {start: web, core: [sign_up, profile, billing], must_complete: true}
expect:
  once: [account, profile_row, billing_row, crm_row, analytics_row, subscription, score, document, interests, audit_row]
  all_or_none: [[account, profile_row, billing_row]]

scenarios:
  calm: {result: done, outcome: []}
  analytics-is-down:
    summary: Analytics reads the event ten minutes later. No other node is affected.
    faults: [{down: analytics, at: 0s, for: 10m}]
    result: done
    effects: {analytics_row: 1}
    outcome: []
  billing-is-down:
    summary: The same for a reader that the account needs. In these ten minutes "signed up" was not quite true.
    faults: [{down: billing, at: 0s, for: 10m}]
    result: done
    effects: {billing_row: 1}
    outcome: []
  billing-cannot-take-this-user:
    summary: Web is told "ok". The account has no billing until a person redrives the parked event.
    faults: [{poison: billing/billing_row}]
    result: parked
    effects: {account: 1, billing_row: 0}
    outcome: [PARKED, SAGA]
  analytics-cannot-take-this-user:
    summary: The same for an unimportant reader. A topic does not know which of its readers matter.
    faults: [{poison: analytics/analytics_row}]
    result: parked
    effects: {analytics_row: 0}
    outcome: [PARKED]
  the-event-arrives-twice:
    summary: All nine readers get the duplicate, and each has a key.
    faults: [{duplicate: sign_ups}]
    result: done
    effects: {profile_row: 1, billing_row: 1}
    outcome: []
  web-is-never-told:
    summary: Sign-up crashes after its commit. The account is created, but web gets no answer.
    faults: [{crash: sign_up, after: work, restart: 10m}]
    result: done
    effects: {account: 1}
    outcome: [ORPHAN]
