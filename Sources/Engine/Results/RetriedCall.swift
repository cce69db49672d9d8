/// A call that times out and is retried in a run without faults. That is seldom meant, and makes every run longer.
public struct RetriedCall: Equatable, Codable, Sendable {
  public let caller: String
  public let callee: String
  public let attempts: Int

  public init(caller: String, callee: String, attempts: Int) {
    self.caller = caller
    self.callee = callee
    self.attempts = attempts
  }
}
