# Limited attempts are waited for.
nodes:
  clinic: {kind: client, do: [{call: desk, await: false, reliable: true}]}
  desk: {engine: camunda, retry: {failed: 4, refused: forever}, backoff: 20h, factor: 1, do: [{effect: letter}]}
scenarios:
  always-fails:
    faults: [{poison: desk/letter}]
    outcome: [PARKED]
