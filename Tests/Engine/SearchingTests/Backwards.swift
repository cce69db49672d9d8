import Primitives

/// Runs the jobs that it has in the opposite order.
struct Backwards: Crew {
  let jobs = 4

  func map<Result: Sendable>(_ count: Int, _ body: @escaping @Sendable (Int) -> Result) -> [Result] {
    (0..<count).reversed().map(body).reversed()
  }

  func pipeline<Result: Sendable>(next: (Int) -> (@Sendable () -> Result)?, receive: (Result) -> Void) {
    var results: [Result] = []
    while true {
      var jobs: [@Sendable () -> Result] = []
      while let job = next(results.count + jobs.count) { jobs.append(job) }
      results += map(jobs.count) { [jobs] in jobs[$0]() }
      guard !results.isEmpty else { return }
      receive(results.removeFirst())
    }
  }
}
