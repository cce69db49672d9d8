# check: PASS
# warns: HW214
# Three recipients share one key, so two get no mail.
channels:
  campaigns: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: campaigns}]}
  mailer: {trigger: campaigns, do: [{each: 3, do: [{effect: mail, key: campaign_id}]}]}
expect: {once: [mail]}
