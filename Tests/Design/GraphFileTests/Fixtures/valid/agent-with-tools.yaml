name: agent-with-tools
summary: A model decides turn by turn; its node has no journal, keeps a checkpoint, and asks three tools at once.
nodes:
  portal: {kind: client, do: [{send: tickets}]}
  agent:
    kind: agent
    trigger: tickets
    fails: 2%
    do:
      - {parallel: [[{call: kb.search}], [{call: crm.history}], [{call: web_search, on_error: ignore}]], join: 2}
      - {checkpoint: gathered}
      - choose:
          refund: [{call: refunds, key: ticket_id}]
          mail: [{effect: mail, key: ticket_id}]
          done: []
        weights: {refund: 20%, mail: 30%, done: 50%}
        loop: 4
      - {each: 2, do: [{write: note}]}
  kb: {handlers: {search: [{compute: search, takes: 20ms..80ms}]}}
  crm: {handlers: {history: [{read: history}]}}
  web_search: {kind: external}
  refunds: {work: idempotent, do: [{effect: refund, key: ticket_id}]}
expect: {once: [note]}
