name: checkout
nodes:
  shop: {kind: client, do: [{call: checkout, await: false, reliable: true, key: order_id}]}
  checkout:
    engine: temporal
    concurrency: 100
    timeout: 2s
    do:
      - {effect: reserve, undo: {effect: release}}
      - {effect: charge, undo: {effect: refund}}
      - {effect: ship}
expect: {once: [charge], all_or_none: [[reserve, charge, ship]]}
