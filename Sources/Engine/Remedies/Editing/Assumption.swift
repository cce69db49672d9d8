import Text

/// What an edit claims about another system or the business, which no run can test. An edit with one is not safe.
struct Assumption: Equatable, Sendable {
  /// Continues "this assumes that".
  let claim: String
  /// The same as a question, to which the answer has to be yes.
  let question: String
  /// What gets worse even so, as a clause.
  let price: String?

  init(_ claim: String, ask question: String, price: String? = nil) {
    (self.claim, self.question, self.price) = (claim, question, price)
  }

  /// For a key or a guard that lets only the first request with one value of this field take effect.
  static func oneOperation(per field: String) -> Self {
    let name = "`\(clipped(field))`"
    return Self(
      "requests with one \(name) are the same work, and the second may be dropped", ask: "is \(name) one operation?",
      price: "a later request with the same \(name) has no effect")
  }
}
