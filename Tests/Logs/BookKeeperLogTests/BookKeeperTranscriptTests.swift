import BookKeeperLog
import ClusterModel
import LabTesting
import LogBench
import LogPictures
import LogTesting
import Primitives
import Testing

/// Stories of a topic, command by command, compared with the files in `Transcripts`; `HEADWAY_ACCEPT=1` rewrites them.
///
/// A file begins with `group` and knobs behind it as `name=value`; `verdict` tells which laws were broken so far.
/// Machines are S1 and on: bookies first, then brokers, then the metadata store.
@Suite struct BookKeeperTranscriptTests {
  static let folder = String(#filePath.dropLast("BookKeeperTranscriptTests.swift".count)) + "Transcripts/"

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func transcript(name: String) {
    let stage = Stage()
    let difference = Transcript.check(Self.folder + name, stage.run)
    #expect(difference == nil, "\(difference ?? "")")
  }

  @Test func `there are transcripts`() {
    #expect(TextFile.names(in: Self.folder, ending: ".txt").count >= 5)
  }

  /// The topic of one transcript.
  final class Stage {
    private var language: ClusterLanguage<BookKeeper>?
    private var bench = BookKeeperBench(BookKeeperConfiguration(), clients: 1)
    private var laws = BookKeeperBench(BookKeeperConfiguration(), clients: 1).laws()
    private var broken: [LawViolation] = []

    func run(_ command: String) -> [String] {
      let words = command.split(separator: " ").map(String.init)
      switch words.first {
      case "group": return begin(Array(words.dropFirst()))
      case "verdict":
        let lines = broken.map { "\($0.id) \($0.name): \($0.message)" }
        return lines.isEmpty ? ["nothing is broken"] : lines
      case "picture": return picture()
      default: return language?.run(command) ?? ["? no group yet"]
      }
    }

    private func begin(_ words: [String]) -> [String] {
      let knobs = words.map { word in
        let parts = word.split(separator: "=").map(String.init)
        return (parts[0], parts[1])
      }
      bench = BookKeeperBench(BookKeeperStage.configuration(knobs), clients: 2)
      laws = bench.laws()
      language = ClusterLanguage(Cluster(bench.machines()), vocabulary) { [self] in judge($0, $1) }
      return []
    }

    private func judge(_ events: [Event<BookKeeper>], _ cluster: Cluster<BookKeeper>) {
      for violation in laws.judge(events.erased(), cluster.view)
      where !broken.contains(where: { $0.id == violation.id }) {
        broken.append(violation)
      }
    }

    private func picture() -> [String] {
      guard let cluster = language?.cluster else { return [] }
      let picture = bench.picture(of: cluster.view, laws)
      let rows = picture.rows.map { row in
        let cells = row.cells.map { cell in
          let text = cell.text + (cell.isDurable || cell.state == .hole ? "" : "~")
          return switch cell.state {
          case .stored: text
          case .committed: text + "!"
          case .garbage: "(\(text))"
          case .hole: "_"
          }
        }
        let log = cells.isEmpty ? "" : " [\(cells.joined(separator: " "))]"
        let facts = row.facts.map { ", \($0)" }.joined()
        return "\(row.name)\(log) \(row.role)\(row.isUp ? "" : ", down")\(facts)"
      }
      return rows + picture.facts
    }

    private var vocabulary: ClusterVocabulary<BookKeeper> {
      let bench = self.bench
      return ClusterVocabulary(
        describeMessage: { bench.words(for: $0) }, describeMachine: { "\($0)" }, describeLog: { "\($0)" },
        timer: { _ in nil },
        operation: { verb, words in
          func bookie(_ word: String) -> MachineID? { Int(word.dropFirst()).map { bench.group.bookie($0 - 1) } }
          switch verb {
          case "append": return words.first.flatMap { UInt8($0) }.map { .append(request: UInt64($0), BenchPayload($0)) }
          case "read": return words.first.flatMap { UInt64($0) }.map { .read(request: $0, from: 1) }
          case "take-over": return .takeOver
          case "open": return .openLedger
          case "roll": return .roll
          case "replace":
            guard let failed = words.first.flatMap(bookie) else { return nil }
            return .replace(failed, by: words.dropFirst().first.flatMap(bookie))
          case "restore":
            guard let lost = words.first.flatMap(bookie), let spare = words.last.flatMap(bookie) else { return nil }
            return .restore(lost, on: spare)
          default: return nil
          }
        })
    }
  }
}
