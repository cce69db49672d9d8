# check: FAIL LOST
# The second guest of a party is told `ok`, and gets no badge.
rows:
  seen: {by: party_id, states: [taken]}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - tx: [{write: seen, from: [missing], to: taken, else: [{stop: duplicate}]}, {write: badge}]
      - {reply: created}
workflow: {unique: [guest_id]}
expect: {once: [{badge: guest_id}]}
