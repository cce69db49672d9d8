import Foundation

/// E1 to E7: the commands that people run, each as a whole process on one thread, in processor time.
///
/// A machine's speed varies, so the goals of E1 to E3 are ratios to release 0.3.0, which `HEADWAY_BASELINE` names.
enum Everyday {
  static func checkRides(rounds: Int) throws -> Bool {
    print("E1  check of 17 nodes, as text")
    return try compare(["check", graph("rides")], goal: 1.0 / 5, rounds: min(rounds, 3))
  }

  static func checkTeams(rounds: Int) throws -> Bool {
    print("E2  check of teams of 50 services, every fault")
    let file = FileManager.default.temporaryDirectory.appending(path: "headway-\(UUID().uuidString).yaml")
    defer { try? FileManager.default.removeItem(at: file) }
    let arguments = ["check", file.path, "--every-fault"]
    var times: [Double] = []
    for services in [15, 30, 50, 100, 150] {
      try Data(DesignShape.teams.text(services: services).utf8).write(to: file)
      times.append(try seconds(of: Folders.headway, arguments))
      print("  \(services) services: \(shortened(times[times.count - 1])) s")
    }
    // Ten times the services, so the logarithm is the exponent.
    let exponent = log10(times[times.count - 1] / times[0])
    print("  exponent of growth: \(shortened(exponent)); goal < 2 \(exponent < 2 ? "met" : "MISSED")")
    return try compare(arguments, goal: 1.0 / 3, rounds: 1) || exponent >= 2
  }

  static func load(rounds: Int) throws -> Bool {
    print("E3  load of ten nodes")
    return try compare(["load", graph("ten-under-load"), "--budget", "1h"], goal: 1.0 / 4, rounds: 1)
  }

  /// The search goes on after its first remedy, so this times the message that announces it.
  static func firstRemedy(rounds: Int) throws -> Bool {
    print("E4  fix of 17 nodes, until the first verified remedy, in wall-clock time")
    let (process, messages) = (Process(), Pipe())
    process.executableURL = URL(fileURLWithPath: Folders.headway)
    process.arguments = ["fix", graph("rides"), "--jobs", "1"]
    (process.standardOutput, process.standardError) = (FileHandle.nullDevice, messages)
    let start = ContinuousClock.now
    try process.run()
    defer { process.terminate() }
    var text = ""
    while !text.contains("has passed the check") {
      let bytes = messages.fileHandleForReading.availableData
      guard !bytes.isEmpty else { throw Program.Failure(description: "no remedy was found within the budget") }
      text += String(decoding: bytes, as: UTF8.self)
    }
    return report((ContinuousClock.now - start) / .seconds(1), "s", goal: 5)
  }

  static func runChain(rounds: Int) throws -> Bool {
    print("E5  run of 33 000 requests through five stations")
    let requests = 33_000.0
    let ours = Program(path: Folders.headway, arguments: ["run", graph("chain-of-five"), "--scenario", "million"])
    let simpy = PeerProgram(
      ".build/peers/bin/python", [Folders.path("peers/chain_simpy.py"), "\(Int(requests))", "0"],
      missing: "Python or SimPy is not installed")
    return try Comparison(
      "requests", against: "SimPy", goal: .atLeast(4), ours: { .perSecond(requests / (try ours.start().seconds)) },
      peer: simpy.measured { .perSecond(requests / (try $0.start().seconds)) }
    ).run(rounds: rounds)
  }

  static func burst(rounds: Int) throws -> Bool {
    print("E6  run of 100 000 requests at once")
    let arguments = ["run", graph("burst"), "--scenario", "burst", "--format", "json"]
    let usage = try Program(path: Folders.headway, arguments: arguments).start(accepting: [0, 1])
    print("  \(shortened(usage.seconds)) s")
    return report(usage.peakMebibytes, "MiB", goal: 120)
  }

  /// The graph file has finer steps than SPIN's model of the same queue, so only the rates can be compared.
  static func exhaustive(rounds: Int) throws -> Bool {
    print("E7  check --exhaustive of a leased queue")
    let options = ["--exhaustive", "--logs", "ideal", "--budget", "1000000", "--jobs", "1", "--format", "json"]
    let ours = Program(path: Folders.headway, arguments: ["check", graph("leased-queue")] + options)
    let states = try ours.output(accepting: [0, 1, 3]).firstMatch(of: /"distinctStates": (\d+)/).flatMap {
      Double($0.1)
    }
    guard let states else { throw Program.Failure(description: "the report has no count of states") }
    print("  \(grouped(states)) distinct states")
    let spin = PeerProgram(".build/peers/pan", ["-E", "-m100000", "-w24"], missing: "SPIN or gcc is not installed")
    return try Comparison(
      "distinct states", against: "SPIN", goal: .atLeast(1),
      ours: { .perSecond(states / (try ours.start(accepting: [0, 1, 3]).seconds)) },
      peer: spin.measured { pan in
        guard let stored = try pan.output().firstMatch(of: /(\d+) states, stored/).flatMap({ Double($0.1) }) else {
          throw Program.Failure(description: "SPIN did not print its count of states")
        }
        return .perSecond(stored / (try pan.start().seconds))
      }
    ).run(rounds: min(rounds, 3))
  }

  private static func graph(_ name: String) -> String { Folders.path("graphs/\(name).yaml") }

  private static func seconds(of program: String, _ arguments: [String]) throws -> Double {
    try Program(path: program, arguments: arguments + ["--jobs", "1"]).start(accepting: [0, 1]).seconds
  }

  private static func compare(_ arguments: [String], goal: Double, rounds: Int) throws -> Bool {
    let baseline = ProcessInfo.processInfo.environment["HEADWAY_BASELINE"].map { path in
      Comparison.Peer.found { .seconds(try seconds(of: path, arguments)) }
    }
    return try Comparison(
      "processor time", against: "0.3.0", goal: .atMost(goal),
      ours: { .seconds(try seconds(of: Folders.headway, arguments)) },
      peer: baseline ?? .missing("set HEADWAY_BASELINE to its program")
    ).run(rounds: rounds)
  }

  /// Prints a figure beside its upper limit. Returns whether the goal was missed.
  private static func report(_ value: Double, _ unit: String, goal: Double) -> Bool {
    print("  \(shortened(value)) \(unit); goal ≤ \(shortened(goal)) \(unit) \(value <= goal ? "met" : "MISSED")")
    return value > goal
  }
}
