import KafkaLog
import LogBench
import LogContract
import MachineContract
import Primitives
import Testing

/// Producers and consumers that are machines of their own: what a broker answers them.
@Suite struct KafkaClientTests {
  private let client = MachineID(9)

  /// One broker of a settled partition, and what it sends.
  private struct OneBroker {
    var machine: Kafka
    init(_ number: Int, _ knobs: Knobs = []) {
      let configuration = KafkaScript.configuration(knobs)
      machine = Kafka.group(startingAt: MachineID(0), configuration)[number - 1].machine
    }

    mutating func take(_ message: LogMessage<BenchPayload>, from client: MachineID) -> [Output<Kafka>] {
      var out = Outbox<Kafka>()
      machine.step(.message(.client(message), from: client), into: &out)
      return out.outputs
    }
  }

  private func answers(_ outputs: [Output<Kafka>]) -> [LogMessage<BenchPayload>] {
    outputs.compactMap { output in
      guard case .sendAhead(.client(let message), to: client) = output else { return nil }
      return message
    }
  }

  @Test func `a follower names the leader`() {
    var follower = OneBroker(2)
    for message in [LogMessage.append(request: 4, BenchPayload(1)), .read(request: 4, from: 1)] {
      #expect(answers(follower.take(message, from: client)) == [.redirected(request: 4, hint: MachineID(0))])
    }
  }

  @Test(arguments: ["1", "0"])
  func `a producer that does not wait for others is answered at once`(acks: String) {
    var leader = OneBroker(1, [("acks", acks)])
    let outputs = leader.take(.append(request: 4, BenchPayload(1)), from: client)
    #expect(answers(outputs) == [.appended(request: 4, index: 1)])
  }

  @Test func `with fsync, a producer that waits for the leader waits for its disk`() {
    var leader = OneBroker(1, [("acks", "1"), ("fsync", "on")])
    let outputs = leader.take(.append(request: 4, BenchPayload(1)), from: client)
    #expect(answers(outputs).isEmpty)
    var out = Outbox<Kafka>()
    for case .persist(let write) in outputs { leader.machine.step(.persisted(write), into: &out) }
    #expect(answers(out.outputs) == [.appended(request: 4, index: 1)])
  }

  @Test func `two producers may number their records alike`() {
    var leader = OneBroker(1, [("acks", "1")])
    _ = leader.take(.append(request: 4, BenchPayload(1)), from: client)
    let other = MachineID(10)
    var again = leader.take(.append(request: 4, BenchPayload(2)), from: other)
    #expect(again.contains(.sendAhead(.client(.appended(request: 4, index: 2)), to: other)))
    again = leader.take(.append(request: 4, BenchPayload(1)), from: client)
    #expect(answers(again) == [.appended(request: 4, index: 1)], "a repeated record is where it was")
  }

  @Test func `a partition of one replica answers at once, from where the client wants to read`() {
    var leader = OneBroker(1, [("replicas", "1"), ("min_isr", "1")])
    _ = leader.take(.append(request: 1, BenchPayload(1)), from: client)
    let outputs = leader.take(.read(request: 2, from: 1), from: client)
    #expect(answers(outputs) == [.entries(request: 2, from: 1, [BenchPayload(1)])])
    #expect(answers(leader.take(.read(request: 3, from: 2), from: client)) == [.entries(request: 3, from: 2, [])])
  }
}
