name: choice
nodes:
  web: {kind: client, do: [{call: agent, retry: 1}]}
  agent: {do: [{choose: {yes: [{effect: accept}], no: [{effect: refuse}]}}]}
