# The run without faults never ends, and shows every failure. Making it again for each of them would be slow.
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, do: [{effect: charge}, {effect: email}, {effect: parcel}, {send: jobs}]}
