import ClusterModel
import LabTesting
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing
import VirtualLog

/// Stories of a group, command by command, compared with the files in `Transcripts`; `HEADWAY_ACCEPT=1` rewrites them.
///
/// The group has three LogServers, S1 to S3, two app servers, S4 and S5, and the MetaStore, S6. Beside what every
/// cluster understands: `append S4 a`, `read S4 300`, `learn S4`, `reconfigure S4`, `move S4 native`. A file named
/// after a kind of loglet is about that kind; the machines of a log below come last.
@Suite struct VirtualLogTranscriptTests {
  static let folder = String(#filePath.dropLast("VirtualLogTranscriptTests.swift".count)) + "Transcripts/"

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func transcript(name: String) {
    var configuration = VirtualLogConfiguration()
    configuration.placement = .disaggregated
    configuration.loglet = .init(rawValue: String(name.dropLast(".txt".count))) ?? .native
    let log = VirtualLogBench(configuration, clients: 2, spares: 0)
    var language = ClusterLanguage(Cluster(log.machines()), Self.vocabulary(log))
    let difference = Transcript.check(Self.folder + name) { language.run($0) }
    #expect(difference == nil, "\(difference ?? "")")
  }

  @Test func `there are transcripts`() {
    #expect(TextFile.names(in: Self.folder, ending: ".txt").count >= 7)
  }

  private static func vocabulary(_ log: VirtualLogBench) -> ClusterVocabulary<Virtual> {
    ClusterVocabulary(
      describeMessage: { log.words(for: $0) },
      describeMachine: { machine in
        machine.appServer.map { server in
          "chain v\(server.chain.version)\(server.isStale ? " stale" : "") applied \(server.learner.end)"
        } ?? ""
      },
      describeLog: { machine in
        let copies = machine.logServer?.memory.copies ?? []
        return copies.map { copy in
          let entries = copy.entries.map { $0?.payload.description ?? "-" }.joined(separator: " ")
          let stripe = copy.id.stripe.map { ".\($0.number + 1)" } ?? ""
          return "L\(copy.id.version)\(stripe) [\(entries)]\(copy.isSealed ? " sealed" : "")"
        }.joined(separator: ", ")
      },
      timer: { ["retry": .retry, "reconfigure": .reconfigure][$0] },
      operation: operation)
  }

  private static func operation(_ verb: String, _ words: [String]) -> VirtualLogOperation? {
    switch (verb, words.first) {
    case ("append", let letter?):
      ["a": 1, "b": 2, "c": 3][letter].map { .append(request: UInt64($0), BenchPayload($0)) }
    case ("read", let number?): UInt64(number).map { .read(request: $0, from: 1) }
    case ("learn", nil): .learn
    case ("reconfigure", nil): .reconfigure(servers: nil)
    case ("move", "native"): .move(to: .logServers)
    default: nil
    }
  }
}
