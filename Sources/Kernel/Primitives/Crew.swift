import Synchronization

/// Whoever does pieces of work that do not know each other, perhaps several at a time.
///
/// Nothing below the program has threads: the program lends it some. Results come in the order of the pieces, so that
/// how many hands there are changes nothing but the time.
public protocol Crew: Sendable {
  /// How many pieces it can do at a time. This may decide what is computed ahead, and never a result.
  var jobs: Int { get }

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
  /// Takes steps that depend on each other, in order. Meanwhile the other threads rehearse later steps on copies of the
  /// state, so that those find their costly parts in a `SharedCache`. The result is that of a plain loop.
  public func rehearsing<State: Sendable>(
    _ count: Int, on state: inout State, step: @escaping @Sendable (inout State, Int) -> Void
  ) {
    guard jobs > 1, count > 1 else {
      for position in 0..<count { step(&state, position) }
      return
    }
    let latest = Mutex(state)
    var done = 0
    pipeline { unread -> (@Sendable () -> Void)? in
      // A rehearsal far ahead could do work for which the real step has no budget left.
      guard unread < 4 * jobs, done + unread < count else { return nil }
      return { [position = done + unread] in
        var copy = latest.withLock { $0 }
        step(&copy, position)
      }
    } receive: {
      step(&state, done)
      latest.withLock { [state] in $0 = state }
      done += 1
    }
  }

  public func pipeline<Result: Sendable>(next: (Int) -> (@Sendable () -> Result)?, receive: (Result) -> Void) {
    var unread: [@Sendable () -> Result] = []
    while true {
      while let job = next(unread.count) { unread.append(job) }
      guard !unread.isEmpty else { return }
      receive(unread.removeFirst()())
    }
  }
}

/// One pair of hands.
public struct OneByOne: Crew {
  public init() {}

  public var jobs: Int { 1 }

  public func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    (0..<count).map(body)
  }
}
