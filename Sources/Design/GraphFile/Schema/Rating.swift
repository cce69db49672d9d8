/// How `diff` words the change of a key, in each direction. Each text continues the subject, and the value follows it.
package struct Rating: Sendable {
  /// The check demands more than before, which is safe.
  package let stricter: String
  /// The check lets pass what it stopped before, which is risky.
  package let weaker: String

  /// Precondition: `expect`, a tolerance or a scenario has this key, with a rating.
  package static func of(_ key: String) -> Rating {
    let ratings = [Tables.expect, Tables.tolerance, Tables.scenario].compactMap { $0.key(key)?.rating }
    guard let rating = ratings.first else { preconditionFailure("`\(key)` has no rating") }
    return rating
  }
}
