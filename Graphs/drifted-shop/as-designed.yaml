# What the team believes: nothing is retried, so only a fault of the network could charge a card twice.
name: as-designed
summary: The shop as its design document has it. Hold it against spans.jsonl with `headway observe`.
nodes:
  web: {kind: client, do: [{call: shop, timeout: 10s}]}
  shop:
    do:
      - {call: stock}
      - {call: pay, timeout: 1s}
      - {call: loyalty}
  stock: {do: [{read: shelf}]}
  pay: {concurrency: 10, do: [{effect: charge}]}
  loyalty: {do: [{read: points}]}
expect: {once: [charge]}
spans:
  names:
    loyalty: {service.name: [loyalty, bonus-*]}

scenarios:
  calm:
    summary: One order, one charge.
    result: done
    effects: {charge: 1}
    outcome: []
  duplicated-request:
    summary: The one risk that the team knows of. The network duplicates the request, and the card is charged twice.
    faults: [{duplicate: shop -> pay}]
    result: done
    effects: {charge: 2}
    outcome: [DUP]
