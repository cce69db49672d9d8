name: checkout
nodes:
  shop: {kind: client, do: [{call: checkout, await: false, reliable: true, key: order_id}]}
  checkout:
    engine: temporal
    concurrency: 100
    timeout: 2s
    do:
      - {effect: reserve}
      - {effect: charge}
      - {effect: ship}
expect: {once: [reserve, charge, ship]}
