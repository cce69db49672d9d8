# What both flows have in common: the queue of print jobs, and the worker that hands them to the lab.
shared: true
channels:
  prints:
    kind: queue
    lease: 1m
    max_deliveries: 10
    dlq: true
    redrive: support
    source: [shop/store.py#lease, "shop/store.py: LEASE_SECONDS =", "shop/store.py: MAX_DELIVERIES ="]
nodes:
  worker:
    source: shop/worker.py#work
    handlers:
      prints:
        source: shop/worker.py#print_photos
        do: [{effect: photos, key: order_id}]
