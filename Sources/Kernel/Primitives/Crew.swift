import Synchronization

/// Whoever does pieces of work that do not know each other, perhaps several at a time.
///
/// Nothing below the program has threads: the program lends it some. Results come in the order of the pieces, so that
/// how many hands there are changes nothing but the time.
public protocol Crew: Sendable {
  /// How many pieces it can do at a time. This may decide what is computed ahead, and never a result.
  var jobs: Int { get }

  /// How many more it could begin at this moment. The same holds for this.
  var idleJobs: Int { get }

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
  public var idleJobs: Int { jobs - 1 }

  /// Takes steps that depend on each other, with the result of a plain loop.
  ///
  /// Several threads first rehearse the steps, each on a copy of the state that may lack some earlier ones. The real
  /// step then finds its costly parts in a `SharedCache`.
  ///
  /// - Parameter rehearse: replaces `step` on the copies.
  public func rehearsing<State: Sendable>(
    _ count: Int, on state: inout State, by rehearse: (@Sendable (inout State, Int) -> Void)? = nil,
    step: @escaping @Sendable (inout State, Int) -> Void
  ) {
    guard jobs > 1, count > 1 else {
      for position in 0..<count { step(&state, position) }
      return
    }
    let shared = Mutex(Rehearsals(state: state))
    _ = map(count) { position in
      var copy = shared.withLock { $0.guess ?? $0.state }
      (rehearse ?? step)(&copy, position)
      shared.withLock { [copy] shared in
        shared.finished.insert(position)
        shared.guess = position > shared.taken ? copy : nil
        while shared.finished.contains(shared.taken) {
          step(&shared.state, shared.taken)
          shared.taken += 1
        }
      }
    }
    state = shared.withLock { $0.state }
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

private struct Rehearsals<State> {
  /// After the real steps so far. Each is taken by the thread that ends the last rehearsal up to it.
  var state: State
  var taken = 0
  /// The result of a rehearsal beyond those. The next one begins there, so that it knows about how much budget is left.
  var guess: State?
  var finished: Set<Int> = []
}

/// One pair of hands.
public struct OneByOne: Crew {
  public init() {}

  public var jobs: Int { 1 }

  public func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    (0..<count).map(body)
  }
}
