# Keys that protect nothing, and an effect that must never happen.
name: uuid
database: postgres
nodes:
  web: {kind: client, do: [{call: shop, retry: 2}]}
  shop:
    do:
      - {effect: charge, key: uuid()}
      - {effect: receipt, key: none}
      - {choose: {keep: [], purge: [{effect: wipe}]}}
expect: {once: [charge, receipt], never: [wipe]}
