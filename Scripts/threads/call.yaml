nodes:
  web: {kind: client, do: [{call: pay, retry: 1}]}
  pay: {do: [{effect: charge}]}
expect: {once: [charge]}
