/// Whoever does pieces of work that do not know each other, perhaps several at a time.
///
/// Nothing below the program has threads: the program lends it some. Results come in the order of the pieces, so that
/// how many hands there are changes nothing but the time.
public protocol Crew: Sendable {
  func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result]

  /// Runs jobs while the results of earlier ones are read, so that no thread waits for the end of a batch.
  ///
  /// Both closures are called on the caller's thread, in the same order for every crew.
  ///
  /// - Parameters:
  ///   - next: called until it returns nil, at the start and after each result. It gets the number of unread jobs.
  ///   - receive: gets the results in the order of their jobs.
  func pipeline<Result: Sendable>(next: (Int) -> (@Sendable () -> Result)?, receive: (Result) -> Void)
}

extension Crew {
  public func pipeline<Result: Sendable>(next: (Int) -> (@Sendable () -> Result)?, receive: (Result) -> Void) {
    var jobs: [@Sendable () -> Result] = []
    while true {
      while let job = next(jobs.count) { jobs.append(job) }
      guard !jobs.isEmpty else { return }
      receive(jobs.removeFirst()())
    }
  }
}
/// One pair of hands.
public struct OneByOne: Crew {
  public init() {}

  public func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    (0..<count).map(body)
  }
}
