import ProgressGraph
import Properties
import Results

/// What each anomaly code says in a sentence about one subject, and what cures it: the definitions of
/// docs/glossary.md#anomaly-codes, for people who have not read them.
struct AnomalyWording {
  let code: AnomalyCode
  /// What one run showed; nil for what the code means in any.
  var account: AnomalyAccount?

  /// A clause without a full stop: `charge happened 2 times for order-1`.
  ///
  /// - Parameter key: the keys it is about, already joined; may be empty.
  func clause(subject: String, key: String, count: Int) -> String {
    let about = key.isEmpty ? "" : " for \(key)"
    let account = account ?? AnomalyAccount(AnomalyReason(code, isChannel: false, isNode: true))
    return AccountWording(account: account, subject: subject, about: about, count: count).clause
  }

  /// The smallest change of the file that usually ends it: for guides. A finding has its own `Advice`.
  var remedy: String {
    switch code {
    case .dup:
      "give the step a `key` and its node `work: idempotent`, or put a `write` or message inside a `tx`. "
        + "Against a race, write a row with `if: unchanged` before the step"
    case .lost:
      "store the work until it is done: send it through a queue, or make the node `work: durable`"
    case .state:
      "guard each transition with `from` or `if: unchanged`, act only after it, and write related rows in one `tx`. "
        + "For an approval, put the effect in the arm of that answer, or `stop` in every other arm and in `else`"
    case .stuck:
      "give the channel `dlq: true`, or the node `skip_poison: park`, so that one bad trigger does not block the rest. "
        + "Give every call and wait a `timeout` and every stored lock a `lease`, and make durable nodes `pinned`"
    case .parked:
      "set `redrive` on the channel, or raise `max_deliveries` above the longest outage"
    case .partial:
      "make the node `work: durable`, so that it resumes where it stopped, or put its steps into one `tx`"
    case .saga:
      "make the coordinator `work: durable` and give each step an `undo` that `cancels` it"
    case .ooo:
      "order by `key`, serialise with `serial`, or reject older writes with `version`"
    case .orphan:
      "let the caller `retry` with a `key`, or send the request through a queue"
    case .overload:
      "refuse what cannot be served in time (`max_waiting`, `max_wait`), or limit retries (`retry_budget`)"
    case .diverge:
      "record the choice: `work: durable`, with the `choose` in a step of its own"
    case .stale:
      "read closer to the decision, or lower the table's `every`. "
        + "Write a row with `if: unchanged`, or lock it with `serial`"
    }
  }
}
