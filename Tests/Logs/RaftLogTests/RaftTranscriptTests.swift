import ClusterModel
import LabTesting
import LogBench
import MachineContract
import Primitives
import RaftLog
import Testing

/// Stories of a group, command by command, compared with the files in `Transcripts`; `HEADWAY_ACCEPT=1` rewrites them.
///
/// A file begins with `group 3 leader S1` or `group 3 empty`, and knobs behind it as `name=value`; `verdict` tells
/// which invariants were broken so far.
@Suite struct RaftTranscriptTests {
  static let folder = String(#filePath.dropLast("RaftTranscriptTests.swift".count)) + "Transcripts/"

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func transcript(name: String) {
    let stage = Stage()
    let difference = Transcript.check(Self.folder + name, stage.run)
    #expect(difference == nil, "\(difference ?? "")")
  }

  @Test func `there are transcripts`() {
    #expect(TextFile.names(in: Self.folder, ending: ".txt").count >= 8)
  }

  /// The group of one transcript.
  final class Stage {
    private var language: ClusterLanguage<Raft>?
    private var judge = RaftJudge<Raft>(RaftConfiguration())

    func run(_ command: String) -> [String] {
      let words = command.split(separator: " ").map(String.init)
      switch words.first {
      case "group": return begin(Array(words.dropFirst()))
      case "verdict":
        let broken = judge.violations.map { "\($0.id) \($0.name): \($0.message)" }
        return broken.isEmpty ? ["nothing is broken"] : broken
      default:
        if words.count > 2, let operation = RaftWords.operation(words[0], Array(words.dropFirst(2))) {
          judge.asked(operation)
        }
        return language?.run(command) ?? ["? no group yet"]
      }
    }

    private func begin(_ words: [String]) -> [String] {
      guard let servers = words.first.flatMap({ Int($0) }) else { return ["? how many servers"] }
      let leader = words.firstIndex(of: "leader").flatMap { Int(words[$0 + 1].dropFirst()) }
      let knobs = words.compactMap { word -> (String, String)? in
        let parts = word.split(separator: "=").map(String.init)
        return parts.count == 2 ? (parts[0], parts[1]) : nil
      }
      let machines = RaftGroup.machines(servers: servers, leader: leader.map { $0 - 1 }, knobs: knobs)
      judge = RaftJudge(machines[0].machine.configuration)
      language = ClusterLanguage(Cluster(machines), RaftWords.vocabulary) { [self] events, cluster in
        judge.judge(events, cluster)
      }
      return []
    }
  }
}
