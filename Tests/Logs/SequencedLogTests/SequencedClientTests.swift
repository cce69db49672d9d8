import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

@testable import SequencedLog

/// What a client on another machine is told, by stepping one app server. Transcripts have no such client.
@Suite struct SequencedClientTests {
  typealias Log = SequencedMachine

  private let group = SequencedGroup(SequencedConfiguration(), appServers: 1, runsItself: true)
  private let client = MachineID(20)
  private let entry = BenchPayload(1)

  private func replies(to messages: [(Log.Message, sender: MachineID)]) -> [LogMessage<BenchPayload>] {
    var server = Log.appServer(AppServer(group: group, number: 0))
    var out = Outbox<Log>()
    for (message, sender) in messages { server.step(.message(message, from: sender), into: &out) }
    return out.outputs.compactMap { if case .send(.client(let reply), client) = $0 { reply } else { nil } }
  }

  @Test func `a client counts positions from 1`() {
    let request = ClientRequest(7, of: client)
    let written = Log.Message.answer(epoch: 1, .written(position: 4, Rank(epoch: 1), request))
    let told = replies(to: [
      (.client(.append(request: 7, entry)), client), (.position(request, epoch: 1, 4), group.sequencers[0]),
      (written, group.machine(0)), (written, group.machine(1)), (written, group.machine(2)),
    ])
    #expect(told == [.appended(request: 7, index: 5)])
  }

  @Test func `a client is not given junk`() {
    let request = ClientRequest(8, of: client)
    let cells = CellRange(cells: [Cell(content: .junk), Cell(content: .entry(request, entry))])
    let told = replies(to: [
      (.client(.read(request: 8, from: 1)), client), (.tail(request, epoch: 1, 2), group.sequencers[0]),
      (.layout(request, group.firstLayout), group.layoutStore),
      (.answer(epoch: 1, .cells(from: 0, cells)), group.machine(2)),
    ])
    #expect(told == [.entries(request: 8, from: 1, [entry])])
  }
}
