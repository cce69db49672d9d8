import ClusterModel
import LabTesting
import LogBench
import LogContract
import LogTesting
import MachineContract
import MultiPaxosLog
import Primitives
import Testing

/// Stories of a timeline, command by command, compared with the files in `Transcripts`; `HEADWAY_ACCEPT=1` rewrites
/// them.
///
/// A file begins with `timeline`, and knobs behind it as `name=value`. S1, S2 and S3 are the safekeepers, S4 and S5 the
/// computes, S6 is the pageserver and S7 the storage controller; `verdict` tells which laws were broken so far.
@Suite struct MultiPaxosTranscriptTests {
  static let folder = String(#filePath.dropLast("MultiPaxosTranscriptTests.swift".count)) + "Transcripts/"

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func transcript(name: String) {
    let stage = Stage()
    let difference = Transcript.check(Self.folder + name, stage.run)
    #expect(difference == nil, "\(difference ?? "")")
  }

  @Test func `there are transcripts`() {
    #expect(TextFile.names(in: Self.folder, ending: ".txt").count >= 4)
  }

  /// The machines of one transcript.
  final class Stage {
    private var language: ClusterLanguage<MultiPaxos>?
    private var bench = MultiPaxosBench(MultiPaxosConfiguration(), clients: 1, spares: 0)
    private var laws: MultiPaxosLaws?
    private var broken: [String] = []

    func run(_ command: String) -> [String] {
      let words = command.split(separator: " ").map(String.init)
      switch words.first {
      case "timeline": return begin(Array(words.dropFirst()))
      case "verdict": return broken.isEmpty ? ["nothing is broken"] : broken
      default:
        return language?.run(command) ?? ["? no timeline yet"]
      }
    }

    private func begin(_ words: [String]) -> [String] {
      let knobs = words.compactMap { word -> (String, String)? in
        let parts = word.split(separator: "=").map(String.init)
        return parts.count == 2 ? (parts[0], parts[1]) : nil
      }
      bench = MultiPaxosBench(MultiPaxosStage.configuration(knobs), clients: 1, spares: 0)
      laws = bench.laws()
      language = ClusterLanguage(Cluster(bench.machines()), vocabulary) { [self] in judge($0, $1) }
      return []
    }

    private func judge(_ events: [Event<MultiPaxos>], _ cluster: Cluster<MultiPaxos>) {
      for violation in laws?.judge(events.erased(), cluster.view) ?? [] {
        let line = "\(violation.id) \(violation.name): \(violation.message)"
        if !broken.contains(line) { broken.append(line) }
      }
    }

    private var vocabulary: ClusterVocabulary<MultiPaxos> {
      let bench = bench
      let timers: [String: MultiPaxosTimer] = [
        "heartbeat": .heartbeat, "boot": .boot, "listen": .listen, "drive": .drive,
      ]
      return ClusterVocabulary(
        describeMessage: bench.words, describeMachine: Self.describe, describeLog: Self.log, timer: { timers[$0] },
        operation: { verb, words in Self.operation(verb, words, bench) })
    }

    private static func operation(
      _ verb: String, _ words: [String], _ bench: MultiPaxosBench
    ) -> MultiPaxosOperation? {
      let number = words.first.flatMap { UInt8($0) }
      switch verb {
      case "append": return number.map { .append(request: UInt64($0), BenchPayload($0)) }
      case "read": return number.map { .read(request: UInt64($0), from: 1) }
      case "start": return .start(bench.group.firstMembership)
      default: return nil
      }
    }

    private static func describe(_ machine: MultiPaxos) -> String {
      switch machine {
      case .compute(let compute):
        "\(compute.phase)\(compute.isSyncing ? " syncing" : "") t\(compute.term) from \(compute.termStartLsn) "
          + "commit \(compute.commitLsn)"
      case .safekeeper(let safekeeper):
        "t\(safekeeper.control.term) flush \(safekeeper.flushLsn) commit \(safekeeper.commitLsn)"
      case .pageserver(let pageserver): "applied \(pageserver.wal.end)"
      case .storageController(let controller): "generation \(controller.register.generation)"
      }
    }

    private static func log(_ machine: MultiPaxos) -> String {
      switch machine {
      case .compute(let compute): "[\(MultiPaxosStage.words(compute.buffer))]"
      case .safekeeper(let safekeeper): "[\(MultiPaxosStage.words(safekeeper.wal))]"
      case .pageserver(let pageserver): "[\(MultiPaxosStage.words(pageserver.wal))]"
      case .storageController: "-"
      }
    }
  }
}
