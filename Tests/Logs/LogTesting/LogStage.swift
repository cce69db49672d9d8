import ClusterModel
import LabTesting
import LogBench
package import LogContract
package import MachineContract
package import Primitives

/// What a `LogStage` needs to know of one protocol.
package protocol StagedLog {
  associatedtype M: Machine where M.Operation: LogOperation
  associatedtype Configuration: LogConfiguration

  /// A group that repeats requests and keeps its own timers, as it does under a graph.
  init(_ configuration: Configuration)
  var machines: [(machine: M, store: M.Store)] { get }
  func name(of machine: MachineID) -> String
  func describe(message: M.Message) -> String
  func describe(timer: M.Timer) -> String
  func describe(machine: M) -> String
  /// The protocol's own operations, besides appends and reads.
  func operation(_ verb: String, _ words: [String]) -> M.Operation?
}

/// `ClusterLanguage` for a log whose machines have different roles: machines go by their names, entries by letters.
///
/// | added words | what they do |
/// |---|---|
/// | `group brokers=2` | begins with an empty log, under these settings and knobs |
/// | `append A1 a` | a, b, c... are the appends of one producer in order, and x, y, z those of another |
/// | `read A1`, `read A1 2` | a linearizable read from position 1, or from the one given |
/// | `trace` | like `settle`, and also shows the messages, one round of deliveries after another |
/// | `timers` | what is armed, and for how long; `fire` takes the same words |
/// | `state S1 L` | `state` of these machines alone |
///
/// A line may hold several commands, separated by semicolons.
package final class LogStage<Log: StagedLog> {
  private typealias M = Log.M

  private let letters = (1...26).map { BenchPayload($0) }
  private let overrides: [String]
  private var log = Log(Log.Configuration())
  private var language: ClusterLanguage<M>?
  /// By `MachineID`.
  private var names: [String] = []
  private var armed: [(machine: MachineID, timer: ArmedTimer<M>)] = []
  /// For each observation of an entry that is not printed yet, oldest first: its words, with the entry's letter.
  private var entryLines: [String] = []
  private var readCount: UInt64 = 0

  /// - Parameter overrides: `name=value`, applied after what a `group` command sets.
  package init(overrides: [String] = []) { self.overrides = overrides }

  /// Nil where the file tells what happens. A command that was not carried out fails even if the file records that.
  package static func failure(ofTranscript path: String) -> String? {
    let stage = LogStage()
    var refused: String?
    let difference = Transcript.check(path) { line in
      let printed = stage.run(line)
      if refused == nil, let error = printed.first(where: { $0.hasPrefix("?") }) { refused = "\(line)\n\(error)" }
      return printed
    }
    return difference ?? refused
  }

  package func run(_ line: String) -> [String] {
    line.split(separator: ";").flatMap { run(words: $0.split(separator: " ").map(String.init)) }
  }

  private func run(words: [String]) -> [String] {
    let rest = Array(words.dropFirst())
    switch words.first {
    case "group": return begin(rest + overrides)
    case "trace": return trace()
    case "timers":
      return armed.map {
        let length = TypedDuration.spelling(of: $0.timer.range.typical.microseconds)
        return "\(names[$0.machine.index]) \(log.describe(timer: $0.timer.timer)) after \(length)"
      }.sorted()
    case "state": return pass(["state"]).filter { line in rest.isEmpty || rest.contains { line.hasPrefix("\($0) ") } }
    // The line shows which messages waited for the disk.
    case "sync": return rest.flatMap { ["\($0) syncs"] + pass(["sync", $0]) }
    case "fire": return pass(words.prefix(2) + [words.dropFirst(2).joined(separator: "_")])
    default: return pass(words)
    }
  }

  private func begin(_ assignments: [String]) -> [String] {
    var configuration = Log.Configuration()
    let knobs = Log.Configuration.settings + Log.Configuration.knobs
    for assignment in assignments {
      guard let knob = knobs.first(where: { assignment.hasPrefix("\($0.name)=") }),
        knob.set(String(assignment.dropFirst(knob.name.count + 1)), in: &configuration)
      else { return ["? \(assignment)"] }
    }
    log = Log(configuration)
    let cluster = Cluster(log.machines)
    (names, readCount) = (cluster.machineIDs.map(log.name(of:)), 0)
    let vocabulary = ClusterVocabulary<M>(
      describeMessage: log.describe(message:), describeMachine: log.describe(machine:),
      describeLog: log.describe(machine:), timer: { [unowned self] in timer(named: $0) },
      operation: { [unowned self] in operation($0, $1) })
    language = ClusterLanguage(cluster, vocabulary) { [unowned self] in observe($0, $1) }
    return []
  }

  /// Messages to a paused machine stay in flight, which is no mistake here.
  private func trace() -> [String] {
    var lines: [String] = []
    for _ in 0..<100 {
      let round = (pass(["deliver", "all"]) + pass(["sync"])).filter { $0 != "? not possible now" }
      if round.isEmpty { return lines }
      lines += round.filter { !$0.hasSuffix(" writes") }
    }
    return lines + ["? the log does not come to rest"]
  }

  // MARK: Translation

  /// `ClusterLanguage` calls the machines S1, S2 and so on, and prints positions without their entries.
  private func pass(_ words: [String]) -> [String] {
    let command = words.map { word in names.firstIndex(of: word).map { "S\($0 + 1)" } ?? word }
    guard let lines = language?.run(command.joined(separator: " ")) else { return ["? no group yet"] }
    return lines.map { line in
      var words = line.split(separator: " ").map(String.init)
      guard words[0] != "?" else { return line }
      for place in words[1] == "->" ? [0, 2] : [0] {
        if let number = Int(words[place].dropFirst()) { words[place] = names[number - 1] }
      }
      let isOfEntry = ["appended", "committed", "acknowledged", "read"].contains(words[1])
      return isOfEntry ? "\(words[0]) \(entryLines.removeFirst())" : words.joined(separator: " ")
    }
  }

  private func observe(_ events: [Event<M>], _ cluster: Cluster<M>) {
    armed = cluster.machineIDs.flatMap { machine in cluster[machine].timers.map { (machine, $0) } }
    for case .observed(_, .log(let observation)) in events {
      switch observation {
      case .appended(let index, _, let entry): note("stored", entry, at: index)
      case .committed(let index, _, let entry): note("committed", entry, at: index)
      case .acknowledged(_, let index, let entry): note("acknowledged", entry, at: index)
      case .read(let index, let entry): note("read", entry, at: index)
      case .becameLeader, .voted, .adoptedEpoch, .truncated, .sealed, .readAnswered, .rejected: break
      }
    }
  }

  private func note(_ verb: String, _ digest: UInt64, at index: UInt64) {
    let entry = digest == 0 ? "junk" : letters.first { $0.fingerprint == digest }?.description ?? "an unknown entry"
    entryLines.append("\(verb) \(entry) " + (index == 0 ? "without a position" : "at \(index)"))
  }

  private func timer(named name: String) -> M.Timer? {
    let words = name.split(separator: "_").joined(separator: " ")
    return armed.map { $0.timer.timer }.first { log.describe(timer: $0) == words }
  }

  private func operation(_ verb: String, _ words: [String]) -> M.Operation? {
    if verb == "read" {
      readCount += 1
      return UInt64(words.first ?? "1").map { .read(request: readCount, from: $0) }
    }
    guard verb == "append" else { return log.operation(verb, words) }
    guard let place = letters.firstIndex(where: { [$0.description] == words }) else { return nil }
    // Two producers take turns with the request numbers.
    let x = letters.count - 3
    return .append(request: UInt64(place < x ? 2 * place + 1 : 2 * (place - x) + 2), letters[place])
  }
}
