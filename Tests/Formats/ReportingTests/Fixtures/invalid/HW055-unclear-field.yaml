nodes:
  web: {kind: client, do: [{call: pay, retry: 2}]}
  pay: {do: [{effect: charge, key: hash(body)}]}
expect: {once: [charge]}
