import Checking
import LabEngine

/// Instructions with which a coding agent derives a design from source code, in the open Agent Skills format.
enum AgentSkill {
  /// The format requires the folder to have the skill's name.
  static let folder = ".agents/skills/headway"

  /// By their paths below `folder`.
  static var files: [(path: String, text: String)] {
    [("SKILL.md", instructions), ("references/keys.md", referenceHead + Lab.keyReference)]
  }

  private static let referenceHead = """
    # The keys of a Headway design

    Generated from the schema. `headway schema` prints all of it, with logs and scenarios.
    A duration needs a unit: `500ms`, `30s`, `5m`, `14d`. Steps are always a list.


    """

  private static let instructions = """
    ---
    name: headway
    description: >-
      Derive a Headway design from the source code of an application, and check it for work that is lost, doubled or
      stuck when processes crash, calls time out and messages are redelivered. Use when asked to review retries,
      idempotency, queues, background jobs, webhooks, outboxes or sagas, or to write or update a Headway design.
    compatibility: Needs the headway command.
    ---

    # Check a system with Headway

    Headway reads a design, a YAML file of nodes and channels, and tries every single fault in it. It never reads
    source code, so its verdict is only as true as your design. **Describe what the code does, not what it should do.**
    A key that the code lacks hides a real bug. A key that you overlook reports a false one.

    If the repository has CloudFormation, SAM, CDK, Terraform or `serverless.yml`, run `headway check .` first, and
    `headway init TEMPLATE` for the questions that only the code answers. The rules below apply to those answers too.

    ## 1. Choose one flow

    Take one request whose loss or repetition costs something: an order, a payment, an alert. Follow it from its entry
    point to its last effect. That is usually 3 to 12 nodes. Leave out health checks, metrics, logging and reads that
    decide nothing. Write `designs/FLOW.yaml`; another flow gets another file.

    ## 2. Read the code

    Read each handler of the flow to its end, and the wrappers around it. Retries, acknowledgements and deduplication
    often stand in middleware, base classes, client factories, migrations and deployment settings. For each hop, find:

    - What starts it, and what starts it again after a crash?
    - When is the message acknowledged, and what happens to it after an exception?
    - What are the timeout and the retries of each call, including those that a library adds?
    - Which writes and messages commit together, and in what order does the rest happen?
    - What stops a second attempt: a unique index, an upsert, an idempotency key, a status check?

    ## 3. Write the design

    [references/keys.md](references/keys.md) has every key, and the products and engines with their defaults.
    Compare `headway explain PRODUCT` with the code first: a RabbitMQ queue without `x-queue-type` is
    `rabbitmq_classic`, and a `log` that you write replaces the product's as a whole.

    **Cite your evidence.** Each `key`, `retry`, `timeout`, `ack`, `work`, `tx`, `dlq`, `product` and `engine` has a
    comment with the `path:line` that proves it. For a library's default, cite where the client is created and add
    `default`. Cite each step too. If you cannot find the line, leave the protection out and write `# unknown: …`.

    ```yaml
    name: checkout
    channels:
      orders: {product: rabbitmq}  # shop/broker.py:12, a quorum queue
    nodes:
      browser:
        kind: client
        do:
          - {call: shop, timeout: 30s}  # web/checkout.js:41, no retry
      shop:
        concurrency: 10
        do:
          - {write: order}  # shop/views.py:58, a new id for each request
          - {send: orders}  # shop/views.py:63, after the commit
      worker:
        trigger: orders
        ack: after  # worker/main.py:31
        do:
          - {effect: charge, key: order_id}  # worker/pay.py:20, the Idempotency-Key header
          - {effect: receipt}  # worker/mail.py:9, no key
    expect:
      once: [charge, receipt]
      all_or_none: [[order, charge]]
    ```

    | in the code | in the design |
    |---|---|
    | a user or another system starts the flow | a node with `kind: client` |
    | HTTP or gRPC to a service of the repository | `call: NODE`, or `call: NODE.HANDLER` with `handlers` |
    | a payment, an email, another call to a third party | `effect: NAME` |
    | the same, with a timeout or retries | a `call` to a node with `kind: external` that has the `effect` |
    | a write to the node's own database | `write: NAME` |
    | a broker, a job queue | a channel with `product`; `send` to a queue, `publish` to a topic |
    | a queue bound to an exchange | a queue with `from: TOPIC` |
    | Temporal, Step Functions, Flink | a node with `engine` |
    | a child workflow, or the start of one | `call` with `reliable: true` and no `timeout`; its id is the `key` |
    | a deadline for all attempts | `retry: {timeout: 0, failed: N, refused: N}`, with the retries that fit |
    | an idempotency key, an upsert, or a unique index whose conflict the code ignores | `key: FIELD` on that step |
    | a unique index whose conflict ends the handler | `from: [missing]` on a declared row, with the real `else` |
    | a key made anew in each attempt | `key: uuid` |
    | a transaction; an outbox with a relay that retries | `{tx: [steps], dedup: false}` |
    | a transaction that also records the message's id | `{tx: [steps]}` |
    | "skip it if it is done", then the work | `{read: X, row: F, found: [{stop: done}]}`, later `{write: X, row: F}` |
    | auto-ack; an ack or a "processed" mark before the work | `ack: before` |
    | an error that is only logged | `on_error: ignore` on the call |
    | a status that the caller never tests | `on_error: {failed: ignore}` |
    | a status column | `rows: {job: {by: F, states: [a, b]}}`, and `ends` under `expect` |
    | `UPDATE … WHERE status = 'a'` | `{write: job, from: [a], to: b, else: [{stop: taken}]}` |
    | `if job.status == 'a'`, then a save | `{read: job, is: {a: [steps]}}`, and a `write` without `from` |
    | stock, a quota, a balance | a row with `range: [0, 2]`; `{write: stock, add: -1}` |
    | a poller or watchdog that selects by status | a timer with `{scan: job, in: [a], older: 10m, do: [steps]}` |
    | a poller that remembers the last id | nothing fits; report by hand that ids commit out of order |
    | recovery at start-up | a handler `on boot` with a `scan` |
    | an isolation level; `FOR UPDATE` | `isolation` on the `tx`; `lock: true` on its `read` |
    | a loop or a schedule | `trigger: every 1m` |
    | a publisher without confirms, a `produce()` without a flush | `await: false` on that step |
    | a person who can submit again after an error | `retry: 1` on the client's call |
    | a message that is acknowledged after an exception | on the channel `max_deliveries: 1`, `counts: failures` |
    | a thread or task that nobody awaits | `call` with `await: false` |
    | a compensation | `undo: STEP` |
    | a condition on the data | the usual path; `choose` if both paths matter |

    Some defaults differ from most code, so state them. A `call` times out after 1 s: write the real `timeout`, or
    `none`; a person at a browser gives up after about `1m`. A node does one piece of work at a time: write
    `concurrency`. Only a durable node retries by itself. A `send` or `publish` is repeated if its confirmation is lost.

    Under `expect`, state what the business needs. `once` is for what must be neither lost nor doubled, `eventually`
    for what must happen even if the caller got an error, and `all_or_none` only for what the business wants undone if
    the rest fails. Every `effect` counts as `once` unless you list others. `ends` lists the final states of a row, and
    `implies: [{if: {order: cancelled}, not: parcel}]` what must agree with them.

    To find races, `check` also sends two requests with the same value of a `row` field. So with `row: order_id`,
    write `once: [{charge: order_id}]`.

    ## 4. Check

    ```sh
    headway lint designs/FLOW.yaml      # fast; repeat while it exits with 2
    headway show designs/FLOW.yaml      # is this the flow that you read?
    headway run designs/FLOW.yaml       # without a fault, each effect has to happen once
    headway check designs/FLOW.yaml     # -v lists each failure with its trace; --budget 60s bounds it
    headway explain CODE                # any code of the report, a product or an engine
    ```

    Exit code 0 is no failure, 1 a failure, 2 a mistake in the file, and 3 an incomplete check.

    For each mistake in the report, follow its run through the code, line by line:

    - The code prevents it: your design is wrong. Add what you missed, with its citation, and check again.
    - Its fault is a `duplicate` on a TCP connection: it is a finding only if a retry or a proxy can do the same.
    - The code allows it: it is a finding. Leave the design failing.
    - The code says that it is accepted: add `tolerate` or `allow`, and cite that in `because`.

    The report has one run for each kind of failure. Try each error that the code ignores yourself, with
    `headway run designs/FLOW.yaml --fault '{poison: NODE/STEP}'`. Read `Unfinished work` even after a PASS: under a
    fault that outlasts all retries, a visible failure breaks no expectation.

    The last line begins with PASS, KNOWN (broken, as the file says), FAIL, INCOMPLETE or ERROR. Report its reason too.
    Never add a key, a `work` or a waiver just to get a PASS.

    ## 5. Fix

    `headway fix designs/FLOW.yaml` prints the smallest edits that make the check pass. Translate each into a change of
    the code. Choose the field of a key yourself: it has to identify the request, not the user. Once the user has agreed
    and the code has changed, update the design and its citations, and check again. `fix --apply` changes only the
    design, so a PASS after it says nothing about the code.

    ## 6. Report

    For each finding give the fault, the damage, the lines of code and the smallest fix, the most costly first. Then
    list every `unknown`, every stub that you took for a real effect, and what you left out.
    Say that the verdict holds for the design.

    """
}
