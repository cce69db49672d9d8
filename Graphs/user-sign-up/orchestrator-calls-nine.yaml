# Design (a): sign-up calls every interested service in turn, and waits for each.
# Nine services that are each up 99.9 % of the time are all up 99.1 % of the time.
name: orchestrator-calls-nine
summary: Sign-up that calls nine services. All nine must be up, for an account that needs two of them.
nodes:
  web: {kind: client, do: [{call: sign_up, timeout: 20s}]}
  sign_up:
    team: accounts
    do:
      - {call: profile}
      - {call: billing}   # these two create the account; the seven below only react to it
      - {call: crm}
      - {call: analytics}
      - {call: newsletter}
      - {call: fraud_score}
      - {call: search_index}
      - {call: recommendations}
      - {call: audit}
      # A tenth reaction is a tenth line here: this team's code, this team's release, and one more thing to be up.
  profile: {team: accounts, do: [{write: profile_row, key: user_id}]}
  billing: {team: billing, do: [{write: billing_row, key: user_id}]}
  crm: {team: sales, do: [{write: crm_row}]}
  analytics: {team: data, do: [{write: analytics_row}]}
  newsletter: {team: marketing, do: [{write: subscription}]}
  fraud_score: {team: risk, do: [{write: score}]}
  search_index: {team: search, do: [{write: document}]}
  recommendations: {team: search, do: [{write: interests}]}
  audit: {team: legal, do: [{write: audit_row}]}
workflow: {start: web, core: [sign_up, profile, billing]}
expect:
  once: [profile_row, billing_row]
  all_or_none: [[profile_row, billing_row, crm_row, analytics_row, subscription]]

scenarios:
  calm: {result: done, outcome: []}
  analytics-is-down:
    summary: The account works, but web gets an error. Analytics and the five services after it never get the user.
    faults: [{down: analytics, at: 0s, for: 10m}]
    result: partial
    effects: {profile_row: 1, billing_row: 1, analytics_row: 0, audit_row: 0}
    outcome: [ORPHAN, SAGA]
  sign-up-dies-in-the-middle:
    summary: Three services have the user. The progress was in memory, so the other six are never called.
    faults: [{crash: sign_up, after: crm}]
    result: partial
    effects: {crm_row: 1, analytics_row: 0}
    outcome: [ORPHAN, SAGA]
  the-audit-is-slow:
    summary: The call to the last service times out. All nine do their work, but web gets an error.
    faults: [{slow: audit, at: 0s, by: 2s, for: 10m}]
    result: done
    effects: {audit_row: 1}
    outcome: [ORPHAN]
  profile-is-down:
    summary: The first one refuses, so nothing happened, and web knows it.
    faults: [{down: profile, at: 0s, for: 10m}]
    result: refused
    effects: {profile_row: 0}
    outcome: []

allow:
  - {rule: HW307, because: "seven indirect edges that are waited for are the point of this file"}
  - {rule: HW401, on: sign_up, because: "an orchestrator that grew; core-and-event cuts it back to two"}
  - {rule: HW403, because: "nothing is taken back when the fifth of nine fails"}
