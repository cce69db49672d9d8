import LogBench
import LogContract
import MachineContract
import ObjectLog
import Primitives
import Testing

/// What clients on other machines are told. Transcripts have none, so messages are passed on here, in order.
@Suite struct ObjectClientTests {
  typealias Log = ObjectMachine

  private static let (a, b) = (BenchPayload(1), BenchPayload(2))
  /// The first request of a client's second life.
  private static let restarted: UInt64 = 1 << 32

  /// One client sends each request to the first broker once the one before has had its effect.
  private func replies(to requests: [LogMessage<BenchPayload>]) -> [LogMessage<BenchPayload>] {
    var configuration = ObjectConfiguration()
    configuration.flushEntries = 1
    let group = ObjectGroup(configuration, runsItself: true)
    var machines = Log.settled(group).map(\.machine)
    var replies: [LogMessage<BenchPayload>] = []
    func deliver(_ message: Log.Message, from sender: MachineID, to receiver: MachineID) {
      if case .client(let reply) = message, receiver.index == machines.count { return replies.append(reply) }
      var out = Outbox<Log>()
      machines[receiver.index].step(.message(message, from: sender), into: &out)
      for case .send(let next, let peer) in out.outputs { deliver(next, from: receiver, to: peer) }
    }
    for request in requests { deliver(.client(request), from: MachineID(machines.count), to: group.brokers[0]) }
    return replies
  }

  @Test func `an append that is out of order is redirected, and is taken once its predecessor is`() {
    let told = replies(to: [
      .append(request: 1, Self.b), .append(request: 0, Self.a), .append(request: 1, Self.b), .read(request: 9, from: 2),
    ])
    let expected: [LogMessage<BenchPayload>] = [
      .redirected(request: 1, hint: nil), .appended(request: 0, index: 1), .appended(request: 1, index: 2),
      .entries(request: 9, from: 2, [Self.b]),
    ]
    #expect(told == expected)
  }

  @Test func `a client that restarts is a new producer, whose numbers begin again`() {
    let told = replies(to: [.append(request: 0, Self.a), .append(request: Self.restarted, Self.b)])
    #expect(told.last == .appended(request: Self.restarted, index: 2))
  }
}
