# check: PASS
# warns: HW908
# The retries last 0.3 s. After an outage of one second the error is only logged, and the message is deleted.
channels:
  returns: {kind: queue, dlq: true, redrive: front-desk}
nodes:
  locker: {kind: client, do: [{send: returns}]}
  clerk: {trigger: returns, do: [{call: wallet, key: loan_id, retry: 2, on_error: [{compute: log}]}]}
  wallet: {do: [{effect: deposit_back, key: loan_id}]}
