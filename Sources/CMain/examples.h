// Written by EmbeddedExampleTests under HEADWAY_ACCEPT=1. The guards let that test build after a file is deleted.
#if __has_embed("../../Graphs/README.md")
{"Graphs/README.md", (const unsigned char[]){
#embed "../../Graphs/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-runs/README.md")
{"Graphs/agent-runs/README.md", (const unsigned char[]){
#embed "../../Graphs/agent-runs/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-runs/as-found.yaml")
{"Graphs/agent-runs/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/agent-runs/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-runs/repaired.yaml")
{"Graphs/agent-runs/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/agent-runs/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-swarm/README.md")
{"Graphs/agent-swarm/README.md", (const unsigned char[]){
#embed "../../Graphs/agent-swarm/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-swarm/agents-call-each-other.yaml")
{"Graphs/agent-swarm/agents-call-each-other.yaml", (const unsigned char[]){
#embed "../../Graphs/agent-swarm/agents-call-each-other.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-swarm/blackboard.yaml")
{"Graphs/agent-swarm/blackboard.yaml", (const unsigned char[]){
#embed "../../Graphs/agent-swarm/blackboard.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/agent-swarm/supervisor.yaml")
{"Graphs/agent-swarm/supervisor.yaml", (const unsigned char[]){
#embed "../../Graphs/agent-swarm/supervisor.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/bank-transfer/README.md")
{"Graphs/bank-transfer/README.md", (const unsigned char[]){
#embed "../../Graphs/bank-transfer/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/bank-transfer/saga-with-hold.yaml")
{"Graphs/bank-transfer/saga-with-hold.yaml", (const unsigned char[]){
#embed "../../Graphs/bank-transfer/saga-with-hold.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/bank-transfer/single-ledger.yaml")
{"Graphs/bank-transfer/single-ledger.yaml", (const unsigned char[]){
#embed "../../Graphs/bank-transfer/single-ledger.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/bank-transfer/two-calls.yaml")
{"Graphs/bank-transfer/two-calls.yaml", (const unsigned char[]){
#embed "../../Graphs/bank-transfer/two-calls.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/bank-transfer/two-phase-commit.yaml")
{"Graphs/bank-transfer/two-phase-commit.yaml", (const unsigned char[]){
#embed "../../Graphs/bank-transfer/two-phase-commit.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/README.md")
{"Graphs/checkout/README.md", (const unsigned char[]){
#embed "../../Graphs/checkout/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/choreographed-outbox.yaml")
{"Graphs/checkout/choreographed-outbox.yaml", (const unsigned char[]){
#embed "../../Graphs/checkout/choreographed-outbox.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/choreographed-saga.yaml")
{"Graphs/checkout/choreographed-saga.yaml", (const unsigned char[]){
#embed "../../Graphs/checkout/choreographed-saga.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/durable-orchestrator.yaml")
{"Graphs/checkout/durable-orchestrator.yaml", (const unsigned char[]){
#embed "../../Graphs/checkout/durable-orchestrator.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/queue-entry.yaml")
{"Graphs/checkout/queue-entry.yaml", (const unsigned char[]){
#embed "../../Graphs/checkout/queue-entry.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/checkout/sync-chain.yaml")
{"Graphs/checkout/sync-chain.yaml", (const unsigned char[]){
#embed "../../Graphs/checkout/sync-chain.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/cold-cache/README.md")
{"Graphs/cold-cache/README.md", (const unsigned char[]){
#embed "../../Graphs/cold-cache/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/cold-cache/behind-a-limit.yaml")
{"Graphs/cold-cache/behind-a-limit.yaml", (const unsigned char[]){
#embed "../../Graphs/cold-cache/behind-a-limit.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/cold-cache/comes-back-empty.yaml")
{"Graphs/cold-cache/comes-back-empty.yaml", (const unsigned char[]){
#embed "../../Graphs/cold-cache/comes-back-empty.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/data-platform/README.md")
{"Graphs/data-platform/README.md", (const unsigned char[]){
#embed "../../Graphs/data-platform/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/data-platform/connector-per-team.yaml")
{"Graphs/data-platform/connector-per-team.yaml", (const unsigned char[]){
#embed "../../Graphs/data-platform/connector-per-team.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/data-platform/nightly-copy.yaml")
{"Graphs/data-platform/nightly-copy.yaml", (const unsigned char[]){
#embed "../../Graphs/data-platform/nightly-copy.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/data-platform/shared-table.yaml")
{"Graphs/data-platform/shared-table.yaml", (const unsigned char[]){
#embed "../../Graphs/data-platform/shared-table.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/diskless-topic/README.md")
{"Graphs/diskless-topic/README.md", (const unsigned char[]){
#embed "../../Graphs/diskless-topic/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/diskless-topic/on-kafka.yaml")
{"Graphs/diskless-topic/on-kafka.yaml", (const unsigned char[]){
#embed "../../Graphs/diskless-topic/on-kafka.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/diskless-topic/on-objects.yaml")
{"Graphs/diskless-topic/on-objects.yaml", (const unsigned char[]){
#embed "../../Graphs/diskless-topic/on-objects.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/double-click/README.md")
{"Graphs/double-click/README.md", (const unsigned char[]){
#embed "../../Graphs/double-click/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/double-click/look-then-write.yaml")
{"Graphs/double-click/look-then-write.yaml", (const unsigned char[]){
#embed "../../Graphs/double-click/look-then-write.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/double-click/unique-insert.yaml")
{"Graphs/double-click/unique-insert.yaml", (const unsigned char[]){
#embed "../../Graphs/double-click/unique-insert.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/drifted-shop/README.md")
{"Graphs/drifted-shop/README.md", (const unsigned char[]){
#embed "../../Graphs/drifted-shop/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/drifted-shop/as-built.yaml")
{"Graphs/drifted-shop/as-built.yaml", (const unsigned char[]){
#embed "../../Graphs/drifted-shop/as-built.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/drifted-shop/as-designed.yaml")
{"Graphs/drifted-shop/as-designed.yaml", (const unsigned char[]){
#embed "../../Graphs/drifted-shop/as-designed.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/drifted-shop/spans.jsonl")
{"Graphs/drifted-shop/spans.jsonl", (const unsigned char[]){
#embed "../../Graphs/drifted-shop/spans.jsonl" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/email-notification/README.md")
{"Graphs/email-notification/README.md", (const unsigned char[]){
#embed "../../Graphs/email-notification/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/email-notification/fire-and-forget.yaml")
{"Graphs/email-notification/fire-and-forget.yaml", (const unsigned char[]){
#embed "../../Graphs/email-notification/fire-and-forget.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/email-notification/in-request.yaml")
{"Graphs/email-notification/in-request.yaml", (const unsigned char[]){
#embed "../../Graphs/email-notification/in-request.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/email-notification/queue-and-key.yaml")
{"Graphs/email-notification/queue-and-key.yaml", (const unsigned char[]){
#embed "../../Graphs/email-notification/queue-and-key.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/email-notification/queue.yaml")
{"Graphs/email-notification/queue.yaml", (const unsigned char[]){
#embed "../../Graphs/email-notification/queue.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/food-delivery/README.md")
{"Graphs/food-delivery/README.md", (const unsigned char[]){
#embed "../../Graphs/food-delivery/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/food-delivery/islands.yaml")
{"Graphs/food-delivery/islands.yaml", (const unsigned char[]){
#embed "../../Graphs/food-delivery/islands.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/food-delivery/one-orchestrator.yaml")
{"Graphs/food-delivery/one-orchestrator.yaml", (const unsigned char[]){
#embed "../../Graphs/food-delivery/one-orchestrator.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/fraud-detection/README.md")
{"Graphs/fraud-detection/README.md", (const unsigned char[]){
#embed "../../Graphs/fraud-detection/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/fraud-detection/call-per-event.yaml")
{"Graphs/fraud-detection/call-per-event.yaml", (const unsigned char[]){
#embed "../../Graphs/fraud-detection/call-per-event.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/fraud-detection/stream-to-topic.yaml")
{"Graphs/fraud-detection/stream-to-topic.yaml", (const unsigned char[]){
#embed "../../Graphs/fraud-detection/stream-to-topic.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/fraud-detection/stream-with-side-call.yaml")
{"Graphs/fraud-detection/stream-with-side-call.yaml", (const unsigned char[]){
#embed "../../Graphs/fraud-detection/stream-with-side-call.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/gift-card/README.md")
{"Graphs/gift-card/README.md", (const unsigned char[]){
#embed "../../Graphs/gift-card/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/gift-card/started-by-name.yaml")
{"Graphs/gift-card/started-by-name.yaml", (const unsigned char[]){
#embed "../../Graphs/gift-card/started-by-name.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/gift-card/started-by-the-queue.yaml")
{"Graphs/gift-card/started-by-the-queue.yaml", (const unsigned char[]){
#embed "../../Graphs/gift-card/started-by-the-queue.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/hidden-backlog/README.md")
{"Graphs/hidden-backlog/README.md", (const unsigned char[]){
#embed "../../Graphs/hidden-backlog/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/hidden-backlog/one-worker.yaml")
{"Graphs/hidden-backlog/one-worker.yaml", (const unsigned char[]){
#embed "../../Graphs/hidden-backlog/one-worker.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/hidden-backlog/two-workers.yaml")
{"Graphs/hidden-backlog/two-workers.yaml", (const unsigned char[]){
#embed "../../Graphs/hidden-backlog/two-workers.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/inventory-dual-write/README.md")
{"Graphs/inventory-dual-write/README.md", (const unsigned char[]){
#embed "../../Graphs/inventory-dual-write/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/inventory-dual-write/listen-to-yourself.yaml")
{"Graphs/inventory-dual-write/listen-to-yourself.yaml", (const unsigned char[]){
#embed "../../Graphs/inventory-dual-write/listen-to-yourself.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/inventory-dual-write/outbox.yaml")
{"Graphs/inventory-dual-write/outbox.yaml", (const unsigned char[]){
#embed "../../Graphs/inventory-dual-write/outbox.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/inventory-dual-write/publish-then-write.yaml")
{"Graphs/inventory-dual-write/publish-then-write.yaml", (const unsigned char[]){
#embed "../../Graphs/inventory-dual-write/publish-then-write.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/inventory-dual-write/write-then-publish.yaml")
{"Graphs/inventory-dual-write/write-then-publish.yaml", (const unsigned char[]){
#embed "../../Graphs/inventory-dual-write/write-then-publish.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-batch/README.md")
{"Graphs/invoice-batch/README.md", (const unsigned char[]){
#embed "../../Graphs/invoice-batch/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-batch/failed-items-only.yaml")
{"Graphs/invoice-batch/failed-items-only.yaml", (const unsigned char[]){
#embed "../../Graphs/invoice-batch/failed-items-only.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-batch/whole-batch.yaml")
{"Graphs/invoice-batch/whole-batch.yaml", (const unsigned char[]){
#embed "../../Graphs/invoice-batch/whole-batch.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-sweep/README.md")
{"Graphs/invoice-sweep/README.md", (const unsigned char[]){
#embed "../../Graphs/invoice-sweep/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-sweep/lock-and-condition.yaml")
{"Graphs/invoice-sweep/lock-and-condition.yaml", (const unsigned char[]){
#embed "../../Graphs/invoice-sweep/lock-and-condition.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-sweep/lock-with-a-lease.yaml")
{"Graphs/invoice-sweep/lock-with-a-lease.yaml", (const unsigned char[]){
#embed "../../Graphs/invoice-sweep/lock-with-a-lease.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/invoice-sweep/no-lock.yaml")
{"Graphs/invoice-sweep/no-lock.yaml", (const unsigned char[]){
#embed "../../Graphs/invoice-sweep/no-lock.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/iot-ingestion/README.md")
{"Graphs/iot-ingestion/README.md", (const unsigned char[]){
#embed "../../Graphs/iot-ingestion/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/iot-ingestion/http-to-database.yaml")
{"Graphs/iot-ingestion/http-to-database.yaml", (const unsigned char[]){
#embed "../../Graphs/iot-ingestion/http-to-database.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/iot-ingestion/keyed-ack-before.yaml")
{"Graphs/iot-ingestion/keyed-ack-before.yaml", (const unsigned char[]){
#embed "../../Graphs/iot-ingestion/keyed-ack-before.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/iot-ingestion/keyed-by-version.yaml")
{"Graphs/iot-ingestion/keyed-by-version.yaml", (const unsigned char[]){
#embed "../../Graphs/iot-ingestion/keyed-by-version.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/iot-ingestion/round-robin.yaml")
{"Graphs/iot-ingestion/round-robin.yaml", (const unsigned char[]){
#embed "../../Graphs/iot-ingestion/round-robin.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/job-table/README.md")
{"Graphs/job-table/README.md", (const unsigned char[]){
#embed "../../Graphs/job-table/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/job-table/claim-and-watchdog.yaml")
{"Graphs/job-table/claim-and-watchdog.yaml", (const unsigned char[]){
#embed "../../Graphs/job-table/claim-and-watchdog.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/job-table/claim-only.yaml")
{"Graphs/job-table/claim-only.yaml", (const unsigned char[]){
#embed "../../Graphs/job-table/claim-only.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-cache-fill/README.md")
{"Graphs/late-cache-fill/README.md", (const unsigned char[]){
#embed "../../Graphs/late-cache-fill/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-cache-fill/fill-after-a-miss.yaml")
{"Graphs/late-cache-fill/fill-after-a-miss.yaml", (const unsigned char[]){
#embed "../../Graphs/late-cache-fill/fill-after-a-miss.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-cache-fill/fill-if-untouched.yaml")
{"Graphs/late-cache-fill/fill-if-untouched.yaml", (const unsigned char[]){
#embed "../../Graphs/late-cache-fill/fill-if-untouched.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-webhook/README.md")
{"Graphs/late-webhook/README.md", (const unsigned char[]){
#embed "../../Graphs/late-webhook/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-webhook/forward-only.yaml")
{"Graphs/late-webhook/forward-only.yaml", (const unsigned char[]){
#embed "../../Graphs/late-webhook/forward-only.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/late-webhook/last-event-wins.yaml")
{"Graphs/late-webhook/last-event-wins.yaml", (const unsigned char[]){
#embed "../../Graphs/late-webhook/last-event-wins.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loan-application/README.md")
{"Graphs/loan-application/README.md", (const unsigned char[]){
#embed "../../Graphs/loan-application/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loan-application/durable-wait.yaml")
{"Graphs/loan-application/durable-wait.yaml", (const unsigned char[]){
#embed "../../Graphs/loan-application/durable-wait.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loan-application/split-handlers.yaml")
{"Graphs/loan-application/split-handlers.yaml", (const unsigned char[]){
#embed "../../Graphs/loan-application/split-handlers.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loan-application/waiting-in-memory.yaml")
{"Graphs/loan-application/waiting-in-memory.yaml", (const unsigned char[]){
#embed "../../Graphs/loan-application/waiting-in-memory.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loyalty-points/README.md")
{"Graphs/loyalty-points/README.md", (const unsigned char[]){
#embed "../../Graphs/loyalty-points/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loyalty-points/by-message-id.yaml")
{"Graphs/loyalty-points/by-message-id.yaml", (const unsigned char[]){
#embed "../../Graphs/loyalty-points/by-message-id.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/loyalty-points/by-purchase-id.yaml")
{"Graphs/loyalty-points/by-purchase-id.yaml", (const unsigned char[]){
#embed "../../Graphs/loyalty-points/by-purchase-id.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/mail-assistant/README.md")
{"Graphs/mail-assistant/README.md", (const unsigned char[]){
#embed "../../Graphs/mail-assistant/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/mail-assistant/as-found.yaml")
{"Graphs/mail-assistant/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/mail-assistant/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/mail-assistant/repaired.yaml")
{"Graphs/mail-assistant/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/mail-assistant/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/marketplace/README.md")
{"Graphs/marketplace/README.md", (const unsigned char[]){
#embed "../../Graphs/marketplace/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/marketplace/durable-saga.yaml")
{"Graphs/marketplace/durable-saga.yaml", (const unsigned char[]){
#embed "../../Graphs/marketplace/durable-saga.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/marketplace/saga-in-memory.yaml")
{"Graphs/marketplace/saga-in-memory.yaml", (const unsigned char[]){
#embed "../../Graphs/marketplace/saga-in-memory.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/monthly-statement/README.md")
{"Graphs/monthly-statement/README.md", (const unsigned char[]){
#embed "../../Graphs/monthly-statement/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/monthly-statement/default-poll-interval.yaml")
{"Graphs/monthly-statement/default-poll-interval.yaml", (const unsigned char[]){
#embed "../../Graphs/monthly-statement/default-poll-interval.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/monthly-statement/longer-poll-interval.yaml")
{"Graphs/monthly-statement/longer-poll-interval.yaml", (const unsigned char[]){
#embed "../../Graphs/monthly-statement/longer-poll-interval.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/naive-checkout.yaml")
{"Graphs/naive-checkout.yaml", (const unsigned char[]){
#embed "../../Graphs/naive-checkout.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-pharmacy/README.md")
{"Graphs/online-pharmacy/README.md", (const unsigned char[]){
#embed "../../Graphs/online-pharmacy/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-pharmacy/ack-early.yaml")
{"Graphs/online-pharmacy/ack-early.yaml", (const unsigned char[]){
#embed "../../Graphs/online-pharmacy/ack-early.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-pharmacy/ack-late-and-park.yaml")
{"Graphs/online-pharmacy/ack-late-and-park.yaml", (const unsigned char[]){
#embed "../../Graphs/online-pharmacy/ack-late-and-park.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-shop/README.md")
{"Graphs/online-shop/README.md", (const unsigned char[]){
#embed "../../Graphs/online-shop/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-shop/as-found.yaml")
{"Graphs/online-shop/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/online-shop/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/online-shop/repaired.yaml")
{"Graphs/online-shop/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/online-shop/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-cancellation/README.md")
{"Graphs/order-cancellation/README.md", (const unsigned char[]){
#embed "../../Graphs/order-cancellation/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-cancellation/check-then-ship.yaml")
{"Graphs/order-cancellation/check-then-ship.yaml", (const unsigned char[]){
#embed "../../Graphs/order-cancellation/check-then-ship.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-cancellation/claim-then-ship.yaml")
{"Graphs/order-cancellation/claim-then-ship.yaml", (const unsigned char[]){
#embed "../../Graphs/order-cancellation/claim-then-ship.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-fulfilment/README.md")
{"Graphs/order-fulfilment/README.md", (const unsigned char[]){
#embed "../../Graphs/order-fulfilment/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-fulfilment/as-found.yaml")
{"Graphs/order-fulfilment/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/order-fulfilment/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-fulfilment/repaired.yaml")
{"Graphs/order-fulfilment/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/order-fulfilment/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-validation/README.md")
{"Graphs/order-validation/README.md", (const unsigned char[]){
#embed "../../Graphs/order-validation/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-validation/as-found.yaml")
{"Graphs/order-validation/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/order-validation/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/order-validation/repaired.yaml")
{"Graphs/order-validation/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/order-validation/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/oversold-stock/README.md")
{"Graphs/oversold-stock/README.md", (const unsigned char[]){
#embed "../../Graphs/oversold-stock/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/oversold-stock/check-then-decrement.yaml")
{"Graphs/oversold-stock/check-then-decrement.yaml", (const unsigned char[]){
#embed "../../Graphs/oversold-stock/check-then-decrement.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/oversold-stock/guarded-decrement.yaml")
{"Graphs/oversold-stock/guarded-decrement.yaml", (const unsigned char[]){
#embed "../../Graphs/oversold-stock/guarded-decrement.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-join/README.md")
{"Graphs/payment-join/README.md", (const unsigned char[]){
#embed "../../Graphs/payment-join/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-join/late-lookup.yaml")
{"Graphs/payment-join/late-lookup.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-join/late-lookup.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-join/long-window.yaml")
{"Graphs/payment-join/long-window.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-join/long-window.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-join/short-window.yaml")
{"Graphs/payment-join/short-window.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-join/short-window.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-or-expiry/README.md")
{"Graphs/payment-or-expiry/README.md", (const unsigned char[]){
#embed "../../Graphs/payment-or-expiry/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-or-expiry/each-checks-the-other.yaml")
{"Graphs/payment-or-expiry/each-checks-the-other.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-or-expiry/each-checks-the-other.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-or-expiry/first-write-wins.yaml")
{"Graphs/payment-or-expiry/first-write-wins.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-or-expiry/first-write-wins.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-webhook/README.md")
{"Graphs/payment-webhook/README.md", (const unsigned char[]){
#embed "../../Graphs/payment-webhook/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-webhook/own-intent.yaml")
{"Graphs/payment-webhook/own-intent.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-webhook/own-intent.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-webhook/response-and-webhook.yaml")
{"Graphs/payment-webhook/response-and-webhook.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-webhook/response-and-webhook.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payment-webhook/trust-the-response.yaml")
{"Graphs/payment-webhook/trust-the-response.yaml", (const unsigned char[]){
#embed "../../Graphs/payment-webhook/trust-the-response.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payout/README.md")
{"Graphs/payout/README.md", (const unsigned char[]){
#embed "../../Graphs/payout/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payout/again-on-monday.yaml")
{"Graphs/payout/again-on-monday.yaml", (const unsigned char[]){
#embed "../../Graphs/payout/again-on-monday.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/payout/again-on-saturday.yaml")
{"Graphs/payout/again-on-saturday.yaml", (const unsigned char[]){
#embed "../../Graphs/payout/again-on-saturday.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/poisoned-partition/README.md")
{"Graphs/poisoned-partition/README.md", (const unsigned char[]){
#embed "../../Graphs/poisoned-partition/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/poisoned-partition/block.yaml")
{"Graphs/poisoned-partition/block.yaml", (const unsigned char[]){
#embed "../../Graphs/poisoned-partition/block.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/poisoned-partition/hold.yaml")
{"Graphs/poisoned-partition/hold.yaml", (const unsigned char[]){
#embed "../../Graphs/poisoned-partition/hold.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/poisoned-partition/park.yaml")
{"Graphs/poisoned-partition/park.yaml", (const unsigned char[]){
#embed "../../Graphs/poisoned-partition/park.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/poisoned-partition/skip.yaml")
{"Graphs/poisoned-partition/skip.yaml", (const unsigned char[]){
#embed "../../Graphs/poisoned-partition/skip.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/README.md")
{"Graphs/print-shop/README.md", (const unsigned char[]){
#embed "../../Graphs/print-shop/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/order.lock")
{"Graphs/print-shop/designs/order.lock", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/order.lock" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/order.yaml")
{"Graphs/print-shop/designs/order.yaml", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/order.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/reprint.lock")
{"Graphs/print-shop/designs/reprint.lock", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/reprint.lock" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/reprint.yaml")
{"Graphs/print-shop/designs/reprint.yaml", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/reprint.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/shared/printing.lock")
{"Graphs/print-shop/designs/shared/printing.lock", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/shared/printing.lock" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/designs/shared/printing.yaml")
{"Graphs/print-shop/designs/shared/printing.yaml", (const unsigned char[]){
#embed "../../Graphs/print-shop/designs/shared/printing.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/headway.toml")
{"Graphs/print-shop/headway.toml", (const unsigned char[]){
#embed "../../Graphs/print-shop/headway.toml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/shop/api.py")
{"Graphs/print-shop/shop/api.py", (const unsigned char[]){
#embed "../../Graphs/print-shop/shop/api.py" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/shop/partners.py")
{"Graphs/print-shop/shop/partners.py", (const unsigned char[]){
#embed "../../Graphs/print-shop/shop/partners.py" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/shop/store.py")
{"Graphs/print-shop/shop/store.py", (const unsigned char[]){
#embed "../../Graphs/print-shop/shop/store.py" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/shop/worker.py")
{"Graphs/print-shop/shop/worker.py", (const unsigned char[]){
#embed "../../Graphs/print-shop/shop/worker.py" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/print-shop/web/shop.mjs")
{"Graphs/print-shop/web/shop.mjs", (const unsigned char[]){
#embed "../../Graphs/print-shop/web/shop.mjs" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/refund-approval/README.md")
{"Graphs/refund-approval/README.md", (const unsigned char[]){
#embed "../../Graphs/refund-approval/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/refund-approval/one-graph-node.yaml")
{"Graphs/refund-approval/one-graph-node.yaml", (const unsigned char[]){
#embed "../../Graphs/refund-approval/one-graph-node.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/refund-approval/separate-graph-nodes.yaml")
{"Graphs/refund-approval/separate-graph-nodes.yaml", (const unsigned char[]){
#embed "../../Graphs/refund-approval/separate-graph-nodes.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/report-export/README.md")
{"Graphs/report-export/README.md", (const unsigned char[]){
#embed "../../Graphs/report-export/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/report-export/durable-callback.yaml")
{"Graphs/report-export/durable-callback.yaml", (const unsigned char[]){
#embed "../../Graphs/report-export/durable-callback.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/report-export/request-and-poll.yaml")
{"Graphs/report-export/request-and-poll.yaml", (const unsigned char[]){
#embed "../../Graphs/report-export/request-and-poll.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/report-export/sync.yaml")
{"Graphs/report-export/sync.yaml", (const unsigned char[]){
#embed "../../Graphs/report-export/sync.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/research-agent/README.md")
{"Graphs/research-agent/README.md", (const unsigned char[]){
#embed "../../Graphs/research-agent/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/research-agent/durable-steps.yaml")
{"Graphs/research-agent/durable-steps.yaml", (const unsigned char[]){
#embed "../../Graphs/research-agent/durable-steps.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/research-agent/one-process.yaml")
{"Graphs/research-agent/one-process.yaml", (const unsigned char[]){
#embed "../../Graphs/research-agent/one-process.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/research-agent/queue-and-retry.yaml")
{"Graphs/research-agent/queue-and-retry.yaml", (const unsigned char[]){
#embed "../../Graphs/research-agent/queue-and-retry.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/retry-storm/README.md")
{"Graphs/retry-storm/README.md", (const unsigned char[]){
#embed "../../Graphs/retry-storm/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/retry-storm/ask-again.yaml")
{"Graphs/retry-storm/ask-again.yaml", (const unsigned char[]){
#embed "../../Graphs/retry-storm/ask-again.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/retry-storm/breaker.yaml")
{"Graphs/retry-storm/breaker.yaml", (const unsigned char[]){
#embed "../../Graphs/retry-storm/breaker.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/retry-storm/retry-budget.yaml")
{"Graphs/retry-storm/retry-budget.yaml", (const unsigned char[]){
#embed "../../Graphs/retry-storm/retry-budget.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/retry-storm/short-line.yaml")
{"Graphs/retry-storm/short-line.yaml", (const unsigned char[]){
#embed "../../Graphs/retry-storm/short-line.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/saleor-checkout/README.md")
{"Graphs/saleor-checkout/README.md", (const unsigned char[]){
#embed "../../Graphs/saleor-checkout/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/saleor-checkout/as-found.yaml")
{"Graphs/saleor-checkout/as-found.yaml", (const unsigned char[]){
#embed "../../Graphs/saleor-checkout/as-found.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/saleor-checkout/repaired.yaml")
{"Graphs/saleor-checkout/repaired.yaml", (const unsigned char[]){
#embed "../../Graphs/saleor-checkout/repaired.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/search-index/README.md")
{"Graphs/search-index/README.md", (const unsigned char[]){
#embed "../../Graphs/search-index/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/search-index/app-writes-both.yaml")
{"Graphs/search-index/app-writes-both.yaml", (const unsigned char[]){
#embed "../../Graphs/search-index/app-writes-both.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/search-index/log-keyed-by-document.yaml")
{"Graphs/search-index/log-keyed-by-document.yaml", (const unsigned char[]){
#embed "../../Graphs/search-index/log-keyed-by-document.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/search-index/outbox-and-version.yaml")
{"Graphs/search-index/outbox-and-version.yaml", (const unsigned char[]){
#embed "../../Graphs/search-index/outbox-and-version.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/support-agent/README.md")
{"Graphs/support-agent/README.md", (const unsigned char[]){
#embed "../../Graphs/support-agent/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/support-agent/engine-defaults.yaml")
{"Graphs/support-agent/engine-defaults.yaml", (const unsigned char[]){
#embed "../../Graphs/support-agent/engine-defaults.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/support-agent/one-run-per-ticket.yaml")
{"Graphs/support-agent/one-run-per-ticket.yaml", (const unsigned char[]){
#embed "../../Graphs/support-agent/one-run-per-ticket.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/three-logs/README.md")
{"Graphs/three-logs/README.md", (const unsigned char[]){
#embed "../../Graphs/three-logs/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/three-logs/cheap.yaml")
{"Graphs/three-logs/cheap.yaml", (const unsigned char[]){
#embed "../../Graphs/three-logs/cheap.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/three-logs/sound.yaml")
{"Graphs/three-logs/sound.yaml", (const unsigned char[]){
#embed "../../Graphs/three-logs/sound.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/ticket-sales/README.md")
{"Graphs/ticket-sales/README.md", (const unsigned char[]){
#embed "../../Graphs/ticket-sales/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/ticket-sales/keys-and-outbox.yaml")
{"Graphs/ticket-sales/keys-and-outbox.yaml", (const unsigned char[]){
#embed "../../Graphs/ticket-sales/keys-and-outbox.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/ticket-sales/retries-without-keys.yaml")
{"Graphs/ticket-sales/retries-without-keys.yaml", (const unsigned char[]){
#embed "../../Graphs/ticket-sales/retries-without-keys.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/README.md")
{"Graphs/trip-booking/README.md", (const unsigned char[]){
#embed "../../Graphs/trip-booking/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/events-one-is-deaf.yaml")
{"Graphs/trip-booking/events-one-is-deaf.yaml", (const unsigned char[]){
#embed "../../Graphs/trip-booking/events-one-is-deaf.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/events-that-take-back.yaml")
{"Graphs/trip-booking/events-that-take-back.yaml", (const unsigned char[]){
#embed "../../Graphs/trip-booking/events-that-take-back.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/holds-that-expire.yaml")
{"Graphs/trip-booking/holds-that-expire.yaml", (const unsigned char[]){
#embed "../../Graphs/trip-booking/holds-that-expire.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/plan-that-remembers.yaml")
{"Graphs/trip-booking/plan-that-remembers.yaml", (const unsigned char[]){
#embed "../../Graphs/trip-booking/plan-that-remembers.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/trip-booking/try-and-undo.yaml")
{"Graphs/trip-booking/try-and-undo.yaml", (const unsigned char[]){
#embed "../../Graphs/trip-booking/try-and-undo.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/user-sign-up/README.md")
{"Graphs/user-sign-up/README.md", (const unsigned char[]){
#embed "../../Graphs/user-sign-up/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/user-sign-up/core-and-event.yaml")
{"Graphs/user-sign-up/core-and-event.yaml", (const unsigned char[]){
#embed "../../Graphs/user-sign-up/core-and-event.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/user-sign-up/one-event.yaml")
{"Graphs/user-sign-up/one-event.yaml", (const unsigned char[]){
#embed "../../Graphs/user-sign-up/one-event.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/user-sign-up/orchestrator-calls-nine.yaml")
{"Graphs/user-sign-up/orchestrator-calls-nine.yaml", (const unsigned char[]){
#embed "../../Graphs/user-sign-up/orchestrator-calls-nine.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/video-transcode/README.md")
{"Graphs/video-transcode/README.md", (const unsigned char[]){
#embed "../../Graphs/video-transcode/README.md" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/video-transcode/durable-join.yaml")
{"Graphs/video-transcode/durable-join.yaml", (const unsigned char[]){
#embed "../../Graphs/video-transcode/durable-join.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/video-transcode/jobs-and-counter.yaml")
{"Graphs/video-transcode/jobs-and-counter.yaml", (const unsigned char[]){
#embed "../../Graphs/video-transcode/jobs-and-counter.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Graphs/video-transcode/one-function.yaml")
{"Graphs/video-transcode/one-function.yaml", (const unsigned char[]){
#embed "../../Graphs/video-transcode/one-function.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/01-see-the-graph/lesson.yaml")
{"Tutorials/01-see-the-graph/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/01-see-the-graph/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/01-see-the-graph/teapot-shop.yaml")
{"Tutorials/01-see-the-graph/teapot-shop.yaml", (const unsigned char[]){
#embed "../../Tutorials/01-see-the-graph/teapot-shop.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/02-break-it/lesson.yaml")
{"Tutorials/02-break-it/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/02-break-it/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/02-break-it/naive-checkout.yaml")
{"Tutorials/02-break-it/naive-checkout.yaml", (const unsigned char[]){
#embed "../../Tutorials/02-break-it/naive-checkout.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/03-reliable-trigger/done-too-early.yaml")
{"Tutorials/03-reliable-trigger/done-too-early.yaml", (const unsigned char[]){
#embed "../../Tutorials/03-reliable-trigger/done-too-early.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/03-reliable-trigger/lesson.yaml")
{"Tutorials/03-reliable-trigger/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/03-reliable-trigger/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/03-reliable-trigger/order-mail.yaml")
{"Tutorials/03-reliable-trigger/order-mail.yaml", (const unsigned char[]){
#embed "../../Tutorials/03-reliable-trigger/order-mail.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/03-reliable-trigger/with-a-queue.yaml")
{"Tutorials/03-reliable-trigger/with-a-queue.yaml", (const unsigned char[]){
#embed "../../Tutorials/03-reliable-trigger/with-a-queue.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/04-progressable-work/billing.yaml")
{"Tutorials/04-progressable-work/billing.yaml", (const unsigned char[]){
#embed "../../Tutorials/04-progressable-work/billing.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/04-progressable-work/lesson.yaml")
{"Tutorials/04-progressable-work/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/04-progressable-work/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/04-progressable-work/never-asked-again.yaml")
{"Tutorials/04-progressable-work/never-asked-again.yaml", (const unsigned char[]){
#embed "../../Tutorials/04-progressable-work/never-asked-again.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/04-progressable-work/recognised.yaml")
{"Tutorials/04-progressable-work/recognised.yaml", (const unsigned char[]){
#embed "../../Tutorials/04-progressable-work/recognised.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/04-progressable-work/with-keys.yaml")
{"Tutorials/04-progressable-work/with-keys.yaml", (const unsigned char[]){
#embed "../../Tutorials/04-progressable-work/with-keys.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/05-dual-write-and-outbox/event-first.yaml")
{"Tutorials/05-dual-write-and-outbox/event-first.yaml", (const unsigned char[]){
#embed "../../Tutorials/05-dual-write-and-outbox/event-first.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/05-dual-write-and-outbox/lesson.yaml")
{"Tutorials/05-dual-write-and-outbox/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/05-dual-write-and-outbox/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/05-dual-write-and-outbox/order-and-parcel.yaml")
{"Tutorials/05-dual-write-and-outbox/order-and-parcel.yaml", (const unsigned char[]){
#embed "../../Tutorials/05-dual-write-and-outbox/order-and-parcel.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/05-dual-write-and-outbox/outbox-and-inbox.yaml")
{"Tutorials/05-dual-write-and-outbox/outbox-and-inbox.yaml", (const unsigned char[]){
#embed "../../Tutorials/05-dual-write-and-outbox/outbox-and-inbox.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/05-dual-write-and-outbox/outbox.yaml")
{"Tutorials/05-dual-write-and-outbox/outbox.yaml", (const unsigned char[]){
#embed "../../Tutorials/05-dual-write-and-outbox/outbox.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/06-coupling-you-can-measure/cut-in-two.yaml")
{"Tutorials/06-coupling-you-can-measure/cut-in-two.yaml", (const unsigned char[]){
#embed "../../Tutorials/06-coupling-you-can-measure/cut-in-two.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/06-coupling-you-can-measure/lesson.yaml")
{"Tutorials/06-coupling-you-can-measure/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/06-coupling-you-can-measure/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/06-coupling-you-can-measure/one-after-the-other.yaml")
{"Tutorials/06-coupling-you-can-measure/one-after-the-other.yaml", (const unsigned char[]){
#embed "../../Tutorials/06-coupling-you-can-measure/one-after-the-other.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/07-timeouts-and-retries/chain.yaml")
{"Tutorials/07-timeouts-and-retries/chain.yaml", (const unsigned char[]){
#embed "../../Tutorials/07-timeouts-and-retries/chain.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/07-timeouts-and-retries/lesson.yaml")
{"Tutorials/07-timeouts-and-retries/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/07-timeouts-and-retries/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/07-timeouts-and-retries/nested.yaml")
{"Tutorials/07-timeouts-and-retries/nested.yaml", (const unsigned char[]){
#embed "../../Tutorials/07-timeouts-and-retries/nested.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/07-timeouts-and-retries/one-level.yaml")
{"Tutorials/07-timeouts-and-retries/one-level.yaml", (const unsigned char[]){
#embed "../../Tutorials/07-timeouts-and-retries/one-level.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/07-timeouts-and-retries/retries.yaml")
{"Tutorials/07-timeouts-and-retries/retries.yaml", (const unsigned char[]){
#embed "../../Tutorials/07-timeouts-and-retries/retries.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/08-topics-order-poison/block.yaml")
{"Tutorials/08-topics-order-poison/block.yaml", (const unsigned char[]){
#embed "../../Tutorials/08-topics-order-poison/block.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/08-topics-order-poison/journal.yaml")
{"Tutorials/08-topics-order-poison/journal.yaml", (const unsigned char[]){
#embed "../../Tutorials/08-topics-order-poison/journal.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/08-topics-order-poison/lesson.yaml")
{"Tutorials/08-topics-order-poison/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/08-topics-order-poison/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/08-topics-order-poison/park.yaml")
{"Tutorials/08-topics-order-poison/park.yaml", (const unsigned char[]){
#embed "../../Tutorials/08-topics-order-poison/park.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/08-topics-order-poison/serial.yaml")
{"Tutorials/08-topics-order-poison/serial.yaml", (const unsigned char[]){
#embed "../../Tutorials/08-topics-order-poison/serial.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/09-orchestrate-durably/checkout.yaml")
{"Tutorials/09-orchestrate-durably/checkout.yaml", (const unsigned char[]){
#embed "../../Tutorials/09-orchestrate-durably/checkout.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/09-orchestrate-durably/lesson.yaml")
{"Tutorials/09-orchestrate-durably/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/09-orchestrate-durably/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/09-orchestrate-durably/refund-without-key.yaml")
{"Tutorials/09-orchestrate-durably/refund-without-key.yaml", (const unsigned char[]){
#embed "../../Tutorials/09-orchestrate-durably/refund-without-key.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/10-choreograph-honestly/events.yaml")
{"Tutorials/10-choreograph-honestly/events.yaml", (const unsigned char[]){
#embed "../../Tutorials/10-choreograph-honestly/events.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/10-choreograph-honestly/gifts.yaml")
{"Tutorials/10-choreograph-honestly/gifts.yaml", (const unsigned char[]){
#embed "../../Tutorials/10-choreograph-honestly/gifts.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/10-choreograph-honestly/lesson.yaml")
{"Tutorials/10-choreograph-honestly/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/10-choreograph-honestly/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/10-choreograph-honestly/loyalty.yaml")
{"Tutorials/10-choreograph-honestly/loyalty.yaml", (const unsigned char[]){
#embed "../../Tutorials/10-choreograph-honestly/loyalty.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/10-choreograph-honestly/tracked.yaml")
{"Tutorials/10-choreograph-honestly/tracked.yaml", (const unsigned char[]){
#embed "../../Tutorials/10-choreograph-honestly/tracked.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/11-agents-and-streams/agent.yaml")
{"Tutorials/11-agents-and-streams/agent.yaml", (const unsigned char[]){
#embed "../../Tutorials/11-agents-and-streams/agent.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/11-agents-and-streams/durable-agent.yaml")
{"Tutorials/11-agents-and-streams/durable-agent.yaml", (const unsigned char[]){
#embed "../../Tutorials/11-agents-and-streams/durable-agent.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/11-agents-and-streams/lesson.yaml")
{"Tutorials/11-agents-and-streams/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/11-agents-and-streams/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/11-agents-and-streams/stream-and-phone.yaml")
{"Tutorials/11-agents-and-streams/stream-and-phone.yaml", (const unsigned char[]){
#embed "../../Tutorials/11-agents-and-streams/stream-and-phone.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/11-agents-and-streams/stream.yaml")
{"Tutorials/11-agents-and-streams/stream.yaml", (const unsigned char[]){
#embed "../../Tutorials/11-agents-and-streams/stream.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/12-decide/calls.yaml")
{"Tutorials/12-decide/calls.yaml", (const unsigned char[]){
#embed "../../Tutorials/12-decide/calls.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/12-decide/durable.yaml")
{"Tutorials/12-decide/durable.yaml", (const unsigned char[]){
#embed "../../Tutorials/12-decide/durable.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/12-decide/event.yaml")
{"Tutorials/12-decide/event.yaml", (const unsigned char[]){
#embed "../../Tutorials/12-decide/event.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/12-decide/lesson.yaml")
{"Tutorials/12-decide/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/12-decide/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/13-one-log-many-copies/lesson.yaml")
{"Tutorials/13-one-log-many-copies/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/13-one-log-many-copies/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/13-one-log-many-copies/one-log.yaml")
{"Tutorials/13-one-log-many-copies/one-log.yaml", (const unsigned char[]){
#embed "../../Tutorials/13-one-log-many-copies/one-log.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/14-roles-taken-apart/by-length.yaml")
{"Tutorials/14-roles-taken-apart/by-length.yaml", (const unsigned char[]){
#embed "../../Tutorials/14-roles-taken-apart/by-length.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/14-roles-taken-apart/by-term.yaml")
{"Tutorials/14-roles-taken-apart/by-term.yaml", (const unsigned char[]){
#embed "../../Tutorials/14-roles-taken-apart/by-term.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/14-roles-taken-apart/lesson.yaml")
{"Tutorials/14-roles-taken-apart/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/14-roles-taken-apart/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/14-roles-taken-apart/roles-apart.yaml")
{"Tutorials/14-roles-taken-apart/roles-apart.yaml", (const unsigned char[]){
#embed "../../Tutorials/14-roles-taken-apart/roles-apart.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/15-two-planes/eligible.yaml")
{"Tutorials/15-two-planes/eligible.yaml", (const unsigned char[]){
#embed "../../Tutorials/15-two-planes/eligible.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/15-two-planes/last-standing.yaml")
{"Tutorials/15-two-planes/last-standing.yaml", (const unsigned char[]){
#embed "../../Tutorials/15-two-planes/last-standing.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/15-two-planes/lesson.yaml")
{"Tutorials/15-two-planes/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/15-two-planes/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/15-two-planes/two-planes.yaml")
{"Tutorials/15-two-planes/two-planes.yaml", (const unsigned char[]){
#embed "../../Tutorials/15-two-planes/two-planes.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/16-the-client-is-the-leader/lesson.yaml")
{"Tutorials/16-the-client-is-the-leader/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/16-the-client-is-the-leader/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/16-the-client-is-the-leader/writer-leads.yaml")
{"Tutorials/16-the-client-is-the-leader/writer-leads.yaml", (const unsigned char[]){
#embed "../../Tutorials/16-the-client-is-the-leader/writer-leads.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/17-seal-and-go-on/chain.yaml")
{"Tutorials/17-seal-and-go-on/chain.yaml", (const unsigned char[]){
#embed "../../Tutorials/17-seal-and-go-on/chain.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/17-seal-and-go-on/lesson.yaml")
{"Tutorials/17-seal-and-go-on/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/17-seal-and-go-on/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/18-from-log-to-table/by-hand.yaml")
{"Tutorials/18-from-log-to-table/by-hand.yaml", (const unsigned char[]){
#embed "../../Tutorials/18-from-log-to-table/by-hand.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/18-from-log-to-table/by-snapshot.yaml")
{"Tutorials/18-from-log-to-table/by-snapshot.yaml", (const unsigned char[]){
#embed "../../Tutorials/18-from-log-to-table/by-snapshot.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/18-from-log-to-table/lesson.yaml")
{"Tutorials/18-from-log-to-table/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/18-from-log-to-table/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/18-from-log-to-table/one-table.yaml")
{"Tutorials/18-from-log-to-table/one-table.yaml", (const unsigned char[]){
#embed "../../Tutorials/18-from-log-to-table/one-table.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/18-from-log-to-table/three-tables.yaml")
{"Tutorials/18-from-log-to-table/three-tables.yaml", (const unsigned char[]){
#embed "../../Tutorials/18-from-log-to-table/three-tables.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/19-order-here-data-there/lesson.yaml")
{"Tutorials/19-order-here-data-there/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/19-order-here-data-there/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/19-order-here-data-there/objects.yaml")
{"Tutorials/19-order-here-data-there/objects.yaml", (const unsigned char[]){
#embed "../../Tutorials/19-order-here-data-there/objects.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/19-order-here-data-there/sequencer.yaml")
{"Tutorials/19-order-here-data-there/sequencer.yaml", (const unsigned char[]){
#embed "../../Tutorials/19-order-here-data-there/sequencer.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/20-under-load/busy-shop.yaml")
{"Tutorials/20-under-load/busy-shop.yaml", (const unsigned char[]){
#embed "../../Tutorials/20-under-load/busy-shop.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/20-under-load/lesson.yaml")
{"Tutorials/20-under-load/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/20-under-load/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/20-under-load/short-line.yaml")
{"Tutorials/20-under-load/short-line.yaml", (const unsigned char[]){
#embed "../../Tutorials/20-under-load/short-line.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/21-make-it-hold/keyed.yaml")
{"Tutorials/21-make-it-hold/keyed.yaml", (const unsigned char[]){
#embed "../../Tutorials/21-make-it-hold/keyed.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/21-make-it-hold/lesson.yaml")
{"Tutorials/21-make-it-hold/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/21-make-it-hold/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/21-make-it-hold/shop.yaml")
{"Tutorials/21-make-it-hold/shop.yaml", (const unsigned char[]){
#embed "../../Tutorials/21-make-it-hold/shop.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/22-two-at-once/conditional.yaml")
{"Tutorials/22-two-at-once/conditional.yaml", (const unsigned char[]){
#embed "../../Tutorials/22-two-at-once/conditional.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/22-two-at-once/lesson.yaml")
{"Tutorials/22-two-at-once/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/22-two-at-once/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/22-two-at-once/locked.yaml")
{"Tutorials/22-two-at-once/locked.yaml", (const unsigned char[]){
#embed "../../Tutorials/22-two-at-once/locked.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/22-two-at-once/shop.yaml")
{"Tutorials/22-two-at-once/shop.yaml", (const unsigned char[]){
#embed "../../Tutorials/22-two-at-once/shop.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/23-status-or-workflow/durable.yaml")
{"Tutorials/23-status-or-workflow/durable.yaml", (const unsigned char[]){
#embed "../../Tutorials/23-status-or-workflow/durable.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/23-status-or-workflow/keyed.yaml")
{"Tutorials/23-status-or-workflow/keyed.yaml", (const unsigned char[]){
#embed "../../Tutorials/23-status-or-workflow/keyed.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/23-status-or-workflow/lesson.yaml")
{"Tutorials/23-status-or-workflow/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/23-status-or-workflow/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/23-status-or-workflow/status.yaml")
{"Tutorials/23-status-or-workflow/status.yaml", (const unsigned char[]){
#embed "../../Tutorials/23-status-or-workflow/status.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/23-status-or-workflow/swept.yaml")
{"Tutorials/23-status-or-workflow/swept.yaml", (const unsigned char[]){
#embed "../../Tutorials/23-status-or-workflow/swept.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/24-who-is-responsible/choreography.yaml")
{"Tutorials/24-who-is-responsible/choreography.yaml", (const unsigned char[]){
#embed "../../Tutorials/24-who-is-responsible/choreography.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/24-who-is-responsible/lesson.yaml")
{"Tutorials/24-who-is-responsible/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/24-who-is-responsible/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/24-who-is-responsible/orchestration.yaml")
{"Tutorials/24-who-is-responsible/orchestration.yaml", (const unsigned char[]){
#embed "../../Tutorials/24-who-is-responsible/orchestration.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/25-take-the-log-apart/lesson.yaml")
{"Tutorials/25-take-the-log-apart/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/25-take-the-log-apart/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/26-ask-first/key-of-the-call.yaml")
{"Tutorials/26-ask-first/key-of-the-call.yaml", (const unsigned char[]){
#embed "../../Tutorials/26-ask-first/key-of-the-call.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/26-ask-first/key-of-the-ticket.yaml")
{"Tutorials/26-ask-first/key-of-the-ticket.yaml", (const unsigned char[]){
#embed "../../Tutorials/26-ask-first/key-of-the-ticket.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/26-ask-first/lesson.yaml")
{"Tutorials/26-ask-first/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/26-ask-first/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/26-ask-first/refunds.yaml")
{"Tutorials/26-ask-first/refunds.yaml", (const unsigned char[]){
#embed "../../Tutorials/26-ask-first/refunds.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/26-ask-first/silence-stops.yaml")
{"Tutorials/26-ask-first/silence-stops.yaml", (const unsigned char[]){
#embed "../../Tutorials/26-ask-first/silence-stops.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/27-join-in-time/late-lookup.yaml")
{"Tutorials/27-join-in-time/late-lookup.yaml", (const unsigned char[]){
#embed "../../Tutorials/27-join-in-time/late-lookup.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/27-join-in-time/lesson.yaml")
{"Tutorials/27-join-in-time/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/27-join-in-time/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/27-join-in-time/long-window.yaml")
{"Tutorials/27-join-in-time/long-window.yaml", (const unsigned char[]){
#embed "../../Tutorials/27-join-in-time/long-window.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/27-join-in-time/short-window.yaml")
{"Tutorials/27-join-in-time/short-window.yaml", (const unsigned char[]){
#embed "../../Tutorials/27-join-in-time/short-window.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/always-available/lesson.yaml")
{"Tutorials/always-available/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/always-available/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/approved-once/approved-once.yaml")
{"Tutorials/approved-once/approved-once.yaml", (const unsigned char[]){
#embed "../../Tutorials/approved-once/approved-once.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/approved-once/lesson.yaml")
{"Tutorials/approved-once/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/approved-once/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/approved-once/solved.yaml")
{"Tutorials/approved-once/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/approved-once/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/calm-the-storm/calm-the-storm.yaml")
{"Tutorials/calm-the-storm/calm-the-storm.yaml", (const unsigned char[]){
#embed "../../Tutorials/calm-the-storm/calm-the-storm.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/calm-the-storm/lesson.yaml")
{"Tutorials/calm-the-storm/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/calm-the-storm/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/calm-the-storm/solved.yaml")
{"Tutorials/calm-the-storm/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/calm-the-storm/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/charge-once/charge-once.yaml")
{"Tutorials/charge-once/charge-once.yaml", (const unsigned char[]){
#embed "../../Tutorials/charge-once/charge-once.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/charge-once/lesson.yaml")
{"Tutorials/charge-once/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/charge-once/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/charge-once/solved.yaml")
{"Tutorials/charge-once/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/charge-once/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/charge-twice/charge-twice.yaml")
{"Tutorials/charge-twice/charge-twice.yaml", (const unsigned char[]){
#embed "../../Tutorials/charge-twice/charge-twice.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/charge-twice/lesson.yaml")
{"Tutorials/charge-twice/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/charge-twice/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/course.yaml")
{"Tutorials/course.yaml", (const unsigned char[]){
#embed "../../Tutorials/course.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/every-order-ships/every-order-ships.yaml")
{"Tutorials/every-order-ships/every-order-ships.yaml", (const unsigned char[]){
#embed "../../Tutorials/every-order-ships/every-order-ships.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/every-order-ships/lesson.yaml")
{"Tutorials/every-order-ships/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/every-order-ships/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/every-order-ships/solved.yaml")
{"Tutorials/every-order-ships/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/every-order-ships/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/fast-and-safe/fast-and-safe.yaml")
{"Tutorials/fast-and-safe/fast-and-safe.yaml", (const unsigned char[]){
#embed "../../Tutorials/fast-and-safe/fast-and-safe.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/fast-and-safe/lesson.yaml")
{"Tutorials/fast-and-safe/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/fast-and-safe/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/fast-and-safe/solved.yaml")
{"Tutorials/fast-and-safe/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/fast-and-safe/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/lose-an-entry/lesson.yaml")
{"Tutorials/lose-an-entry/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/lose-an-entry/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/lose-an-order/lesson.yaml")
{"Tutorials/lose-an-order/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/lose-an-order/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/lose-an-order/lose-an-order.yaml")
{"Tutorials/lose-an-order/lose-an-order.yaml", (const unsigned char[]){
#embed "../../Tutorials/lose-an-order/lose-an-order.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-coupon/lesson.yaml")
{"Tutorials/one-coupon/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-coupon/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-coupon/one-coupon.yaml")
{"Tutorials/one-coupon/one-coupon.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-coupon/one-coupon.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-coupon/solved.yaml")
{"Tutorials/one-coupon/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-coupon/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-decision/lesson.yaml")
{"Tutorials/one-decision/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-decision/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-decision/one-decision.yaml")
{"Tutorials/one-decision/one-decision.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-decision/one-decision.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/one-decision/solved.yaml")
{"Tutorials/one-decision/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/one-decision/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/stuck-job/lesson.yaml")
{"Tutorials/stuck-job/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/stuck-job/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/stuck-job/solved.yaml")
{"Tutorials/stuck-job/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/stuck-job/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/stuck-job/stuck-job.yaml")
{"Tutorials/stuck-job/stuck-job.yaml", (const unsigned char[]){
#embed "../../Tutorials/stuck-job/stuck-job.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-checkout/lesson.yaml")
{"Tutorials/whole-checkout/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-checkout/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-checkout/solved.yaml")
{"Tutorials/whole-checkout/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-checkout/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-checkout/whole-checkout.yaml")
{"Tutorials/whole-checkout/whole-checkout.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-checkout/whole-checkout.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-trip/lesson.yaml")
{"Tutorials/whole-trip/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-trip/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-trip/solved.yaml")
{"Tutorials/whole-trip/solved.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-trip/solved.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/whole-trip/whole-trip.yaml")
{"Tutorials/whole-trip/whole-trip.yaml", (const unsigned char[]){
#embed "../../Tutorials/whole-trip/whole-trip.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/your-own-design/lesson.yaml")
{"Tutorials/your-own-design/lesson.yaml", (const unsigned char[]){
#embed "../../Tutorials/your-own-design/lesson.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/your-own-design/mended.yaml")
{"Tutorials/your-own-design/mended.yaml", (const unsigned char[]){
#embed "../../Tutorials/your-own-design/mended.yaml" suffix(,)
0}},
#endif
#if __has_embed("../../Tutorials/your-own-design/yours.yaml")
{"Tutorials/your-own-design/yours.yaml", (const unsigned char[]){
#embed "../../Tutorials/your-own-design/yours.yaml" suffix(,)
0}},
#endif
