# Three failures wait for a person, also after a restart.
nodes:
  school: {kind: client, do: [{call: office, await: false, reliable: true}]}
  office: {engine: camunda, do: [{effect: certificate}]}
scenarios:
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [PARKED]
  restart-later:
    faults: [{poison: office/certificate}, {crash: office, at: 1m}]
    outcome: [PARKED]
