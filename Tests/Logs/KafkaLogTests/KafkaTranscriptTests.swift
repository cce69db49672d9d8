import ClusterModel
import KafkaLog
import LabTesting
import LogBench
import LogTesting
import MachineContract
import Primitives
import Testing

/// Stories of a partition, command by command, compared with the files in `Transcripts`; `HEADWAY_ACCEPT=1` rewrites
/// them.
///
/// A file begins with `partition`, and knobs behind it as `name=value`. Brokers are S1, S2 and so on; the controller
/// comes after the last one. `verdict` tells which laws were broken so far.
@Suite struct KafkaTranscriptTests {
  static let folder = String(#filePath.dropLast("KafkaTranscriptTests.swift".count)) + "Transcripts/"

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func transcript(name: String) {
    let stage = Stage()
    let difference = Transcript.check(Self.folder + name, stage.run)
    #expect(difference == nil, "\(difference ?? "")")
  }

  @Test func `there are transcripts`() {
    #expect(TextFile.names(in: Self.folder, ending: ".txt").count >= 4)
  }

  /// The partition of one transcript.
  final class Stage {
    private var language: ClusterLanguage<Kafka>?
    private var laws: KafkaLaws?
    private var broken: [String] = []

    func run(_ command: String) -> [String] {
      let words = command.split(separator: " ").map(String.init)
      guard words.first != "partition" else { return begin(Array(words.dropFirst())) }
      guard words.first != "verdict" else { return broken.isEmpty ? ["nothing is broken"] : broken }
      return language?.run(command) ?? ["? no partition yet"]
    }

    private func begin(_ words: [String]) -> [String] {
      let knobs = words.map { word in
        let parts = word.split(separator: "=").map(String.init)
        return (parts[0], parts[1])
      }
      let bench = KafkaBench(KafkaScript.configuration(knobs), clients: 1, spares: 0)
      laws = bench.laws()
      language = ClusterLanguage(Cluster(bench.machines()), Self.vocabulary(bench)) { [self] in
        judge($0, $1)
      }
      return []
    }

    private func judge(_ events: [Event<Kafka>], _ cluster: Cluster<Kafka>) {
      for violation in laws?.judge(events.erased(), cluster.view) ?? [] {
        let line = "\(violation.id) \(violation.name): \(violation.message)"
        if !broken.contains(line) { broken.append(line) }
      }
    }

    private static func vocabulary(_ bench: KafkaBench) -> ClusterVocabulary<Kafka> {
      ClusterVocabulary(
        describeMessage: { bench.words(for: $0) }, describeMachine: { describe($0, bench) },
        describeLog: { log(of: $0) }, timer: timer, operation: operation)
    }

    private static func timer(_ word: String) -> KafkaTimer? {
      if word.hasPrefix("session-S"), let number = Int(word.dropFirst("session-S".count)) {
        return .session(MachineID(number - 1))
      }
      return [
        "heartbeat": .heartbeat, "fetch": .fetch, "fetch-wait": .fetchWait, "lag": .lag, "propose": .alterPartition,
        "recovery": .recovery,
      ][word]
    }

    private static func operation(_ verb: String, _ words: [String]) -> KafkaOperation? {
      let numbers = words.compactMap { UInt8($0) }
      guard numbers.count == words.count else { return nil }
      switch (verb, numbers.count) {
      case ("append", 1): return .append(request: UInt64(numbers[0]), BenchPayload(numbers[0]))
      case ("read", 1): return .read(request: UInt64(numbers[0]), from: 1)
      case ("shut-down", 0): return .shutDown
      case ("reassign", _): return .reassign(numbers.map { MachineID(Int($0) - 1) })
      default: return nil
      }
    }

    private static func describe(_ machine: Kafka, _ bench: KafkaBench) -> String {
      switch machine {
      case .broker(let broker):
        let role = broker.leadership == nil ? "\(broker.status)" : "leads"
        return "\(role) e\(broker.image.partition.leaderEpoch) LEO \(broker.log.endOffset) hw \(broker.highWatermark)"
      case .controller(let controller): return bench.words(for: .metadata(controller.image))
      }
    }

    private static func log(of machine: Kafka) -> String {
      guard case .broker(let broker) = machine else { return "-" }
      let records = broker.log.records(from: 0, limit: .max)
      return "[" + records.map { "\($0.payload)/e\($0.leaderEpoch)" }.joined(separator: " ") + "]"
    }
  }
}
