import LogBench
import LogContract
import LogTesting
import MachineContract
import Primitives
import SequencedLog

/// Storage servers S1, S2..., sequencers Q1 and Q2, app servers A1 and A2, and the layout store L.
///
/// Its operations are `reconfigure A1`, `reconfigure A1 without S2`, `reconfigure A1 with S2`, and `trim A1 2`, which
/// drops positions 1 and 2.
struct StagedSequencedLog: StagedLog {
  typealias M = SequencedMachine

  private let group: SequencedGroup
  private let labels: SequencedBench

  init(_ configuration: SequencedConfiguration) {
    group = SequencedGroup(configuration, appServers: 2, runsItself: true)
    labels = SequencedBench(configuration, clients: 2)
  }

  var machines: [(machine: M, store: M.Store)] { M.settled(group) }

  func name(of machine: MachineID) -> String { group.name(of: machine) }
  func describe(message: M.Message) -> String { labels.words(for: message) }
  func describe(timer: M.Timer) -> String { labels.words(for: timer) }

  func describe(machine: M) -> String {
    switch machine {
    case .storage(let server):
      let log = server.disk.log
      let cells = log.cells.map { $0.content.map { $0.payload?.description ?? "junk" } ?? "-" }
      return "e\(server.disk.epoch) [\(cells.joined(separator: " "))]" + (log.first > 0 ? " from \(log.first + 1)" : "")
    case .sequencer(let sequencer):
      guard let epoch = sequencer.epoch else { return "new disk" }
      return "e\(epoch), " + (sequencer.next.map { "next \($0 + 1)" } ?? "no counter")
    case .appServer(let server):
      let appends = server.appends.map { ", appends \($0.payload)" + ($0.position.map { " at \($0 + 1)" } ?? "") }
      let reads = server.reads.map { ", reads at \($0.next + 1)" }
      return "e\(server.layout.epoch)" + (appends + reads).joined() + (server.isReconfiguring ? ", reconfigures" : "")
    case .layoutStore(let store): return group.words(for: store.layout)
    }
  }

  func operation(_ verb: String, _ words: [String]) -> M.Operation? {
    let server = words.last.flatMap { Int($0.dropFirst()) }.map { $0 - 1 }
    return switch (verb, words.first) {
    case ("reconfigure", nil): .reconfigure(suspecting: nil, adding: nil)
    case ("reconfigure", "without"): server.map { .reconfigure(suspecting: $0, adding: nil) }
    case ("reconfigure", "with"): server.map { .reconfigure(suspecting: nil, adding: $0) }
    case ("trim", let count?): Int(count).map { .trim(below: $0) }
    default: nil
    }
  }
}
