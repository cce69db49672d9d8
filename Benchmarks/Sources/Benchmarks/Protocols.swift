import Foundation

/// P3: protocols searched through by the program itself, on every processor, against what TLC took for the published
/// specifications with comparable bounds. TLC does not run here: its times are recorded ones of two processors of this
/// kind, and its models differ in what is one step (`Sources/*Log/README.md`): times are compared,
/// not counts.
enum Protocols {
  private struct Search {
    let name: String
    let arguments: [String]
    let verdict: String
    /// Of TLC, two workers.
    let seconds: Double
    let states: Int?
  }

  private static let oneElection = ["raft", "--appends", "1", "--reads", "0", "--elections", "1"]
  private static let oneEntry = [
    "bookkeeper", "--set", "bookies=3", "--clients", "2", "--appends", "1", "--reads", "0",
  ]

  private static let searches = [
    Search(name: "Raft, 1 election", arguments: oneElection, verdict: "pass", seconds: 6.8, states: 37_345),
    Search(
      name: "Raft, 1 election, 1 restart", arguments: oneElection + ["--crashes", "1"], verdict: "pass", seconds: 17.3,
      states: 133_093),
    Search(
      name: "Raft, 1 election, 1 lossy restart", arguments: oneElection + ["--unsynced-crashes", "1"],
      verdict: "pass", seconds: 37.7, states: 396_199),
    Search(
      name: "Raft, lossy restart, followers not synced",
      arguments: oneElection + ["--unsynced-crashes", "1", "--weaken", "follower_fsync_before_reply=off"],
      verdict: "fail", seconds: 54, states: nil),
    Search(
      name: "BookKeeper, reads that do not fence", arguments: oneEntry + ["--weaken", "recovery_reads_fence=off"],
      verdict: "fail", seconds: 174, states: 1_936_489),
    Search(name: "BookKeeper, sound", arguments: oneEntry, verdict: "pass", seconds: 416, states: 3_505_063),
  ]

  /// Seconds.
  private static let goal = 1.0

  static func run(rounds: Int) throws -> Bool {
    print("P3  exhaustive searches of protocols, against recorded times of TLC")
    var isMissed = false
    for search in searches {
      let (time, states) = try measure(search.arguments, verdict: search.verdict, rounds: rounds)
      let ratio = search.seconds / max(time, 0.001)
      let peer = search.states.map { "\(grouped(Double($0))) states in " } ?? ""
      print(
        "  \(search.name): \(grouped(Double(states))) states in \(shortened(time)) s; TLC \(peer)"
          + "\(shortened(search.seconds)) s; \(shortened(ratio))x, goal ≤ \(shortened(goal)) s"
          + (time <= goal ? " met" : " MISSED"))
      isMissed = isMissed || time > goal
    }
    return try runOnOneThread(rounds: rounds) || isMissed
  }

  /// The rate of a short search, in which most look-ups are the first of their kind, and of a long one.
  private static func runOnOneThread(rounds: Int) throws -> Bool {
    let rates = [
      ("Raft, 1 election, 1 restart", oneElection + ["--crashes", "1"]),
      ("Raft, 1 election, 1 restart, 1 read", ["raft", "--elections", "1", "--crashes", "1"]),
    ]
    var isMissed = false
    for (name, arguments) in rates {
      let (seconds, states) = try measure(arguments + ["--jobs", "1"], verdict: "pass", rounds: rounds)
      let rate = Double(states) / seconds
      print(
        "  \(name), one thread: \(grouped(Double(states))) states, \(grouped(rate))/s; goal ≥ 1 000 000/s "
          + (rate >= 1e6 ? "met" : "MISSED"))
      isMissed = isMissed || rate < 1e6
    }
    return isMissed
  }

  /// The median of some rounds.
  private static func measure(_ arguments: [String], verdict: String, rounds: Int) throws -> (
    seconds: Double, states: Int
  ) {
    let outcomes = try (0..<min(rounds, 3)).map { _ in try outcome(of: arguments, verdict: verdict) }
    return outcomes.sorted { $0.seconds < $1.seconds }[outcomes.count / 2]
  }

  private static func outcome(of arguments: [String], verdict: String) throws -> (seconds: Double, states: Int) {
    let program = Program(
      path: Folders.headway,
      arguments: ["log"] + arguments + ["--exhaustive", "--format", "json", "--timing", "--quiet"])
    let text = try program.output(accepting: [0, 1])
    let report = try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: Any]
    guard let report, report["verdict"] as? String == verdict, let states = report["distinctStates"] as? Int,
      let seconds = report["seconds"] as? Double
    else { throw Program.Failure(description: "\(arguments.joined(separator: " ")): the verdict is not \(verdict)") }
    return (seconds, states)
  }
}
