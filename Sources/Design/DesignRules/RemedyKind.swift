/// A way to change a design (docs/fix.md). Each rule lists the kinds that fix its findings, and `Proposer` turns each
/// into edits.
///
/// The kinds below serve several rules or anomalies. A kind for a single rule can be declared in that rule's file.
public struct RemedyKind: Hashable, Sendable {
  /// How invasive a change is.
  public enum Scope: Sendable {
    /// The remedy changes a value that infrastructure files or a function's code can express.
    case setting
    /// The remedy changes a setting or step that exists only in graph files, not in infrastructure files.
    case design
    /// The remedy changes how a node works, or how two nodes are connected.
    case structure
  }

  /// The remedy's identifier, which JSON reports write as `kind`.
  public let name: String
  /// The change as a noun phrase, for the title of a fix.
  public let title: String
  /// What the remedy achieves, as an imperative phrase for use in advice.
  public let purpose: String
  public let scope: Scope
  /// What the model assumes of the remedy, and its obvious SQL lacks.
  public let needs: String?

  init(_ name: String, _ title: String, to purpose: String, _ scope: Scope = .setting, needs: String? = nil) {
    (self.name, self.title, self.purpose, self.scope, self.needs) = (name, title, purpose, scope, needs)
  }

  private static let inbox =
    "an inbox row: the same commit inserts the request's id under a unique index, and every retry repeats that id"

  public static let key = Self("key", "a `key`", to: "make repeats harmless")
  public static let providerKeys = Self(
    "providerKeys", "a provider that accepts idempotency keys", to: "use a provider that accepts idempotency keys")
  public static let idempotent = Self("idempotent", "`work: idempotent`", to: "make repeats harmless", .structure)
  public static let transaction = Self(
    "transaction", "one `tx`", to: "commit the steps together", .design, needs: inbox)
  public static let transactional = Self(
    "transactional", "`work: transactional`", to: "commit all writes at once, with an outbox for messages", .structure,
    needs: inbox)
  public static let durable = Self("durable", "`work: durable`", to: "resume the work where it stopped", .structure)
  public static let confirmation = Self("confirmation", "an awaited step", to: "wait for the confirmation")
  public static let propagation = Self("propagation", "an error that is passed on", to: "pass the error on")
  public static let counting = Self("counting", "another field under `once`", to: "count it by its key", .design)
  public static let rowField = Self(
    "rowField", "a finer field", to: "give each piece of work its own row", .design,
    needs: "the unique index or the look-up on that field")
  public static let sync = Self("sync", "`sync: always`", to: "sync each write before it is confirmed", .design)
  public static let retry = Self("retry", "retries", to: "retry until the fault is over")
  public static let fewerRetries = Self("fewerRetries", "fewer retries", to: "limit the retries")
  public static let reliable = Self("reliable", "`reliable: true`", to: "let the engine deliver the call", .structure)
  public static let timeouts = Self("timeouts", "adjusted timeouts", to: "adjust the timeouts")
  public static let optional = Self("optional", "`on_error: ignore`", to: "make the call optional")
  public static let event = Self("event", "an event in place of a call", to: "publish an event instead", .structure)
  public static let queue = Self("queue", "a queue in place of a call", to: "send to a queue instead", .structure)
  public static let deadLetters = Self("deadLetters", "a dead-letter queue", to: "park work that always fails")
  public static let owner = Self("owner", "a `redrive` owner", to: "name an owner for the dead letters")
  public static let deliveries = Self("deliveries", "more redeliveries", to: "redeliver until the fault is over")
  public static let undo = Self("undo", "an `undo`", to: "compensate completed steps", .design)
  public static let cancels = Self("cancels", "`cancels`", to: "refuse a request that was already undone", .design)
  public static let acknowledgement = Self("acknowledgement", "a later `ack`", to: "acknowledge after the work")
  public static let lease = Self("lease", "a lease that fits the work", to: "fit the lease to the work")
  public static let dedupWindow = Self("dedupWindow", "a longer deduplication window", to: "deduplicate for longer")
  public static let retention = Self("retention", "a longer `retention`", to: "keep records until they are read")
  public static let runtime = Self("runtime", "a longer `max_runtime`", to: "give the work time to finish")
  public static let version = Self("version", "a `version`", to: "reject older writes")
  public static let order = Self("order", "delivery in order", to: "keep the order")
  public static let recorded = Self("recorded", "`recorded: true`", to: "keep the result in the journal")
  public static let durableTimer = Self("durableTimer", "`every` in place of `cron`", to: "make up for missed firings")
  public static let reorder = Self("reorder", "a later position", to: "move the step after the commit")
  public static let commitLast = Self("commitLast", "an earlier position", to: "move the step before the transaction")
  public static let log = Self("log", "default log settings", to: "use a log that keeps acknowledged records", .design)
  public static let reader = Self("reader", "safer consumer settings", to: "skip and repeat fewer records")
  public static let batch = Self(
    "batch", "a smaller `batch`", to: "take no more records than there is time for", .design)
  public static let retryInPlace = Self(
    "retryInPlace", "`on_error: retry`", to: "retry a failed record in place", .design)
  public static let readCommitted = Self(
    "readCommitted", "`isolation: read_committed`", to: "skip the output of aborted transactions", .design)
  public static let requeue = Self("requeue", "`on_shutdown: requeue`", to: "put unfinished work back", .design)
  public static let resume = Self("resume", "`on_restart: resume`", to: "resume open runs after a restart", .design)
  public static let guarantee = Self(
    "guarantee", "another `guarantee` or `transaction_timeout`", to: "keep the job's output through a crash")
  public static let freshness = Self("freshness", "more frequent commits", to: "refresh the table more often")
  public static let contract = Self("contract", "a compatible `schema`", to: "version the events")
  public static let limit = Self("limit", "limits that fit the load", to: "relieve the overload")
  public static let transition = Self(
    "transition", "a guarded transition", to: "write the row only if it has an expected value", .design,
    needs: "the states in the WHERE clause and a test of the row count, or for an insert a unique index")
  public static let sweep = Self(
    "sweep", "a sweep", to: "queue the work of old rows again", .structure)
  public static let conditionalWrite = Self(
    "conditionalWrite", "a conditional write", to: "make the write conditional",
    needs: "a version in the WHERE clause, or a unique index if the row is missing. Both guard only the written row: "
      + "a decision that depends on another row needs `isolation: serializable`")
  public static let isolation = Self(
    "isolation", "`isolation: serializable`", to: "let the database abort one of the two transactions", .design,
    needs: "that level in every transaction on these rows, and a retry after a serialization failure")
  public static let lock = Self(
    "lock", "a lock on the row's field", to: "lock the row from the read to the write",
    needs: "an existing row to lock, since PostgreSQL locks no missing one, or an advisory lock before the first read")
  public static let lockLease = Self(
    "lockLease", "a lock whose lease fits the work", to: "fit the lock's lease to the work")
  public static let expiry = Self("expiry", "a longer `expires`", to: "keep the row for longer", .design)
  public static let noExpiry = Self("noExpiry", "no `expires`", to: "keep the row forever", .design)
  public static let storedRow = Self("storedRow", "a stored row", to: "keep the row through a restart", .design)
  public static let exactlyOnce = Self("exactlyOnce", "exactly-once processing", to: "count each record once", .design)
  public static let earlySignals = Self(
    "earlySignals", "`early: kept`", to: "keep a signal that arrives before its wait", .design)
  public static let busy = Self("busy", "`busy: wait`", to: "let new work wait for the open run", .design)
  public static let precondition = Self(
    "precondition", "a later position", to: "move the step after the effect that it requires", .design)
  public static let consumer = Self(
    "consumer", "a queue and its consumer", to: "store the rest of the work as a message", .structure)
  public static let lastStep = Self(
    "lastStep", "a later position", to: "move the step after those that can fail", .design)
  public static let pause = Self("pause", "`exhausted: pause`", to: "park work that always fails")
  /// For what users change by hand, and no search proposes.
  public static let structure = Self("structure", "an edit", to: "change the design", .structure)
  public static let setting = Self("setting", "a setting", to: "change a setting")
  public static let pinned = Self("pinned", "`pinned: true`", to: "let open runs keep the code that they began with")
}
