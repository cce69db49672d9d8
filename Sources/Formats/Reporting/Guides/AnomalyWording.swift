import ProgressGraph
import Properties
import Remedies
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
  var remedy: String { UsualRemedy(for: nil, against: code).words }
}
