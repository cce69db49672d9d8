# check: FAIL PARKED
# `retry_on` rescues the errors that a job raises. The job of a killed worker is marked as failed.
channels:
  mails: {product: solid_queue, log: {protocol: ideal}, redrive: support, max_deliveries: 5}
nodes:
  web: {kind: client, do: [{send: mails}]}
  worker: {trigger: mails, concurrency: 3, do: [{compute: 5s}, {effect: mail, key: order_id}]}
expect: {once: [mail], never: [PARKED]}
